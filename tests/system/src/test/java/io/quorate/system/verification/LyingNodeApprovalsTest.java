package io.quorate.system.verification;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ChainAnswers.EncodedReceipt;
import io.quorate.cli.CommandResult;
import io.quorate.client.ForgedState;
import io.quorate.modules.approvals.ApprovalTables;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Signed;
import io.quorate.modules.proto.ApprovalsProto.StoredVersion;
import io.quorate.modules.proto.ApprovalsProto.StoredVote;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Receipt;
import io.quorate.system.support.Cli;
import io.quorate.system.support.Rpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * As {@link LyingNodeTest}, for approvals. In each test, a new policy needs the approvals of both Ann and Mallory, and
 * Mallory controls the node and all consensus keys.
 */
class LyingNodeApprovalsTest {
    private static final String RELAY = "approvals.relay";
    private static final String MALLORY =
            " --person alice/mallory=DIR/keystore/mallory.json --group mallory=alice/mallory";
    private static final String BOTH = MALLORY + " --person alice/ann=DIR/keystore/ann.json --group ann=alice/ann";

    @TempDir
    private static Path directory = Path.of("");

    @AutoClose
    private static InProcessCluster cluster;

    private static int policyCount;

    @AutoClose
    private LyingNode node;

    private Policy policy;

    private record Policy(String name, String pin) {}

    @BeforeAll
    static void start() throws Exception {
        cluster = InProcessCluster.in(directory.resolve("cluster"))
                .developmentChain("dev")
                .start();
        for (String name : List.of("ann", "mallory", "pipeline")) {
            Cli.succeed(directory, "key generate --purpose instance --no-passphrase --base-path DIR --name " + name);
        }
        Files.writeString(directory.resolve("app"), "a release");
    }

    @BeforeEach
    void publishThePolicy() throws IOException {
        node = new LyingNode(new Rpc(cluster.node("alice")));
        policy = publish(BOTH);
    }

    @Test
    void theReceiptOfAnotherRequestIsNoApproval() throws Exception {
        request(policy, "release");
        request(policy, "other", "mallory", "ann");

        assertNoApproval(approvedReceipt(policy, "other"), "the receipt lacks the entry");
    }

    @Test
    void theReceiptOfAnotherPolicyOfTheSamePeopleIsNoApproval() throws Exception {
        request(policy, "release");
        Policy other = publish(BOTH);
        request(other, "release", "mallory", "ann");

        assertNoApproval(approvedReceipt(other, "release"), "the receipt lacks the entry");
    }

    @Test
    void anIntrudersOwnPolicyIsNoApproval() throws Exception {
        request(policy, "release", "mallory");
        Policy own = publish(MALLORY);
        request(own, "release", "mallory");
        Receipt genuine = approvedReceipt(own, "release");

        assertNoApproval(genuine, "the receipt lacks the entry");

        // The validators certify that the pin is the hash of the intruder's version.
        StoredVersion intruders = forger(genuine).get(ApprovalTables.VERSIONS, own.pin());
        assertNoApproval(
                forger(receipt(policy, "release"))
                        .edit(ApprovalTables.VERSIONS, policy.pin(), version -> intruders)
                        .receipt(),
                "has another hash");
    }

    @Test
    void nothingIsSignedOnAnOldReceipt() throws Exception {
        request(policy, "release");
        ForgedState forger = forger(receipt(policy, "release"));
        forger.setTime(new BlockTime(System.currentTimeMillis() - 3_600_000));

        assertNothingIsSigned(forger.receipt(), "too old to act on");
    }

    @Test
    void nothingIsSignedOnForgedVotes() throws Exception {
        request(policy, "release");
        succeed("reject release --yes" + as("mallory", policy));
        Receipt genuine = receipt(policy, "release");
        String vote = policy.name() + "/request/release/1/0";

        for (UnaryOperator<StoredVote> forgery : List.<UnaryOperator<StoredVote>>of(
                stored -> stored.toBuilder()
                        .setVote(stored.getVote().toBuilder().setChoice(Choice.APPROVE))
                        .build(),
                stored -> stored.toBuilder()
                        .setVote(stored.getVote().toBuilder().setComment("looks good"))
                        .build())) {
            assertNothingIsSigned(
                    forger(genuine).edit(ApprovalTables.VOTES, vote, forgery).receipt(), "a signature is not valid");
        }
    }

    /**
     * Ann does approve the amendment, so that the chain builds the entries. The forged receipts lack her signature, and
     * so have only what could be made without her.
     */
    @Test
    void aVersionThatOnlyTheValidatorsHaveInstalledIsRefused() throws Exception {
        String next = Rpc.JSON
                .readTree(succeed("policy amend --name weaker --accept-lock-risk --min-groups 1 --yes --json"
                        + as("mallory", policy)))
                .at("/next/pin")
                .asString();
        for (String person : List.of("mallory", "ann")) {
            succeed("approve --amendment weaker --yes --next-pin " + next + as(person, policy));
        }
        request(policy, "release", "mallory");
        Receipt genuine = approvedReceipt(policy, "release");
        String amendment = policy.name() + "/amendment/weaker/1";

        serve(forger(genuine).receipt());
        assertThat(gate(policy, "release").status())
                .as("the forger's certificate and proofs are valid")
                .isZero();

        Receipt withoutAnn = forger(genuine)
                .edit(
                        ApprovalTables.ATTEMPTS,
                        amendment,
                        state -> state.toBuilder().setVotes(1).build())
                .receipt();
        assertNoApproval(withoutAnn, "too few people have approved one of the versions");
        assertNothingIsSigned(withoutAnn, "too few people have approved one of the versions");

        Signed mallorys =
                forger(genuine).get(ApprovalTables.VOTES, amendment + "/0").getSigned();
        Signed pipelines = forger(genuine)
                .get(ApprovalTables.OPENINGS, policy.name() + "/request/release/1")
                .getSigned();
        for (Map.Entry<Signed, String> forgery : List.of(
                Map.entry(mallorys, "a key has two entries among the votes"),
                Map.entry(pipelines, "a key that the policy does not list for its signer"))) {
            Receipt impersonated = forger(genuine)
                    .edit(
                            ApprovalTables.VOTES,
                            amendment + "/1",
                            vote -> vote.toBuilder().setSigned(forgery.getKey()).build())
                    .receipt();
            assertNoApproval(impersonated, forgery.getValue());
            assertNothingIsSigned(impersonated, forgery.getValue());
        }
    }

    @Test
    void aNodeThatReportsSuccessWithoutRelayingIsNotBelieved() {
        request(policy, "release", "mallory", "ann");
        JsonNode success = node.honestAnswer(RELAY);
        request(policy, "waiting", "mallory");
        node.drop(RELAY, success);

        for (String line : List.of(
                "request new --file DIR/app" + as("pipeline", policy),
                "approve waiting --file DIR/app --yes" + as("ann", policy),
                "withdraw release --yes" + as("ann", policy))) {
            CommandResult result = run(line + " --rpc-timeout 5s");

            assertThat(result.status()).as(result.toString()).isOne();
            assertThat(result.out()).isEmpty();
            assertThat(result.err()).contains("the outcome is unknown", "the node reported success");
        }
    }

    /** Checks that this receipt passes neither {@code gate} nor {@code verify} for the request "release". */
    private void assertNoApproval(Receipt receipt, String reason) throws IOException {
        serve(receipt);
        CommandResult gate = gate(policy, "release");
        node.stopLying();
        assertThat(gate.status()).as(gate.toString()).isEqualTo(4);
        assertThat(gate.out()).isEmpty();
        assertThat(gate.err()).contains(reason);

        Files.write(directory.resolve("forged.receipt"), StoredForms.encode(receipt));
        CommandResult verify = Cli.run(
                directory,
                "verify DIR/forged.receipt --request release --file DIR/app --chain dev --policy " + policy.pin());
        assertThat(verify.status()).as(verify.toString()).isOne();
        assertThat(verify.out()).startsWith("NOT APPROVED (invalid)").contains(reason);
    }

    /** Checks that Ann gives the node no approval of the request "release" if it answers with this receipt. */
    private void assertNothingIsSigned(Receipt receipt, String reason) {
        serve(receipt);
        int relayed = node.calls(RELAY);
        CommandResult approve = run("approve release --file DIR/app --yes" + as("ann", policy));
        node.stopLying();

        assertThat(approve.status()).as(approve.toString()).isOne();
        assertThat(approve.out()).isEmpty();
        assertThat(approve.err()).hasLineCount(1).contains(reason);
        assertThat(node.calls(RELAY)).isPositive().isEqualTo(relayed);
    }

    private Policy publish(String people) throws IOException {
        String name = "alice/policy-" + policyCount++;
        String published =
                succeed("policy create --yes --json --requester alice/pipeline=DIR/keystore/pipeline.json --name "
                        + name + people + " --accept-lock-risk");
        return new Policy(name, Rpc.JSON.readTree(published).required("pin").asString());
    }

    private void request(Policy under, String name, String... approvers) {
        succeed("request " + name + " --file DIR/app" + as("pipeline", under));
        for (String approver : approvers) {
            succeed("approve " + name + " --file DIR/app --yes" + as(approver, under));
        }
    }

    private static String as(String signer, Policy under) {
        return " --key-file DIR/keystore/" + signer + ".json --chain dev --policy " + under.pin();
    }

    private CommandResult gate(Policy under, String name) {
        return run("gate " + name + " --file DIR/app --timeout 0s --chain dev --policy " + under.pin());
    }

    private Receipt approvedReceipt(Policy under, String name) throws IOException {
        assertThat(gate(under, name).status()).isZero();
        return receipt(under, name);
    }

    private Receipt receipt(Policy under, String name) throws IOException {
        succeed("receipt --out DIR/genuine.receipt --request " + name + " --policy " + under.pin());
        return StoredForms.receipt(Files.readAllBytes(directory.resolve("genuine.receipt")));
    }

    private static ForgedState forger(Receipt genuine) {
        return new ForgedState(cluster.genesis(), genuine);
    }

    private void serve(Receipt receipt) {
        node.change("chain.receipt", result -> Json.of(EncodedReceipt.of(receipt)));
    }

    private CommandResult run(String line) {
        return Cli.run(directory, line + " --rpc " + node.url());
    }

    private String succeed(String line) {
        return Cli.output(line, run(line));
    }
}
