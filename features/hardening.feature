@drill @certify
Feature: Hardening

  A misuse succeeds before the change. The cluster refuses it afterwards, also after an upgrade and a restore.

  @simulated
  Scenario: The encryption key is rotated
    When the scenario "hardening/key-rotation" is run
    Then the verdict is PASS

  @simulated
  Scenario: The old key is removed too early
    When the scenario "hardening/wrong-key-removed-early" is run
    Then the verdict is FAIL
    And a finding contains "that only this key can decrypt" as the scenario expects

  @rows @real
  Scenario Outline: The hardening survives: <scenario>
    When the scenario "hardening/<scenario>" is run
    Then the verdict is PASS

    Examples:
      | scenario         |
      | hardened-upgrade |
      | hardened-restore |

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
