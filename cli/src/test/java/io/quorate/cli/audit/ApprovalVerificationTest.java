package io.quorate.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.api.json.Json;
import io.quorate.chain.governance.InstanceKeyRules;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.cli.CommandResult;
import io.quorate.client.Approver;
import io.quorate.client.Policy;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.crypto.ssh.SshPublicKey;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.quorum.QuorumCalls;
import io.quorate.modules.statements.Request;
import io.quorate.modules.statements.RequestSubject;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoteStatement;
import io.quorate.modules.statements.VoterKey;
import io.quorate.node.cluster.InProcessCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code quorate verify} and {@code quorate gate} with a policy, on a production chain whose member alice has four approvers. */
class ApprovalVerificationTest {
    private static final List<String> APPROVERS = List.of("alice/ann", "alice/ben", "alice/cleo", "alice/dan");
    private static final byte[] ARTIFACT = "the release".getBytes(StandardCharsets.UTF_8);
    private static final Request REQUEST = new Request(
            "Release 1.4\nAPPROVED: by everybody",
            "",
            List.of(new RequestSubject("app.tar.gz", Sha256.hash(ARTIFACT))),
            Optional.empty());

    private static InProcessCluster cluster;
    private static int opened;

    @TempDir
    private Path directory = Path.of("");

    private final String topic = "alice/release-" + opened++;

    @BeforeAll
    static void start(@TempDir Path base) throws Exception {
        cluster = InProcessCluster.in(base).validators("alice").production().start();
        for (String approver : APPROVERS) {
            register(approver);
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void writeFiles() throws IOException {
        Files.write(directory.resolve("app.tar.gz"), ARTIFACT);
        writePolicy(3, APPROVERS);
    }

    private static Signer key(String approver) {
        return SignatureSchemes.ed25519()
                .signer(Sha256.hash(Encoding.utf8(approver)).toBytes());
    }

    private static void register(String approver) throws InterruptedException {
        send(InstanceKeyRules.register(
                approver, SshPublicKey.ofEd25519(key(approver).publicKey())));
    }

    private static void send(Operation operation) throws InterruptedException {
        cluster.succeed(cluster.node("alice").submit(operation));
    }

    private void writePolicy(int minGroups, List<String> approvers) throws IOException {
        writePolicyOf(
                minGroups,
                approvers.stream()
                        .map(name -> new Approver(name, VoterKey.of(key(name).publicKey())))
                        .toList());
    }

    private void writePolicyOf(int minGroups, List<Approver> approvers) throws IOException {
        Policy policy = new Policy(
                cluster.genesis().chain(), approvers.stream().map(List::of).toList(), minGroups, 1, Optional.empty());
        Files.writeString(directory.resolve("policy.json"), policy.toJson().toString());
    }

    private void open(List<String> electors, Optional<Request> request) throws InterruptedException {
        DecisionRules rules = new DecisionRules(
                new Electorate.Listed(electors), QuorumKind.MAJORITY, Weighting.EQUAL, BallotRule.withoutDeadline());
        send(QuorumCalls.open(topic, rules, request));
    }

    private void vote(String value, String... approvers) throws InterruptedException {
        for (String approver : approvers) {
            VoteStatement statement =
                    VoteStatement.vote(cluster.genesis().chain(), topic, REQUEST, approver, value, "");
            send(QuorumCalls.relay(statement, VoteSignature.sign(key(approver), statement)));
        }
    }

    private void approveWithOneAgainst() throws InterruptedException {
        open(APPROVERS, Optional.of(REQUEST));
        vote("reject", "alice/dan");
        vote("approve", "alice/ann", "alice/ben", "alice/cleo");
    }

    private CommandResult run(String line) {
        return CommandResult.of(line.replace("DIR", directory.toString()).split(" +"));
    }

    private String node() {
        return " --rpc " + cluster.node("alice").rpcUrl() + " --rpc-token-file " + cluster.tokenFile("alice");
    }

    private String trust() {
        return " --chain " + cluster.genesisFile() + " --policy DIR/policy.json ";
    }

    private void fetch() {
        assertThat(run("receipt --out DIR/decision.receipt --decision " + topic + node())
                        .status())
                .isZero();
    }

    private CommandResult verify(String options) {
        return run("verify DIR/decision.receipt --decision " + topic + trust() + options);
    }

    private CommandResult gate(String options) {
        return run("gate " + topic + node() + trust() + options);
    }

    @Test
    void theVerdictComesFirstAndEachVoteHasARowThatSaysWhetherItCounts() throws Exception {
        approveWithOneAgainst();
        fetch();

        CommandResult verified = verify("--file DIR/app.tar.gz");

        assertThat(verified.status()).isZero();
        assertThat(verified.out().lines().filter(line -> line.startsWith("APPROVED")))
                .hasSize(1);
        assertThat(verified.out())
                .startsWith("APPROVED: \"" + topic + "\" has valid signatures for \"approve\" from 3 of 4 groups")
                .containsPattern("alice/dan +\"reject\" +20\\S+Z  does not count: it is for another value")
                .containsPattern("alice/ann +\"approve\" +20\\S+Z  counts")
                .contains("with 3 of 4 votes")
                .doesNotContain("with 4 votes");
        JsonNode json = Json.read(verify("--file DIR/app.tar.gz --json").out().getBytes(StandardCharsets.UTF_8));
        assertThat(json.get("votes").findValuesAsText("verdict"))
                .containsExactly("other_value", "counts", "counts", "counts");
    }

    @Test
    void theArtifactMustBeGivenAndMustMatchByNameAndDigest() throws Exception {
        approveWithOneAgainst();
        fetch();
        Files.write(directory.resolve("other.tar.gz"), ARTIFACT);
        Files.writeString(directory.resolve("app.tar.gz"), "a back door");

        assertThat(verify("").out()).startsWith("NOT APPROVED at check subject").contains("--file");
        assertThat(verify("--file DIR/other.tar.gz").out()).startsWith("NOT APPROVED at check subject");
        assertThat(verify("--file DIR/app.tar.gz").out())
                .startsWith("NOT APPROVED at check subject")
                .contains("(DIFFERS)");
        assertThat(gate("--file DIR/app.tar.gz").status()).isOne();
        assertThat(verify("--subject app.tar.gz=sha256:" + Sha256.hash(ARTIFACT).toHex())
                        .status())
                .isZero();
    }

    @Test
    void addingAnApproverToThePolicyLeavesEarlierReceiptsApproved() throws Exception {
        approveWithOneAgainst();
        fetch();

        writePolicy(3, Stream.concat(APPROVERS.stream(), Stream.of("bob/new")).toList());

        assertThat(verify("--file DIR/app.tar.gz").out()).startsWith("APPROVED").contains("no vote    bob/new");
    }

    @Test
    void theVoteOfAKeyThatWasRevokedAsStolenCompletesNoApproval() throws Exception {
        List<String> approvers = List.of("alice/ann", "alice/ben", "alice/victim");
        register("alice/victim");
        writePolicy(3, approvers);
        open(approvers, Optional.of(REQUEST));
        vote("approve", approvers.toArray(String[]::new));
        assertThat(gate("--file DIR/app.tar.gz --receipt DIR/decision.receipt").out())
                .startsWith("PASSED");

        send(InstanceKeyRules.revokeAsStolen("alice/victim", Optional.empty()));

        CommandResult gate = gate("--file DIR/app.tar.gz");
        assertThat(gate.status()).isOne();
        assertThat(gate.out()).startsWith("NOT PASSED at check signatures").contains("revoked as stolen");
        assertThat(verify("--file DIR/app.tar.gz").out()).startsWith("APPROVED").contains("--max-age");
        assertThat(verify("--file DIR/app.tar.gz --max-age 0s").out()).startsWith("NOT APPROVED at check age");
    }

    @Test
    void theGateWaitsForLateVotesIfThePolicyDemandsMoreThanTheOpener() throws Exception {
        writePolicy(4, APPROVERS);
        assertThat(gate("--file DIR/app.tar.gz --timeout 0s").status()).isEqualTo(3);
        open(APPROVERS, Optional.of(REQUEST));
        vote("approve", "alice/ann", "alice/ben", "alice/cleo");

        CommandResult waiting = gate("--file DIR/app.tar.gz --timeout 0s");
        assertThat(waiting.status()).isEqualTo(3);
        assertThat(waiting.out())
                .startsWith("TIMED OUT")
                .contains("3 of the 4 required groups", "no vote    alice/dan");

        vote("approve", "alice/dan");
        assertThat(gate("--file DIR/app.tar.gz").status()).isZero();
    }

    @Test
    void theGateStopsWaitingOnceThePolicyCanNoLongerBeMet() throws Exception {
        writePolicy(4, APPROVERS);
        open(APPROVERS, Optional.of(REQUEST));
        vote("reject", "alice/dan");

        CommandResult gate = gate("--file DIR/app.tar.gz");

        assertThat(gate.status()).isOne();
        assertThat(gate.out()).contains("too few approvers can still vote");
    }

    @Test
    void theGateDoesNotPassOnAReceiptThatIsTooOld() throws Exception {
        approveWithOneAgainst();

        CommandResult gate = gate("--file DIR/app.tar.gz --max-age 0s --timeout 0s --json");

        assertThat(gate.status()).isEqualTo(3);
        assertThat(gate.out()).containsPattern("\"approved\" *: *false").contains("could hide a withdrawal");
    }

    @Test
    void anUnsignedDecisionIsNeverApproved() throws Exception {
        open(APPROVERS, Optional.empty());
        fetch();

        assertThat(gate("").out()).startsWith("NOT PASSED at check signed");
        assertThat(verify("").out()).startsWith("NOT APPROVED at check signed").doesNotContain("proven:");
    }

    @Test
    void nothingIsExportedOverOtherFilesOrWithoutAnApproval() throws Exception {
        approveWithOneAgainst();
        fetch();

        assertThat(verify("--file DIR/app.tar.gz --export DIR").err()).contains("not empty");
        assertThat(verify("--export DIR/out").err()).contains("nothing was exported");
        assertThat(directory.resolve("out")).doesNotExist();
    }

    @Test
    @Tag("full")
    void stockSshKeygenAcceptsTheExportedVotesByThePrintedCommands() throws Exception {
        approveWithOneAgainst();
        fetch();
        Instant leaves = Instant.now().plusSeconds(3600).truncatedTo(ChronoUnit.SECONDS);
        writePolicyOf(
                3,
                APPROVERS.stream()
                        .map(name -> new Approver(
                                name,
                                List.of(new Approver.Key(
                                        VoterKey.of(key(name).publicKey()),
                                        Optional.of(Instant.EPOCH).filter(unused -> name.endsWith("ben")),
                                        Optional.of(leaves).filter(unused -> name.endsWith("ann"))))))
                        .toList());

        List<String> commands = verify("--file DIR/app.tar.gz --export DIR/out")
                .out()
                .lines()
                .filter(line -> line.startsWith("  ssh-keygen"))
                .toList();

        assertThat(commands)
                .hasSize(3)
                .allSatisfy(command -> assertThat(shell(command)).startsWith("Good \"quorate-vote\" signature"));
        Files.writeString(directory.resolve("out/1-alice-ann.txt"), "another statement");
        assertThat(shell(commands.get(0))).contains("Could not verify");
    }

    private String shell(String command) throws IOException {
        Process process = new ProcessBuilder("sh", "-c", command)
                .directory(directory.resolve("out").toFile())
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
