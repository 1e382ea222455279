@drill @certify
Feature: Hardening

  A misuse succeeds before the change. The cluster refuses it afterwards, also after an upgrade and a restore.

  @simulated
  Scenario: The encryption key is rotated
    When the scenario "hardening/key-rotation" is run
    Then the verdict is PASS

  @simulated
  Scenario: Nodes are removed and added
    When the scenario "hardening/nodes-removed-and-added" is run
    Then the verdict is PASS

  @simulated
  Scenario Outline: A mistake with a key or a token: <scenario>
    When the scenario "hardening/wrong-<scenario>" is run
    Then the verdict is FAIL
    And a finding contains "<reason>" as the scenario expects

    Examples:
      | scenario                | reason                         |
      | key-removed-early       | that only this key can decrypt |
      | token-expired           | could not find a JWS signature |
      | certificate-key-expired | error downloading certs        |

  @rows @real
  Scenario Outline: On a real cluster: <scenario>
    When the scenario "hardening/<scenario>" is run
    Then the verdict is PASS

    Examples:
      | scenario         |
      | hardened-upgrade |
      | hardened-restore |
      | key-rotation     |
      | nodes-removed-and-added |

  @rows @real
  Scenario Outline: A mistake: <scenario>
    When the scenario "hardening/wrong-<scenario>" is run
    Then the verdict is FAIL
    And a finding contains "<reason>" as the scenario expects

    Examples:
      | scenario               | reason                                |
      | dns-forgotten          | the pod cannot resolve names          |
      | enforced-before-warned | the API server refuses each new one   |
      | role-of-a-controller   | this part of Kubernetes can no longer |
      | secrets-in-audit-log   | recorded with its content             |
      | pod-network-cut        | cp-1 to worker-1                      |
      | key-removed-early      | that only this key can decrypt        |
      | token-expired          | could not find a JWS signature        |
      | certificate-key-expired | error downloading certs              |

  @simulated
  Scenario Outline: An exercise: <scenario>
    When the scenario "exercises/<scenario>" is run
    Then the verdict is PASS

    Examples:
      | scenario                |
      | health-check            |
      | certificate-audit       |
      | etcd-backup-and-restore |
      | upgrade-planning        |
