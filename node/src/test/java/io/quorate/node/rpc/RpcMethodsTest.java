package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.mempool.DivergenceIsolation.Isolated;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Calls the platform's methods on a node with the real ledger. */
class RpcMethodsTest extends LedgerRpcFixture {

    @Test
    void registeringAgainChangesNothing() {
        JsonNode first = rpc.result("system.register", "['a']");
        int transactions = rpc.node.submitted().size();
        assertThat(rpc.result("system.register", "['a']").get("publicKey")).isEqualTo(first.get("publicKey"));
        assertThat(rpc.node.submitted()).hasSize(transactions);
    }

    @Test
    void anInstanceRegisteredByAnotherKeyIsRefused() {
        Operation register = KeyPossession.registerInstance(
                "alice/theirs",
                DevelopmentKeys.DAVE.operator().signer(),
                DevelopmentKeys.ALICE.owner().publicKey(),
                List.of());
        rpc.result("tx.submit", "['" + hex(signed(register)) + "']");
        JsonNode taken = rpc.error("system.register", "['theirs']");
        assertThat(taken.get("code").intValue()).isEqualTo(-32001);
        assertThat(taken.at("/data/code").stringValue()).isEqualTo("INSTANCE_TAKEN");
    }

    @Test
    void aValueCanBeWrittenReadAndReplaced() {
        JsonNode put = rpc.result("kv.put", "{'key':'k','value':'gr\u00fc\u00df'}");
        assertThat(put.get("created").booleanValue()).isTrue();
        JsonNode got = rpc.result("kv.get", "['k']");
        assertThat(got.get("value").stringValue()).isEqualTo("gr\u00fc\u00df");
        assertThat(got.get("height")).isEqualTo(put.get("height"));
        assertThat(got.get("owner").stringValue())
                .isEqualTo(DevelopmentKeys.ALICE.operator().publicKey().toHex());
        assertThat(rpc.result("kv.put", "['k','2']").get("created").booleanValue())
                .isFalse();
        assertThat(rpc.error("kv.get", "['other']").get("code").intValue()).isEqualTo(-32003);
    }

    @Test
    void aTransactionSignedByTheClientBecomesFinal() {
        Transaction transaction = transaction("mine");
        String id = transaction.id().toString();
        assertThat(rpc.result("tx.wait", "['" + id + "', 1]").get("status").stringValue())
                .isEqualTo("UNKNOWN");
        assertThat(rpc.result("tx.submit", "['" + hex(transaction) + "']")
                        .get("id")
                        .stringValue())
                .isEqualTo(id);
        JsonNode waited = rpc.result("tx.wait", "['" + id + "']");
        assertThat(waited.at("/receipt/ok").booleanValue()).isTrue();
        assertThat(rpc.result("tx.get", "['" + id + "']")).isEqualTo(waited);
        for (int i = 0; i < 200; i++) {
            assertThat(rpc.result("tx.wait", "['" + id + "', 0]"))
                    .as("a final transaction is returned even with timeout 0")
                    .isEqualTo(waited);
        }
        assertThat(rpc.result("tx.submit", "['" + hex(transaction) + "']")).isEqualTo(waited);
    }

    @Test
    void aSubmissionThatWaitsReturnsTheReceipt() {
        Transaction transaction = transaction("mine");
        String id = transaction.id().toString();
        JsonNode done = rpc.result("tx.submit", "['" + hex(transaction) + "', 10000]");
        assertThat(done.at("/receipt/ok").booleanValue()).isTrue();
        assertThat(done).isEqualTo(rpc.result("tx.get", "['" + id + "']"));
        assertThat(rpc.result("tx.submit", "['" + hex(transaction) + "', 10000]"))
                .isEqualTo(done);
    }

    @Test
    void aSubmissionThatIsNotFinalInTimeIsReportedAsPending() {
        rpc.node.behave(transaction -> new FakeNode.Fate.Silence());
        Transaction transaction = transaction("mine");
        JsonNode pending = rpc.result("tx.submit", "{'transaction': '" + hex(transaction) + "', 'waitMillis': 1}");
        assertThat(pending.get("status").stringValue()).isEqualTo("PENDING");
        assertThat(rpc.result("tx.get", "['" + transaction.id() + "']")
                        .get("status")
                        .stringValue())
                .as("the node remembers its expiry")
                .isEqualTo("PENDING");
    }

    @Test
    void theTransactionsOfOneBodyAreSubmittedTogether() {
        List<Transaction> both = List.of(transaction("one"), transaction("other"));
        String calls = both.stream()
                .map(transaction -> "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"tx.submit\",\"params\":[\""
                        + hex(transaction) + "\"]}")
                .collect(Collectors.joining(",", "[", ",5]"));

        assertThat(rpc.answer(calls)).hasSize(3);
        assertThat(rpc.node.batches()).containsExactly(both);
    }

    @Test
    void anExceptionDuringSubmissionBecomesAnInternalError() {
        rpc.node.behave(transaction -> {
            throw new IllegalStateException("on purpose");
        });
        assertThat(rpc.error("tx.submit", "['" + hex(transaction("mine")) + "']")
                        .get("code")
                        .intValue())
                .isEqualTo(-32603);
    }

    @Test
    void theWaitOfASubmissionIsLimited() {
        JsonNode error = rpc.error("tx.submit", "['" + hex(transaction("mine")) + "', 60001]");
        assertThat(error.at("/data/parameter").stringValue()).isEqualTo("waitMillis");
    }

    @Test
    void malformedTransactionsAreRefused() {
        for (String bad : List.of("", "00", "0x00", "zz", "0", "00".repeat(300))) {
            JsonNode error = rpc.error("tx.submit", "['" + bad + "']");
            assertThat(error.get("code").intValue()).as(bad).isEqualTo(-32602);
            assertThat(error.at("/data/parameter").stringValue()).isEqualTo("transaction");
        }
        assertThat(rpc.error("tx.get", "['00']").at("/data/parameter").stringValue())
                .isEqualTo("id");
    }

    /** node-limits.md, HTTP: small requests must be cheap. */
    @Test
    void aBlockWithoutListedTransactionsIsReadByItsHeaderOnly() {
        JsonNode whole = rpc.result("chain.block", "{'height':0}");
        rpc.node.onRead(() -> {
            throw new IllegalStateException("a block body was read");
        });
        assertThat(rpc.result("chain.block", "{'height':0,'limit':0}")).isEqualTo(whole);
    }

    @Test
    void aBlockIsFoundByHeightOrId() {
        rpc.result("kv.put", "['k','v']");
        JsonNode head = rpc.result("chain.head", "[]");
        assertThat(head.get("height").intValue()).isEqualTo(1);
        JsonNode block = rpc.result("chain.block", "{'height':1}");
        assertThat(block.get("id")).isEqualTo(head.get("id"));
        assertThat(block.at("/transactions/0/ok").booleanValue()).isTrue();
        assertThat(rpc.result("chain.block", "{'id':'" + head.get("id").stringValue() + "'}"))
                .isEqualTo(block);
        assertThat(rpc.result("chain.block", "{'height':1,'offset':1}").get("transactions"))
                .isEmpty();
        assertThat(rpc.error("chain.block", "[2]").get("code").intValue()).isEqualTo(-32003);
        assertThat(rpc.error("chain.block", "[-1]").get("code").intValue()).isEqualTo(-32602);
        assertThat(rpc.error("chain.block", "[]").get("code").intValue()).isEqualTo(-32602);
        assertThat(rpc.error("chain.block", "{'height':1,'id':'00'}")
                        .get("code")
                        .intValue())
                .isEqualTo(-32602);
    }

    @Test
    void aBlockWithoutACertificateIsProvenByThatOfADescendant() {
        rpc.result("kv.put", "['k','1']");
        assertThat(rpc.error("chain.certificate", "[1]").get("code").intValue()).isEqualTo(-32003);
        rpc.result("kv.put", "['k','2']");
        JsonNode certificate = rpc.result("chain.certificate", "[1]");
        assertThat(certificate.get("certifiedHeight").intValue()).isEqualTo(2);
        assertThat(certificate.get("signers")).isEqualTo(RpcHarness.parse("[0, 2]"));
        assertThat(certificate.get("signatures")).hasSize(2);
        assertThat(rpc.error("chain.certificate", "[3]").get("code").intValue()).isEqualTo(-32003);
        String first = rpc.result("chain.block", "[1]").get("id").stringValue();
        assertThat(rpc.result("chain.certificate", "{'id':'" + first + "'}")).isEqualTo(certificate);
    }

    @Test
    void anEpochIsReturnedWithItsFirstHeightAndValidatorSet() {
        JsonNode epoch = rpc.result("chain.epoch", "[1]");
        assertThat(epoch.get("height").intValue()).isZero();
        byte[] set = HexFormat.of().parseHex(epoch.get("validators").stringValue());
        assertThat(StoredForms.validatorSet(set)).isEqualTo(rpc.node.genesis().validators());
        assertThat(epoch.get("validatorsHash").stringValue())
                .isEqualTo(rpc.node.genesis().validators().hash().toHex());
        assertThat(rpc.error("chain.epoch", "[2]").get("code").intValue()).isEqualTo(-32003);
        assertThat(rpc.result("chain.head", "[]").get("oldestHeight").intValue())
                .isZero();
    }

    @Test
    void theCurrentRoundIsShownWithValidatorNames() {
        JsonNode state = rpc.result("consensus.state", "[]");
        assertThat(state.at("/leader/name").stringValue()).isEqualTo("charlie");
        assertThat(state.at("/self/name").stringValue()).isEqualTo("bob");
        assertThat(state.get("phase").stringValue()).isEqualTo("VOTING");
        assertThat(state.get("waitingFor").stringValue()).isEqualTo("notarize votes of alice (1 of 2 power)");
        assertThat(state.at("/views/0/votes/0/voters/0/name").stringValue()).isEqualTo("charlie");
        assertThat(state.get("missing").findValuesAsString("name")).containsExactly("alice", "bob");
        JsonNode set = rpc.result("consensus.validators", "[]");
        assertThat(set.get("validators").findValuesAsString("name")).containsExactly("alice", "bob", "charlie");
        assertThat(set.get("quorumPower").intValue()).isEqualTo(2);
        assertThat(set.get("toleratedPower").intValue()).isZero();
        JsonNode peers = rpc.result("net.peers", "[]");
        assertThat(peers.at("/peers/0/direction").stringValue()).isEqualTo("inbound");
        assertThat(peers.at("/peers/0/validator").stringValue()).isEqualTo("bob");
        assertThat(peers.at("/peers/0/consensusKey")).isEqualTo(set.at("/validators/1/publicKey"));
        assertThat(peers.at("/peers/0/penaltyScore").intValue()).isEqualTo(60);
        assertThat(peers.at("/peers/0/roundTripMicros").intValue()).isEqualTo(31_000);
        assertThat(peers.get("uplink").toString())
                .isEqualTo("{\"bitsPerSecond\":12500000,\"statedBitsPerSecond\":50000000,\"full\":false}");
    }

    @Test
    void participationHasALetterForEachView() {
        JsonNode set = rpc.result("consensus.validators", "{'participation':true}");
        assertThat(set.get("views").toString()).isEqualTo("[{\"epoch\":1,\"firstView\":7,\"count\":2}]");
        assertThat(set.findValuesAsString("participation")).containsExactly("??", "VV", "??");
    }

    /** Bob's last vote was in another epoch, in which his index may have belonged to another validator. */
    @Test
    void onlyLastVotesOfTheCurrentEpochAreShown() {
        JsonNode validators = rpc.result("consensus.validators", "[]").get("validators");
        assertThat(validators.at("/0").has("lastVote")).isFalse();
        assertThat(validators.at("/1").has("lastVote")).isFalse();
        JsonNode vote = validators.at("/2/lastVote");
        assertThat(vote.get("kind").stringValue()).isEqualTo("notarize");
        assertThat(vote.get("view"))
                .isEqualTo(rpc.result("consensus.state", "[]").get("view"));
        assertThat(vote.get("agoMillis").intValue()).isEqualTo(7);
    }

    @Test
    void recentBlocksAndRoundsAreReturnedWithTheirTimes() {
        rpc.node.seal(List.of(), List.of());
        JsonNode recent = rpc.result("consensus.recent", "[]");
        assertThat(recent.at("/blocks/0").has("latencyMicros")).isFalse();
        assertThat(recent.at("/blocks/1/latencyMicros").intValue()).isEqualTo(21_000);
        assertThat(recent.at("/blocks/1/finalMillis").intValue()).isEqualTo(2_000);
        assertThat(recent.at("/rounds/0/leader").intValue()).isEqualTo(2);
        assertThat(recent.at("/rounds/0/proposedMicros").intValue()).isEqualTo(-1_000);
        assertThat(recent.at("/rounds/0/votes/0/index").intValue()).isEqualTo(2);
        assertThat(recent.at("/rounds/0/votes/0/afterMicros").intValue()).isEqualTo(5_000);
        assertThat(recent.at("/rounds/0/votes")).hasSize(1);
        assertThat(recent.at("/rounds/0/certificates/0/kind").stringValue()).isEqualTo("notarize");
        assertThat(recent.at("/rounds/0/certificates/0/afterMicros").intValue()).isEqualTo(6_500);
        long height = recent.at("/blocks/1/height").longValue();
        JsonNode less = rpc.result("consensus.recent", "{'fromHeight':" + height + ",'rounds':0}");
        assertThat(less.get("blocks").findValuesAsString("height")).containsExactly("" + height);
        assertThat(less.get("rounds")).isEmpty();
    }

    @Test
    void evidenceIsShownWithItsProof() {
        JsonNode evidence = rpc.result("consensus.evidence", "[]");
        JsonNode one = evidence.at("/pending/0");
        assertThat(one.at("/validators/0/name").stringValue()).isEqualTo("bob");
        assertThat(one.get("reason").stringValue()).isEqualTo("Equivocation");
        assertThat(one.get("view").intValue()).isEqualTo(1);
        assertThat(StoredForms.evidence(HexFormat.of().parseHex(one.get("bytes").stringValue())))
                .isEqualTo(FakeNode.EVIDENCE);
        assertThat(evidence.get("penaltyCount").intValue()).isZero();
        assertThat(evidence.get("penalties")).isEmpty();

        JsonNode votes = rpc.result("consensus.evidence", "{'proofs':true}").at("/pending/0/votes");
        assertThat(votes.findValuesAsString("kind")).containsExactly("nullify", "finalize");
        assertThat(votes.findValuesAsString("blockId"))
                .containsExactly(
                        FakeNode.EVIDENCE.votes().get(1).subject().block().toString());
        assertThat(votes.findValues("signature")).hasSize(2);
    }

    /** ledger.md, Weights. */
    @Test
    void theQuorumCalculatorHandlesAnyNumberOfNodes() {
        assertThat(rpc.result("consensus.quorum", "[]").get("activeNodes").intValue())
                .isEqualTo(3);
        int[][] rows = {
            {1, 1, 1, 1, 0, 0}, {3, 2, 3, 2, 1, 0}, {4, 3, 4, 3, 1, 1}, {7, 4, 6, 5, 2, 2}, {10, 6, 8, 7, 3, 3}
        };
        for (int[] row : rows) {
            JsonNode answer = rpc.result("consensus.quorum", "[" + row[0] + "]");
            assertThat(answer.get("minimum").intValue()).isEqualTo(row[1]);
            assertThat(answer.get("optimal").intValue()).isEqualTo(row[2]);
            assertThat(answer.get("finality").intValue()).isEqualTo(row[3]);
            assertThat(answer.get("toleratedCrashes").intValue()).isEqualTo(row[4]);
            assertThat(answer.get("toleratedByzantine").intValue()).isEqualTo(row[5]);
            // The view timer that FakeNode reports.
            assertThat(answer.get("expectedTimeoutMillis").intValue()).isEqualTo(750);
        }
    }

    @Test
    void healthListsValidatorsThatAreNotConnected() {
        JsonNode healthy = rpc.result("consensus.health", "[]");
        assertThat(healthy.get("healthy").booleanValue()).isTrue();
        assertThat(healthy.get("connectedPower").intValue()).isEqualTo(1);
        assertThat(healthy.get("quorumConnected").booleanValue()).isFalse();
        assertThat(healthy.get("notConnected").findValuesAsString("name")).containsExactly("alice", "charlie");
        rpc.node.becomeUnhealthy("no block finalized for 30 s");
        JsonNode unhealthy = rpc.result("consensus.health", "[]");
        assertThat(unhealthy.get("healthy").booleanValue()).isFalse();
        assertThat(unhealthy.get("reason").stringValue()).isEqualTo("no block finalized for 30 s");
        assertThat(unhealthy.get("waitingFor").stringValue()).isEqualTo("notarize votes of alice (1 of 2 power)");
    }

    @Test
    void healthNamesIsolatedMembersAndTheirModules() {
        rpc.node.isolated = List.of(new Isolated("acme", List.of("dice")));

        assertThat(rpc.result("consensus.health", "[]").get("isolated"))
                .hasToString("[{\"member\":\"acme\",\"modules\":[\"dice\"]}]");
    }

    /** Bob is connected. Another validator is not, so its silence says nothing more. */
    @Test
    void healthNamesConnectedValidatorsThatDoNotVoteAndWrongClocks() {
        PublicKey alice = DevelopmentKeys.ALICE.consensus().publicKey();
        PublicKey bob = DevelopmentKeys.BOB.consensus().publicKey();
        rpc.node.silence(alice, Duration.ofSeconds(40));
        rpc.node.silence(bob, Duration.ofSeconds(42));
        rpc.node.measure(
                Duration.ofMillis(-30),
                new TreeMap<>(Map.of(alice, Duration.ofMillis(900), bob, Duration.ofMillis(-5_000))));
        JsonNode health = rpc.result("consensus.health", "[]");

        assertThat(health.get("notVoting").findValuesAsString("name")).containsExactly("bob");
        assertThat(health.at("/notVoting/0/silentMillis").intValue()).isEqualTo(42_000);
        assertThat(health.get("wrongClocks").findValuesAsString("name")).containsExactly("bob");
        assertThat(health.at("/wrongClocks/0/aheadMillis").intValue()).isEqualTo(-5_000);
        assertThat(health.get("clockAheadMillis").intValue()).isEqualTo(-30);
        assertThat(health.get("finalizing").booleanValue()).isTrue();
    }

    @Test
    void theOperatorCanAddAndBanPeers() {
        String peer = "12D3KooWEyoppNCUx8Yx66oV9fJnriXwCcXwDDUA2kj6vnc6iDEp";
        String address = "['/ip4/127.0.0.1/tcp/30333/p2p/" + peer + "']";
        assertThat(rpc.result("net.addPeer", address).get("added").booleanValue())
                .isTrue();
        rpc.result("net.ban", "{'target':'" + peer + "','seconds':60}");
        assertThat(rpc.node.operatorCalls())
                .containsExactly("dial /ip4/127.0.0.1/tcp/30333/p2p/" + peer, "ban " + peer + " 60");
        assertThat(rpc.result("net.addPeer", address).get("added").booleanValue())
                .as("a second time")
                .isFalse();
        for (String bad : List.of("/ip4/127.0.0.1/tcp/30333", "127.0.0.1:30333", "/ip4/1/tcp/x/p2p/y")) {
            assertThat(rpc.error("net.addPeer", "['" + bad + "']")
                            .at("/data/parameter")
                            .stringValue())
                    .isEqualTo("address");
        }
        assertThat(rpc.error("net.ban", "['nobody']").at("/data/parameter").stringValue())
                .isEqualTo("target");
    }

    @Test
    void theOperatorCanTakeSnapshotsAndPrune() {
        JsonNode taken = rpc.result("node.snapshot", "[]");
        assertThat(taken.get("path").stringValue())
                .isEqualTo("/base/snapshots/" + taken.get("height").longValue());
        assertThat(taken.get("blockId"))
                .isEqualTo(rpc.result("chain.head", "[]").get("id"));

        JsonNode removed = rpc.result("node.prune", "{'keep':1000}");
        assertThat(rpc.node.operatorCalls()).containsExactly("keep 1000");
        assertThat(removed.toString()).isEqualTo("{\"oldest\":5,\"removed\":4,\"more\":true}");

        assertThat(rpc.error("node.prune", "[999]").at("/data/parameter").stringValue())
                .isEqualTo("keep");
        JsonNode full = rpc.error("node.prune", "[7777]");
        assertThat(full.get("code").intValue()).isEqualTo(-32011);
        assertThat(full.get("message").stringValue()).isEqualTo("the disk is full: free space");
        assertThat(rpc.error("node.prune", "[8888]").get("code").intValue()).isEqualTo(-32005);
    }
}
