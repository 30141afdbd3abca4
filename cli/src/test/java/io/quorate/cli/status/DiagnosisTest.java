package io.quorate.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.ConsensusAnswers.Health;
import io.quorate.api.rpc.ConsensusAnswers.Validators;
import io.quorate.cli.PartialAnswers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiagnosisTest {
    private final ObjectNode health = Json.object()
            .put("healthy", true)
            .put("finalizing", true)
            .put("waitingFor", "a proposal of bob")
            .put("finalizedHeight", 812)
            .put("sinceFinalizedMillis", 400)
            .put("signing", "SIGNING")
            .put("peers", 2)
            .put("totalPower", 300)
            .put("connectedPower", 300)
            .put("quorumPower", 200)
            .put("quorumConnected", true);
    private final ObjectNode set = Json.object();

    DiagnosisTest() {
        health.putArray("notConnected");
        set.putArray("validators")
                .add(Json.object().put("name", "alice").put("reputation", 10_000))
                .add(Json.object().put("name", "bob").put("reputation", 10_000))
                .add(Json.object().put("index", 2).put("reputation", 9_600));
    }

    private Diagnosis diagnosis() {
        return new Diagnosis(PartialAnswers.parse(health, Health.class), PartialAnswers.parse(set, Validators.class));
    }

    private void lose(String name, int left) {
        health.withArray("notConnected").add(Json.object().put("name", name));
        health.put("connectedPower", left).put("quorumConnected", left >= 200);
    }

    @Test
    void aCertificateThatExpiresSoonIsNamedWithItsRemedy() {
        health.putArray("certificate")
                .addObject()
                .put("problem", "the TLS certificate expires soon")
                .put("remedy", "renew it");

        assertThat(diagnosis().isHealthy()).isTrue();
        assertThat(diagnosis().lines())
                .endsWith("certificate the TLS certificate expires soon", "action      renew it");
    }

    @Test
    void aHealthyNetworkNeedsNoAction() {
        assertThat(diagnosis().finalizes()).isTrue();
        assertThat(diagnosis().lines())
                .containsExactly(
                        "Finalizing blocks: the latest is 812, 0 s old.",
                        "power       300 of 300 connected, quorum 200",
                        "inactive    #2 missed too many proposals in an epoch, and is now elected leader less often (reputation 96%)",
                        "action      nothing");
    }

    @Test
    void aProblemOfTheMemberIsShownWithWhatToDo() {
        health.putObject("memberProblem")
                .put("problem", "member bob was expelled")
                .put("remedy", "stop this node");

        assertThat(diagnosis().lines()).contains("member      member bob was expelled");
        assertThat(diagnosis().advice()).isEqualTo("stop this node");
    }

    @Test
    void aMemberThatIsCostlyThrottledOrFaultyIsNamed() {
        var offender = health.putArray("offenders").addObject().put("member", "mallory");
        offender.putArray("exceeded")
                .add("admission_time")
                .add("execution_time")
                .add("peer_frames");
        offender.putArray("faults").add("malformed");

        assertThat(diagnosis().lines())
                .contains(
                        "costly      mallory made calls that took far longer than their work in the last minute",
                        "throttled   mallory exceeded its share of admission_time, peer_frames in the last minute",
                        "faulty      mallory sent invalid content in the last minute: malformed");
        assertThat(diagnosis().advice()).startsWith("notify the operators of mallory");
        assertThat(diagnosis().isHealthy()).isTrue();
    }

    @Test
    void whatRunsOutIsNamedWithItsRemedy() {
        health.putArray("shortages")
                .add(Json.object().put("problem", "a quota is low").put("remedy", "raise it"))
                .add(Json.object()
                        .put("exhausted", true)
                        .put("problem", "a budget is used up")
                        .put("remedy", "write less"));

        assertThat(diagnosis().lines())
                .endsWith(
                        "low         a quota is low",
                        "exhausted   a budget is used up",
                        "action      raise it; write less");
        assertThat(diagnosis().isHealthy()).isTrue();
    }

    @Test
    void anIsolatedMemberIsNamedWithItsModule() {
        health.putArray("isolated")
                .addObject()
                .put("member", "acme")
                .putArray("modules")
                .add("dice");

        assertThat(diagnosis().lines())
                .contains(
                        "isolated    this validator delays the transactions of member acme: the other validators"
                                + " repeatedly rejected blocks with its calls of module dice, but accepted blocks without them");
        assertThat(diagnosis().advice()).startsWith("ask member acme to stop its calls of module dice");
    }

    @Test
    void databaseDamageIsReportedEvenWhileBlocksAreFinalized() {
        assertThat(diagnosis().isHealthy()).isTrue();
        health.put("healthy", false)
                .putArray("disk")
                .addObject()
                .put("problem", "damaged")
                .put("remedy", "replace it");

        assertThat(diagnosis().isHealthy()).isFalse();
        assertThat(diagnosis().lines())
                .startsWith("Finalizing blocks: the latest is 812, 0 s old.")
                .endsWith("disk        damaged", "action      replace it");
    }

    @Test
    void aNodeThatWaitsForItsDiskBlamesNobodyElse() {
        health.put("healthy", false).put("finalizing", false).put("progress", "DISK_STALLED");
        health.putArray("disk").addObject().put("problem", "stalled").put("remedy", "check the disk");
        lose("bob", 100);

        assertThat(diagnosis().lines())
                .containsExactly(
                        "This node's disk has stalled, so the state of the chain is unknown.",
                        "disk        stalled",
                        "action      check the disk");
    }

    @Test
    void aFloodingValidatorIsNamed() {
        health.putArray("flooding").addObject().put("name", "bob").put("signaturesPerSecond", 22_500);

        assertThat(diagnosis().finalizes()).isTrue();
        assertThat(diagnosis().lines())
                .contains("flooding    bob sends 22500 signatures per second, far more than the chain needs");
        assertThat(diagnosis().advice())
                .contains("operator of bob", "or forwards a flood", "only if it is faulty", "quorate peers ban bob");
    }

    @Test
    void aStoppedNodeSaysNothingAboutTheChain() {
        health.put("healthy", false).put("finalizing", false).put("signing", "STOPPED");
        lose("bob", 0);

        assertThat(diagnosis().lines())
                .containsExactly(
                        "This node is stopped at height 812, and its data is served read-only.",
                        "action      run quorate diagnose against a running node (--rpc)");
    }

    @Test
    void aValidatorWithoutItsKeyIsNotToldToStartItself() {
        health.put("healthy", false).put("signing", "WRONG_KEY");
        lose("bob", 200);

        assertThat(diagnosis().finalizes()).isFalse();
        assertThat(diagnosis().lines().get(0)).contains("lacks the key");
        assertThat(diagnosis().advice()).contains("docs/operate/lost-key.md").doesNotContain("start bob");

        health.put("finalizing", false).putArray("wrongKey").addObject().put("name", "bob");
        lose("charlie", 100);
        assertThat(diagnosis().advice()).startsWith("finality has stalled here, so first start charlie,");
    }

    @ParameterizedTest
    @CsvSource({
        "SIGNER_ABSENT,start the signer",
        "SIGNER_SLOW,disk and token",
        "SIGNER_BUSY,is a spare",
        "SIGNER_REFUSES,docs/operate/signer.md"
    })
    void aProblemOfTheSignerIsShownWithItsRemedy(String state, String remedy) {
        health.put("healthy", false).put("signing", state).put("reason", "the detail");

        assertThat(diagnosis().finalizes()).isFalse();
        assertThat(diagnosis().lines())
                .contains("This validator is not voting because of its signer.", "reason      the detail");
        assertThat(diagnosis().advice()).contains(remedy, "signs again by itself");
    }

    @Test
    void aValidatorThatHasFallenSilentIsNotHealthyThoughBlocksBecomeFinal() {
        health.put("signing", "SILENCED");

        assertThat(diagnosis().finalizes()).isFalse();
        assertThat(diagnosis().lines().get(0))
                .isEqualTo("This validator is not voting: another node is using its key.");
        assertThat(diagnosis().advice()).contains("stop the duplicate", "quorate key protection resume");
    }

    @Test
    void nobodyIsToldToStartAValidatorThatThisNodeHasBanned() {
        lose("bob", 200);
        health.putArray("banned")
                .addObject()
                .put("name", "bob")
                .put("target", "bob")
                .put("leftMillis", 90_500);

        assertThat(diagnosis().lines())
                .contains("banned      this node refuses bob for another 90 s")
                .noneMatch(line -> line.startsWith("missing"));
        assertThat(diagnosis().advice())
                .isEqualTo("an operator of this node has banned bob (quorate peers unban bob lifts the ban)");
    }

    @Test
    void nobodyIsToldToStartAValidatorThatRunsWithAnOldKey() {
        lose("bob", 200);
        health.putArray("wrongKey").addObject().put("name", "bob");

        assertThat(diagnosis().lines())
                .contains("wrong key   bob is running with a key other than the one on chain")
                .noneMatch(line -> line.startsWith("missing") || line.contains("start bob"));
    }

    @Test
    void validatorThatIsStillStartingIsNotReportedAsAProblem() {
        health.put("healthy", false).put("finalizing", false);
        assertThat(diagnosis().advice()).contains("just started and is not signing yet");

        health.put("signing", "DOPPELGANGER_CHECK");
        assertThat(diagnosis().advice()).startsWith("retry in a minute");
    }

    @Test
    void aMissingValidatorIsReportedBeforeTheQuorumIsLost() {
        lose("bob", 200);

        assertThat(diagnosis().advice())
                .isEqualTo(
                        "restart bob, or fix the network, before another validator fails; if a node is running, run quorate diagnose against it (--rpc),"
                                + " and set its --public-addr if it is behind a port mapping");
    }

    @Test
    void withoutAQuorumTheMissingValidatorsAndPowerAreNamed() {
        health.put("healthy", false)
                .put("finalizing", false)
                .put("reason", "no block finalized for 42 s at height 812");
        health.put("peers", 1);
        lose("bob", 200);
        lose("charlie", 100);

        assertThat(diagnosis().finalizes()).isFalse();
        assertThat(diagnosis().lines())
                .startsWith(
                        "Finality has stalled on this node.",
                        "reason      no block finalized for 42 s at height 812",
                        "power       100 of 300 connected, quorum 200",
                        "missing     bob, charlie")
                .endsWith(
                        "action      start bob, charlie, or fix the network between them and this node: 100 more voting power is"
                                + " needed for a quorum; if machines are lost, see docs/operate/recovery.md");
    }

    @Test
    void aNodeWithoutPeersIsAdvisedToCheckItsBootnodes() {
        health.put("healthy", false).put("finalizing", false).put("peers", 0);
        lose("bob", 100);

        assertThat(diagnosis().advice()).contains("--bootnodes");
    }

    @Test
    void withAConnectedQuorumTheAdviceIsToReadTheLogs() {
        health.put("healthy", false).put("finalizing", false);

        assertThat(diagnosis().advice()).contains("check their logs");
    }

    @Test
    void aNodeThatCatchesUpOnlyHasToWait() {
        health.put("finalizing", false).put("syncTarget", 900);

        assertThat(diagnosis().finalizes()).isFalse();
        assertThat(diagnosis().lines().get(0)).startsWith("This node is catching up: it is at height 812 of 900");
        assertThat(diagnosis().advice()).startsWith("wait");
    }

    @Test
    void aNodeThatIsLeftBehindDoesNotBlameTheValidatorsOfItsOldSet() {
        health.put("healthy", false).put("finalizing", false).put("finalizedHeight", 0);
        health.put("progress", "LEFT_BEHIND");
        health.put("reason", "this node is left behind at height 0");
        health.put("remedy", "start it with --sync snapshot");
        lose("bob", 100);

        assertThat(diagnosis().lines())
                .containsExactly(
                        "This node cannot catch up by block sync, so the state of the chain is unknown.",
                        "reason      this node is left behind at height 0",
                        "action      start it with --sync snapshot");
    }

    @Test
    void aNodeThatLacksAnUpgradeBlamesNobodyElse() {
        health.put("healthy", false).put("finalizing", false).put("finalizedHeight", 7);
        health.put("progress", "UPGRADE_REQUIRED").put("reason", "the chain needs protocol version 2");
        lose("bob", 100);

        assertThat(diagnosis().lines())
                .containsExactly(
                        "This node lacks an upgrade of the chain. It serves the blocks up to height 7, and takes no part in later ones.",
                        "reason      the chain needs protocol version 2",
                        "action      install the upgrade, and start this node again: it then goes on from its last block");
    }

    @Test
    void anArmedHaltHeightIsShown() {
        health.put("haltHeight", 900);

        assertThat(diagnosis().lines()).contains("halt        this node stops at height 900 (--halt-height)");
    }

    /** All peers may have removed the blocks that a new node needs. */
    @Test
    void aNodeThatGetsNoBlocksIsNotToldToWaitForEver() {
        health.put("healthy", false).put("finalizing", false).put("syncTarget", 900);

        assertThat(diagnosis().lines().get(0)).isEqualTo("Finality has stalled.");
        assertThat(diagnosis().advice()).contains("If this persists").doesNotContain("move db");
    }

    @Test
    void aNodeThatHasJustStartedOrIsBehindBlamesNobodyAndKeepsItsBlocks() {
        health.put("healthy", false).put("finalizing", false).put("progress", "STARTING");
        assertThat(diagnosis().lines().get(0)).contains("waiting for the first finalized block");
        assertThat(diagnosis().advice()).isEqualTo("retry in a few seconds");

        lose("bob", 100);
        health.put("syncTarget", 900);
        assertThat(diagnosis().lines()).hasSize(2).last().asString().contains("wait for the node to catch up");

        health.put("progress", "BEHIND").remove("syncTarget");
        assertThat(diagnosis().lines()).hasSize(2).last().asString().contains("wait for the node to catch up");
    }

    @Test
    void aConnectedValidatorThatDoesNotVoteIsNamed() {
        health.putArray("notVoting")
                .add(Json.object().put("index", 1).put("name", "bob").put("silentMillis", 812_345));

        assertThat(diagnosis().finalizes()).isTrue();
        assertThat(diagnosis().lines())
                .contains("silent      bob is connected, but has not voted for 812 s")
                .endsWith("action      run quorate diagnose against bob (--rpc) before another validator fails");
    }

    @Test
    void aWrongClockIsBlamedOnItsMachine() {
        health.putArray("wrongClocks")
                .add(Json.object().put("index", 1).put("name", "bob").put("aheadMillis", 5_012));

        assertThat(diagnosis().lines())
                .contains("clock       bob is 5.0 s ahead of most validators")
                .endsWith("action      synchronise the clock of bob");

        health.putArray("wrongClocks");
        health.put("clockAheadMillis", -3_000);
        assertThat(diagnosis().lines())
                .contains("clock       this machine is 3.0 s behind most validators")
                .endsWith("action      synchronise this machine's clock");
    }

    @Test
    void diagnosisIsInconclusiveWithoutAConnectedQuorumUntilMoreBlocksArrive() {
        assertThat(diagnosis().isUnclearSince(diagnosis())).isFalse();
        lose("bob", 100);
        Diagnosis first = diagnosis();
        assertThat(first.isUnclearSince(first)).isTrue();

        health.put("finalizedHeight", 814);
        assertThat(diagnosis().isUnclearSince(first)).isFalse();
        assertThat(diagnosis().advice())
                .contains("start any that are down", "only indirectly")
                .doesNotContain("before another validator fails");

        health.put("finalizedHeight", 812).put("finalizing", false);
        assertThat(diagnosis().isUnclearSince(first)).isFalse();
    }

    @Test
    void diagnosisIsInconclusiveInTheFirstSecondsOfAHalt() {
        health.put("finalizing", false).put("progress", "STALLED").put("sinceFinalizedMillis", 10_200);
        assertThat(diagnosis().isUnclearSince(diagnosis())).isTrue();

        health.put("sinceFinalizedMillis", 15_000);
        assertThat(diagnosis().isUnclearSince(diagnosis())).isFalse();
    }
}
