package dev.firedrill.rehearse.objects;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.review.ApiObject;
import java.util.List;
import java.util.stream.Stream;

/** Objects for tests, as JSON with single quotes. */
public final class TestObjects {

  private TestObjects() {}

  public static ClusterObjects of(String... objects) {
    return new ClusterObjects(
        Stream.of(objects)
            .map(json -> new ApiObject((ObjectNode) ServedKinds.parse(json.replace('\'', '"'))))
            .toList(),
        List.of());
  }

  public static String node(String name, String zone, boolean controlPlane) {
    return "{'kind':'Node','metadata':{'name':'%s','uid':'1','labels':{%s'topology.kubernetes.io/zone':'%s'}}}"
        .formatted(name, controlPlane ? "'node-role.kubernetes.io/control-plane':''," : "", zone);
  }

  /** A ready pod of the Deployment shop/web. */
  public static String pod(String name, String node, int readyAfterSeconds) {
    return """
        {'kind':'Pod','metadata':{'name':'%s','namespace':'shop','ownerReferences':[
          {'kind':'ReplicaSet','name':'web-1','controller':true}]},
         'spec':{'nodeName':'%s'},
         'status':{'startTime':'2026-12-01T10:00:00Z','conditions':[
          {'type':'Ready','status':'True','lastTransitionTime':'2026-12-01T10:00:%02dZ'}]}}"""
        .formatted(name, node, readyAfterSeconds);
  }

  /** The Deployment shop/web and its ReplicaSet. */
  public static String[] web() {
    return new String[] {
      "{'kind':'Deployment','metadata':{'name':'web','namespace':'shop'},'spec':{'replicas':2}}",
      "{'kind':'ReplicaSet','metadata':{'name':'web-1','namespace':'shop','ownerReferences':["
          + "{'kind':'Deployment','name':'web','controller':true}]},'spec':{'replicas':2}}"
    };
  }
}
