package io.quorate.apps.abci.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.cli.CommandResult;
import io.quorate.cli.rpc.Credentials;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.proto.LogProto.AttestationSettings;
import io.quorate.modules.proto.LogProto.Settings;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.rpc.FakeNode;
import io.quorate.node.rpc.RpcHarness;
import io.quorate.node.rpc.TokenFixture;
import io.quorate.node.rpc.access.Tokens;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The adapter's check at its start, against a node's real methods. */
@Tag("full")
class AdapterAccessCheckTest extends TokenFixture {
    @BeforeEach
    @Override
    protected void start() {
        SharedLog.Builder log = SharedLog.newBuilder().addMembers("alice");
        Settings settings = LogModule.SCHEMA.settings().toBuilder()
                .addShared(log.setName("@plain"))
                .addShared(log.setName("@shop").setAttestation(AttestationSettings.getDefaultInstance()))
                .addShared(log.setName("@theirs").setMembers(0, "bob"))
                .build();
        Tokens tokens = Tokens.load(directory.resolve("tokens")).withOperator(secret(OPERATOR));
        rpc = new RpcHarness(
                        directory,
                        RpcHarness.defaults().withAccess(RpcHarness.requiring(tokens)),
                        new FakeNode().withModules(List.of(LogModule.SCHEMA.spec(settings))))
                .withLedger();
    }

    @Test
    void theCheckSendsNoTransaction() throws InterruptedException {
        int before = rpc.node.submitted().size();
        check(OPERATOR, "@shop").run();

        assertThat(rpc.node.submitted()).hasSize(before);
    }

    @Test
    void anUnsuitableLogIsRefusedWithTheCommandThatSharesIt() {
        assertThatThrownBy(check(OPERATOR, "@none")::run)
                .hasMessageContainingAll("no such shared log", "quorate log share @none --attested");
        assertThatThrownBy(check(OPERATOR, "@plain")::run)
                .hasMessageContainingAll("not attested", "quorate log share @plain --attested");
    }

    @Test
    void noProposalIsAdvisedOnceAnExecutedOneMakesTheLogSuitable() throws Exception {
        String log = "[{'name':'log','version':2,'settings':{'shared':[{'name':'@plain','members':['a']}]}}]";
        try (InProcessCluster cluster = InProcessCluster.in(directory.resolve("cluster"))
                .validators("a")
                .genesis(json -> json.put(
                                "time",
                                Instant.now().truncatedTo(ChronoUnit.SECONDS).toString())
                        .set("modules", RpcHarness.parse(log.replace('\'', '"'))))
                .start()) {
            cluster.awaitBlocks(1);
            RpcClient node = RpcClient.at(cluster.node("a").rpcUrl().toString());

            share(cluster, "@plain --retention 1d");
            assertThatThrownBy(new AdapterAccessCheck(node, "@plain")::run).hasMessageContaining("propose that");

            share(cluster, "@plain --attested");
            share(cluster, "@new --attested --members a");
            for (String name : List.of("@plain", "@new")) {
                assertThatThrownBy(new AdapterAccessCheck(node, name)::run)
                        .hasMessageContaining("an executed proposal changes " + name + " from epoch 2, at 20")
                        .hasMessageNotContaining("log share");
            }
        }
    }

    private static void share(InProcessCluster cluster, String what) {
        String line = "log share " + what + " --yes --owner-key " + cluster.ownerKeyFile("a") + " --rpc "
                + cluster.node("a").rpcUrl();
        CommandResult result = CommandResult.of(line.split(" "));
        assertThat(result.status()).as(result.err()).isZero();
    }

    @Test
    void aTokenWithoutBothScopesIsRefused() {
        create("attester", "['attest:@shop']");
        create("writer", "['write:shop']");

        assertThatThrownBy(check("attester", "@shop")::run).hasMessageContaining("does not permit log.append");
        assertThatThrownBy(check("writer", "@shop")::run).hasMessageContaining("does not permit log.attest");
        assertThatThrownBy(check("unknown", "@shop")::run).hasMessageContaining("pass a token");
    }

    @Test
    void aTokenMustAttestThisVeryLog() {
        create("other", "['write:shop','attest:@shop2']");
        create("both", "['write:shop','attest:@shop2','attest:@shop']");

        assertThatThrownBy(check("other", "@shop")::run)
                .hasMessageContainingAll("does not permit log.attest", "--scope attest:@shop ");
        assertThatCode(check("both", "@shop")::run).doesNotThrowAnyException();
    }

    @Test
    void aTokenMustAppendToThisVeryLog() {
        create("other", "['append:@shop2','attest:@shop']");
        create("exact", "['append:@shop','attest:@shop']");

        assertThatThrownBy(check("other", "@shop")::run).hasMessageContaining("does not permit log.append for @shop");
        assertThatCode(check("exact", "@shop")::run).doesNotThrowAnyException();
    }

    @Test
    void aMemberThatIsNotListedYetPassesSoThatItsCopyCanCatchUpFirst() {
        assertThatCode(check(OPERATOR, "@theirs")::run).doesNotThrowAnyException();
        assertThat(call(OPERATOR, "log.attest", "['@theirs',1,'" + "00".repeat(32) + "']")
                        .at("/error/message")
                        .asString())
                .endsWith("quorate log share @theirs --members bob,alice");
    }

    @Test
    void aNodeThatIsDownPasses() {
        assertThatCode(new AdapterAccessCheck(RpcClient.at("http://127.0.0.1:1"), "@shop")::run)
                .doesNotThrowAnyException();
    }

    private AdapterAccessCheck check(String token, String log) {
        Credentials credentials =
                Credentials.of(Optional.empty(), Optional.empty(), Map.of(Credentials.VARIABLE, secret(token)));
        return new AdapterAccessCheck(
                RpcClient.at("http://127.0.0.1:" + rpc.server.address().getPort(), credentials), log);
    }
}
