package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signer;
import io.quorate.crypto.ssh.SshPublicKey;
import io.quorate.crypto.ssh.SshSignature;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** approvals.md, Relaying, and the lists that tell approvers what waits for them. */
class StatementRelayTest {
    private static final Signer ANN = DevelopmentKeys.BOB.owner().signer();
    private static final Signer STRANGER = DevelopmentKeys.CHARLIE.owner().signer();

    private RpcHarness rpc;

    @BeforeEach
    void start(@TempDir Path directory) {
        RpcConfig patient = RpcHarness.defaults().withCalls(RpcHarness.withFinalityTimeout(Duration.ofMinutes(1)));
        rpc = new RpcHarness(directory, patient).withLedger();
        rpc.result("system.register", registration("ann", ANN));
        rpc.result("system.register", registration("ben", STRANGER));
        open("alice/release");
    }

    @AfterEach
    void stop() {
        rpc.close();
    }

    private static String registration(String instance, Signer key) {
        return "{'instanceId':'" + instance + "','sshKey':'" + SshPublicKey.ofEd25519(key.publicKey()) + " me@work'}";
    }

    private void open(String topic) {
        rpc.result("system.quorum.open", "{'decision':'" + topic + "','instances':['ann','ben'],'request':{}}");
    }

    /** The parameters of a vote of ann, with a signature that may be of another value, key or namespace. */
    private String vote(String value, String signedValue, Signer key, String namespace) {
        String vote = "'instanceId':'ann','decision':'alice/release','value':'%s'";
        byte[] statement = rpc.result("system.quorum.statement", "{" + vote.formatted(signedValue) + "}")
                .get("statement")
                .textValue()
                .getBytes(StandardCharsets.UTF_8);
        String signature = SshSignature.sign(key, namespace, statement).toText().replace("\n", " ");
        return "{" + vote.formatted(value) + ",'signature':'" + signature + "'}";
    }

    private String validVote() {
        return vote("yes", "yes", ANN, "quorate-vote");
    }

    private String refusal(String vote) {
        return rpc.error("system.quorum.relay_vote", vote).get("message").textValue();
    }

    @Test
    void aStatementThatWouldFailGetsOneLineAndIsNotSent() {
        int sent = rpc.node.submitted().size();

        assertThat(refusal(vote("yes", "no", ANN, "quorate-vote")))
                .startsWith("the signature is not of this statement");
        assertThat(refusal(vote("yes", "yes", STRANGER, "quorate-vote")))
                .contains(SshPublicKey.ofEd25519(ANN.publicKey()).fingerprint(), "sign with that one");
        assertThat(refusal(vote("yes", "yes", ANN, "git"))).contains("-n quorate-vote");
        assertThat(refusal(validVote().replace("U1NI", "")))
                .contains("malformed")
                .hasLineCount(1);
        assertThat(refusal(validVote().replace("-----END SSH SIGNATURE-----", "")))
                .contains("give both lines");

        assertThat(rpc.node.submitted()).hasSize(sent);
        rpc.result("system.quorum.relay_vote", validVote());
        assertThat(refusal(validVote())).contains("has voted");
        assertThat(rpc.node.submitted()).hasSize(sent + 1);
    }

    @Test
    void aSecondStatementOfTheSameVoterIsNotSentWhileTheFirstIsUnderWay() throws Exception {
        String vote = validVote();
        CompletableFuture<Transaction> held = new CompletableFuture<>();
        rpc.node.behave(transaction -> {
            held.complete(transaction);
            return new FakeNode.Fate.Silence();
        });
        CompletableFuture<JsonNode> first =
                CompletableFuture.supplyAsync(() -> rpc.error("system.quorum.relay_vote", vote));
        Transaction sent = held.get();

        assertThat(refusal(vote)).contains("already relaying");

        rpc.node.seal(List.of(sent), List.of(new TransactionResult.Failed(sent.id(), 0, "quorum", "ANY", new byte[0])));
        assertThat(first.get().at("/data/code").textValue()).isEqualTo("ANY");
        rpc.withLedger().result("system.quorum.relay_vote", vote);
    }

    @Test
    void registeringAnSshKeyIsIdempotentAndAnotherKeyNeedsNewKey() {
        assertThat(rpc.result("system.register", registration("ann", ANN)).has("txId"))
                .isFalse();
        assertThat(rpc.error("system.register", registration("ann", STRANGER))
                        .get("message")
                        .textValue())
                .contains("newKey");
    }

    @Test
    void theNodeDoesNotVoteForAnInstanceWithAnSshKey() {
        assertThat(rpc.error("system.quorum.vote", "['ann','alice/release','yes']")
                        .get("message")
                        .textValue())
                .contains("quorate approve");
    }

    @Test
    void listsContinueWhereTheyStoppedAndOmitWhatHasBeenVotedOn() {
        List<String> topics =
                IntStream.range(0, 120).mapToObj(i -> "alice/" + i).toList();
        topics.forEach(this::open);
        rpc.result("system.quorum.relay_vote", validVote());

        assertThat(all("'waitingFor':'alice/ann'")).isEqualTo(topics);
        assertThat(all("'waitingFor':'alice'")).hasSize(241);
        assertThat(all("'waitingFor':'bob'")).isEmpty();
        assertThat(all("'waitingFor':'alice','prefix':'alice/r'")).containsExactly("alice/release");
        assertThat(all("'waitingFor':'alice','prefix':'acme/'")).isEmpty();
        assertThat(all("'prefix':'alice/r'")).containsExactly("alice/release");
        assertThat(all("'signed':true")).hasSize(121).startsWith("alice/119");
        assertThat(all("'status':'DECIDED'")).isEmpty();
    }

    private List<String> all(String filter) {
        List<String> topics = new ArrayList<>();
        String after = "";
        while (true) {
            JsonNode page = rpc.result("system.quorum.list", "{" + filter + ",'limit':50" + after + "}");
            topics.addAll(page.get("decisions").findValuesAsText("topic"));
            if (!page.has("next")) {
                return topics;
            }
            after = ",'after':'" + page.get("next").textValue() + "'";
        }
    }
}
