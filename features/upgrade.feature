@drill
Feature: Upgrade of a cluster by one minor version under load

  An operator upgrades a cluster while applications use it. No request to the test application may
  fail, and no acknowledged write may be lost. A runbook with a mistake must fail because of this
  mistake.

  @uninterrupted
  Scenario: A cluster with one control plane node
    When the scenario "upgrade-single" is run
    Then the verdict is PASS
    And every component has the new version
    And no acknowledged write is lost
    And no request to the test application failed

  @certify @real
  Scenario: Firedrill is killed during the upgrade, and the run is resumed
    Given Firedrill was killed during the scenario "upgrade-single" when a component had the new version
    When the run is resumed
    Then the verdict is PASS
    And every component has the new version
    And no acknowledged write is lost
    And no request to the test application failed

  @certify
  Scenario: A highly available cluster
    When the scenario "upgrade" is run
    Then the verdict is PASS
    And every component has the new version
    And no acknowledged write is lost
    And no request to the test application failed

  @certify @rows
  Scenario: The operating system is updated, and one node after the other is rebooted
    When the scenario "patch-and-reboot" is run
    Then the verdict is PASS
    And no acknowledged write is lost

  @certify
  Scenario Outline: A wrong runbook: <scenario>
    When the scenario "wrong/<scenario>" is run
    Then the verdict is FAIL
    And a finding contains "<reason>" as the scenario expects

    Examples:
      | scenario      | reason        |
      | workers-first | is newer than |

    @simulated
    Examples: their versions have no images
      | scenario      | reason             |
      | skipped-minor | skips v1.30        |
      | downgrade     | v1.30.4 to v1.29.4 |

    @rows
    Examples: on real clusters only with -Pcertify
      | scenario                         | reason                                 |
      | kubelet-before-other-api-servers | is newer than                          |
      | images-not-loaded                | did not run for                        |
      | drain-deletes-pods               | was deleted from                       |
      | no-uncordon                      | the node was not uncordoned after it   |
      | no-snapshot                      | started without a usable etcd snapshot |
