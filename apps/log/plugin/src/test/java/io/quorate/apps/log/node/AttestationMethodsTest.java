package io.quorate.apps.log.node;

import static io.quorate.protocol.limits.ResourceScope.Level.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.proto.LogProto.AttestationSettings;
import io.quorate.modules.proto.LogProto.Settings;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.node.health.Finding;
import io.quorate.node.rpc.FakeNode;
import io.quorate.node.rpc.RpcHarness;
import io.quorate.node.rpc.TokenFixture;
import io.quorate.node.rpc.access.Tokens;
import io.quorate.node.rpc.methods.CallerNames;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** {@code log.attest}, {@code log.agreement} and their findings at alice's node. Two of three members are a quorum. */
class AttestationMethodsTest extends TokenFixture {
    private static final String ONE = "11".repeat(32);
    private static final String TWO = "22".repeat(32);

    private int salt;

    @BeforeEach
    @Override
    protected void start() {
        SharedLog.Builder log = SharedLog.newBuilder().addAllMembers(List.of("alice", "bob", "charlie"));
        Settings settings = LogModule.SCHEMA.settings().toBuilder()
                .addShared(log.setName("@plain"))
                .addShared(log.setName("@m")
                        .setAttestation(AttestationSettings.newBuilder().setWindow(5)))
                .addShared(log.setName("@m2"))
                .addShared(log.setName("@others").clearMembers().addMembers("bob"))
                .build();
        Tokens tokens = Tokens.load(directory.resolve("tokens")).withOperator(secret(OPERATOR));
        rpc = new RpcHarness(
                        directory,
                        RpcHarness.defaults()
                                .withCalls(RpcHarness.withFinalityTimeout(Duration.ofMinutes(1)))
                                .withAccess(RpcHarness.requiring(tokens)),
                        new FakeNode().withModules(List.of(LogModule.SCHEMA.spec(settings))))
                .withLedger();
        call(OPERATOR, "log.append", "['@m','x']");
    }

    private String attest(String token, String log, String digest) {
        JsonNode answer = call(token, "log.attest", "['" + log + "',1,'" + digest + "']");
        return answer.at(answer.has("result") ? "/result/outcome" : "/error/message")
                .asString();
    }

    private void attestAs(DevelopmentKeys member, String digest) {
        Signer signer = member.operator().signer();
        Transaction.Draft draft = new Transaction.Draft(
                FakeNode.CHAIN,
                signer.publicKey(),
                new Transaction.Salt(0, salt++),
                new BlockTime(System.currentTimeMillis() + 1_800_000),
                List.of(LogCalls.attest("@m", 1, Hash.of(HexFormat.of().parseHex(digest)), 0, true)
                        .encode()));
        assertThat(rpc.node
                        .submit(draft.signed(signer.sign(draft.signingBytes())))
                        .join())
                .isEmpty();
    }

    private List<String> findings() {
        DivergenceFindings findings = new DivergenceFindings();
        findings.update(new LogLookup(
                rpc.node,
                new CallerNames(
                        rpc.node, DevelopmentKeys.ALICE.operator().signer().publicKey()),
                new Keyring(Optional.empty()),
                new LogTraffic()));
        return findings.current().stream().map(Finding::text).toList();
    }

    @Test
    void aTokenAttestsOnlyItsOwnLogAlsoIfItsFileHasTheOlderForm() throws IOException {
        create("copy", "['attest:@m']");
        stop();
        Path file = directory.resolve("tokens/copy.json");
        Files.writeString(file, Files.readString(file).replace("\"attest:@m", "\"vote:attest:@m"));
        start();

        assertThat(attest("copy", "@m2", ONE)).contains("requires the scope attest:@m2");
        assertThat(attest("copy", "@m", ONE)).isEqualTo("pending");
        assertThat(create("odd", "['attest:m']").at("/error/message").asString())
                .contains("attest:@NAME");
    }

    @Test
    void theNodeUsesTheFreeCallOnceAndThenThePaidOne() {
        for (boolean prepaid : List.of(true, false)) {
            assertThat(attest(OPERATOR, "@m", "00".repeat(32))).isEqualTo("pending");

            List<Transaction> sent = rpc.node.submitted();
            assertThat(sent.get(sent.size() - 1).operations())
                    .containsExactly(
                            LogCalls.attest("@m", 1, Hash.ZERO, 0, prepaid).encode());
        }
    }

    @Test
    void theAttestationsOfOneLogCannotFillTheMembersReservedLane() {
        create("copy", "['attest:@m']");
        call(OPERATOR, "log.append", "['@m2','x']");
        FakeNode.Behaviour ledger = rpc.node.behaviour();
        CompletableFuture<Transaction> sent = new CompletableFuture<>();
        CompletableFuture<Optional<Rejection>> admission = new CompletableFuture<>();
        rpc.node.behave(transaction ->
                sent.complete(transaction) ? new FakeNode.Fate.Delayed(admission) : ledger.of(transaction));
        CompletableFuture<String> first = CompletableFuture.supplyAsync(() -> attest("copy", "@m", ONE));
        sent.join();

        assertThat(attest("copy", "@m", ONE)).contains("another attestation of @m is pending");
        assertThat(attest(OPERATOR, "@m2", ONE)).isEqualTo("pending");

        admission.complete(Optional.of(new Rejection("REFUSED", "refused")));
        first.join();
        assertThat(attest("copy", "@m", ONE)).isEqualTo("pending");
    }

    @Test
    void aSplitIsReportedAndThenTheMemberThatStillDiffers() {
        attestAs(DevelopmentKeys.BOB, ONE);
        attestAs(DevelopmentKeys.CHARLIE, TWO);
        assertThat(findings()).isEmpty();
        attest(OPERATOR, "@m", "33".repeat(32));
        assertThat(findings()).singleElement().asString().contains("no digest can reach a quorum");

        assertThat(attest(OPERATOR, "@m", ONE)).isEqualTo("agreed");

        assertThat(findings()).containsExactly("the program of charlie has diverged from the agreed state of @m");
        JsonNode agreement = call(OPERATOR, "log.agreement", "['@m']").get("result");
        assertThat(agreement.at("/agreed/digest").asString()).isEqualTo(ONE);
        assertThat(agreement.has("due")).isFalse();
        assertThat(agreement.at("/members/2/divergedAt").asLong()).isOne();
    }

    @Test
    void badCallsAreRefusedBeforeAnythingIsSigned() {
        assertThat(attest(OPERATOR, "@plain", ONE)).contains("--attested");
        assertThat(attest(OPERATOR, "@others", ONE)).contains("not a member of this shared log");
        assertThat(attest(OPERATOR, "own", ONE)).contains("no shared log");
        assertThat(attest(OPERATOR, "@m", "11")).contains("digest");
        assertThat(rpc.node.submitted()).hasSize(1);
    }
}
