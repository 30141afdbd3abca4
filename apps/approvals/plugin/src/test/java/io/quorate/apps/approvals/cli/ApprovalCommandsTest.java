package io.quorate.apps.approvals.cli;

import static io.quorate.apps.approvals.cli.Organisations.FILE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.json.Json;
import io.quorate.chain.module.Encoding;
import io.quorate.cli.CommandResult;
import io.quorate.crypto.hash.Sha256;
import io.quorate.node.cluster.InProcessCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** approvals.md: requesting, voting and verifying under one version, with Quorate's own keys and without ssh-keygen. */
@Tag("full")
class ApprovalCommandsTest {
    private static final String DIGEST =
            Sha256.hash(Encoding.utf8("the release")).toHex();

    private static InProcessCluster cluster;
    private Organisations all;

    @BeforeAll
    static void start(@TempDir Path base) throws Exception {
        cluster = Organisations.cluster(base).start();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void publish(@TempDir Path directory) throws IOException {
        all = new Organisations(cluster, directory, "");
    }

    private void assertNoVotes(String name) {
        assertThat(all.ci.output("approval show " + name)).doesNotContain("\nvote ");
    }

    private static String through(UnreliableProxy proxy) {
        return " --rpc " + proxy.url() + " --rpc-token-file " + cluster.tokenFile("alice");
    }

    @Test
    void anApproverLearnsWhatWaitsSeesWhatItIsAboutAndVotesByProfileAlone() {
        all.ci.output("request v1 --description Release~1 --link https://example.org/1" + FILE);

        assertThat(all.ben.output("approval list --waiting"))
                .startsWith("\"v1\"")
                .contains("missing alice/ann, bob/ben, charlie/cleo", "\"Release 1\"");
        CommandResult vote = all.ben.succeed("approve v1 --comment rebuilt" + FILE);

        assertThat(vote.err())
                .contains(
                        "sha256:" + DIGEST + " \"app.tar.gz\" (matches yours)",
                        "https://example.org/1",
                        "As bob/ben, you approve \"v1\", with the comment \"rebuilt\".");
        assertThat(vote.out()).contains("WAITING", "missing: alice/ann, charlie/cleo");
        assertThat(all.ben.output("approval list --waiting")).isEmpty();
        assertThat(all.ben.output("approval list --status waiting")).startsWith("\"v1\"");
    }

    @Test
    void nothingIsSignedWithoutAYesOrForAnotherFile() {
        all.request("v1");

        assertThat(all.ann.run("approve v1" + FILE, "n\n").err()).contains("not confirmed");
        assertThat(all.ann.run("approve v1", "").err()).contains("(NOT COMPARED)", "there was no answer");
        assertThat(all.ann.error("approve v1 --file DIR/other/app.tar.gz"))
                .contains("but the request is for sha256:" + DIGEST);
        assertThat(all.ann.error("approve v1 --subject app.zip=sha256:" + DIGEST))
                .contains("has the digest of \"app.tar.gz\"")
                .doesNotContain("rename");
        assertThat(all.ci.error("approve v1" + FILE)).contains("does not list your key");

        assertNoVotes("v1");
    }

    @Test
    void yesDemandsThatEverySubjectWasCompared() {
        all.ci.output("request padded --subject installer.sh=sha256:" + DIGEST + FILE);

        assertThat(all.ann.error("approve padded --yes")).contains("\"app.tar.gz\" was not compared");
        assertThat(all.ann.error("approve padded --yes" + FILE)).contains("\"installer.sh\" was not compared");

        assertNoVotes("padded");
    }

    @Test
    void noNameCanPassForAnotherAndInvisibleCharactersInTextsAreMarked() {
        assertThat(all.ci.error("request v1 --subject app.tar.gz\u200d=sha256:" + DIGEST + FILE))
                .contains("printable ASCII: remove U+200D");
        assertThat(all.ci.error("request v1\u200d" + FILE)).contains("printable ASCII: remove U+200D");

        assertThat(all.ci.output("request v1 --description a\u200db\nstatus~APPROVED" + FILE))
                .contains("about      \"a\\u200db\"\n           \"status APPROVED\"");
    }

    @Test
    void thirtyFilesWithEqualNamesInDifferentDirectoriesAndNotesWithCrLfCanBeRequested() throws IOException {
        Path relative = Path.of("target", "subjects-" + UUID.randomUUID());
        for (int number = 0; number < 30; number++) {
            Files.writeString(
                    Files.createDirectories(relative.resolve("os-" + number)).resolve("app"), "build " + number);
        }
        String path = " --path " + relative;
        assertThat(all.ci.error("request v1 --file " + relative + "/os-0/app --file " + relative + "/os-1/app"))
                .contains("--path");

        String shown = all.ci.output("request v1 --description Notes\r\n\tfixed\r\n" + path);
        all.ann.output("approve v1 --yes --comment looks\r\ngood" + path);
        all.ben.output("approve v1 --yes" + path);

        assertThat(shown)
                .contains("about      \"Notes\"\n           \"    fixed\"")
                .containsOnlyOnce("os-7/app");
        assertThat(all.verify("v1", " --path ./" + relative + "/os-7/app").out())
                .startsWith("APPROVED")
                .contains("1 of its 30 subjects were compared", "comment \"looks good\"", "os-7/app\" (matches yours)");
        assertThat(all.ci.error("request v2 --path ../cli")).contains("without '..'");
    }

    @Test
    void aJobCanRunAgainButANameStandsForOneArtifact() {
        all.request("v1");
        String other = "request v1 --file DIR/other/app.tar.gz";

        assertThat(all.ci.output("request v1" + FILE)).contains("was already requested; nothing was changed");
        assertThat(all.ci.error("request v1 --valid-until 1d" + FILE)).contains("valid for longer");
        assertThat(all.ci.error(other)).contains("with other content is waiting");

        all.approve("v1", all.ann, all.ben);
        all.ann.output("reject v1");
        all.ben.output("reject v1");
        assertThat(all.ci.error(other)).contains("a name stands for one artifact");
        assertThat(all.ci.output("request v1" + FILE)).startsWith("requested \"v1\" (attempt 2)");
    }

    @Test
    void twoPipelinesThatRequestAtOnceBothSucceed() {
        List<CompletableFuture<CommandResult>> jobs = Stream.of("1d", "2d", "3d")
                .map(until -> CompletableFuture.supplyAsync(
                        () -> all.ci.run("request v1 --until " + until + FILE, ""), task -> new Thread(task).start()))
                .toList();

        assertThat(jobs.stream().map(CompletableFuture::join))
                .allSatisfy(job -> assertThat(job.out()).as(job.err()).contains("\"v1\", attempt 1"));
    }

    @Test
    void aCancelledRequestEndsTheGateAndCanBeMadeAgainWithAnotherFile() {
        all.ci.output("request v1 --file DIR/other/app.tar.gz");
        assertThat(all.ben.error("approval cancel v1")).contains("does not let the key");
        assertThat(all.ben.error("approval cancel v1 --as-operator")).contains("only an operator key of member alice");

        assertThat(all.ci.output("approval cancel v1")).contains("CANCELLED");
        all.request("v1");
        assertThat(all.ann.output("approval cancel v1 --as-operator")).contains("CANCELLED");

        assertThat(all.ci.run("gate v1" + FILE, "").out())
                .contains("CANCELLED: it was cancelled by an operator of member alice");
    }

    @Test
    void theGateSaysWhoIsMissingAndPassesOnceTheyHaveApproved() throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        CompletableFuture<Integer> gate = CompletableFuture.supplyAsync(
                () -> all.ci.run("gate v1 --timeout 2m --receipt DIR/gate.receipt" + FILE, "", out, err),
                task -> new Thread(task).start());
        cluster.await(
                "the gate waits", () -> err.toString(StandardCharsets.UTF_8).contains("has not been requested yet"));

        all.request("v1", all.ann);
        cluster.await(
                "the gate names the missing",
                () -> err.toString(StandardCharsets.UTF_8).contains("missing: bob/ben, charlie/cleo"));
        all.approve("v1", all.ben);

        assertThat(gate.join()).isZero();
        assertThat(all.ben.output("verify DIR/gate.receipt --request v1" + FILE))
                .startsWith("APPROVED");
    }

    @Test
    void theGateEndsAtOnceIfWaitingCannotHelp() {
        all.request("v1");
        CommandResult otherFile = all.ci.run("gate v1 --file DIR/other/app.tar.gz", "");
        CommandResult wrongPin = all.ci.run("gate v1 --policy " + DIGEST + FILE, "");
        all.ann.output("reject v1 --comment no~changelog");
        all.ben.output("reject v1");
        CommandResult rejected = all.ci.run("gate v1" + FILE, "");

        assertThat(List.of(otherFile.status(), wrongPin.status(), rejected.status()))
                .containsExactly(1, 4, 1);
        assertThat(otherFile.out())
                .startsWith("NOT APPROVED (other_subjects)")
                .contains("(DIFFERS from yours)")
                .containsOnlyOnce("APPROVED");
        assertThat(wrongPin.err()).contains("check the pin and the chain");
        assertThat(rejected.out()).contains("REJECTED: it was rejected by alice/ann, bob/ben", "\"no changelog\"");
        all.request("v1");
        assertThat(all.cleo.succeed("approve v1" + FILE).err())
                .containsPattern("earlier +attempt 1 is REJECTED\n +alice/ann +reject .*no changelog");
    }

    @Test
    void aVerifierMustNameTheRequestAndAnArtifactAndCanLimitTheAge() {
        all.request("v1", all.ann, all.ben);
        all.request("v2");

        assertThat(all.verify("v1", "").out())
                .startsWith("NOT APPROVED (other_subjects)")
                .contains("--file");
        assertThat(all.verify("v1", FILE + " --max-age 0s").out()).startsWith("NOT APPROVED (age)");
        assertThat(all.gate("v1", " --max-age 0s").status()).isEqualTo(3);
        assertThat(all.ci.run("verify DIR/receipt --request v2" + FILE, "").out())
                .startsWith("NOT APPROVED (invalid)");
        assertThat(List.of(all.ci.run("verify DIR/receipt", ""), all.ci.run("verify DIR/receipt --json", "")))
                .allSatisfy(unnamed -> {
                    assertThat(unnamed.status()).isEqualTo(2);
                    assertThat(unnamed.out()).isEmpty();
                    assertThat(unnamed.err()).contains("this is a receipt of approvals");
                });
        assertThat(all.ci.run("verify DIR/receipt --policy " + all.pin, "").status())
                .isEqualTo(2);
        assertThat(all.ci
                        .run("verify DIR/receipt --request v1 --export DIR" + FILE, "")
                        .err())
                .contains("is not empty");
        JsonNode json =
                Json.read(Encoding.utf8(all.verify("v2", FILE + " --json").out()));
        assertThat(json.path("approved").asBoolean(true)).isFalse();
        assertThat(json.path("status").asString()).isEqualTo("WAITING");
        assertThat(json.path("missing")).hasSize(3);
    }

    @Test
    void aVoteWithoutAnAnswerIsLookedUp() throws IOException {
        all.request("v1");
        try (UnreliableProxy proxy = new UnreliableProxy(cluster.node("alice").rpcUrl())) {
            proxy.loseAnswers(call -> call.contains("approvals.relay"));
            assertThat(all.ann.output("approve v1" + FILE + through(proxy))).startsWith("your approval is recorded");

            proxy.loseCalls(call -> call.contains("approvals.relay"));
            CommandResult unknown = all.ben.run("approve v1 --yes --rpc-timeout 4s" + FILE + through(proxy), "");
            assertThat(unknown.status()).isEqualTo(1);
            assertThat(unknown.err()).contains("the outcome is unknown");
        }
    }

    @Test
    void followPrintsEachNewRequestOnceAndSurvivesAnOutage() throws Exception {
        all.request("v1");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        try (UnreliableProxy proxy = new UnreliableProxy(cluster.node("alice").rpcUrl())) {
            Thread follower =
                    new Thread(() -> all.ann.run("approval list --waiting --follow" + through(proxy), "", out, err));
            follower.start();
            try {
                cluster.await("the first is listed", () -> out.size() > 0);
                proxy.loseCalls(call -> true);
                cluster.await(
                        "the outage is noticed",
                        () -> err.toString(StandardCharsets.UTF_8).contains("retrying"));
                all.request("v2");
                proxy.loseCalls(call -> false);
                cluster.await(
                        "the outage is over",
                        () -> err.toString(StandardCharsets.UTF_8).contains("following again"));
            } finally {
                follower.interrupt();
                follower.join();
            }
        }
        assertThat(out.toString(StandardCharsets.UTF_8).lines())
                .map(line -> line.split("\"")[1])
                .containsExactly("v1", "v2");
    }

    @Test
    void aPostQuantumKeyRequestsVotesAndWithdraws(@TempDir Path own) throws Exception {
        try (InProcessCluster chain = InProcessCluster.in(own.resolve("cluster"))
                .developmentChain("local4-pq")
                .start()) {
            Organisations quantum = new Organisations(chain, own, "");

            quantum.request("v1", quantum.ann, quantum.ben);

            assertThat(quantum.verify("v1", FILE + " --export DIR/audit").out())
                    .startsWith("APPROVED")
                    .contains("post-quantum signature");
            assertThat(quantum.ben.output("withdraw v1")).contains("WAITING");
        }
    }

    @Test
    void yesDemandsTheDescriptionOfARequestWithoutSubjects() {
        all.ci.output("request failover --description drop~the~database");

        assertThat(all.ann.error("approve failover --yes")).contains("give it with --description");
        assertThat(all.ann.error("approve failover --yes --description switch~to~east"))
                .contains("\"drop the database\"");
        assertThat(all.ann.output("approve failover --yes --description drop~the~database"))
                .contains("1 of 3 groups");
    }

    @Test
    void furtherAttemptsDoNotPushARejectionOffTheScreen() {
        all.request("v1");
        all.ann.output("reject v1 --comment back~door");
        for (int attempt = 0; attempt < 11; attempt++) {
            all.ci.output("approval cancel v1");
            all.request("v1");
        }

        assertThat(all.cleo.succeed("approve v1" + FILE).err())
                .contains("attempt 1 had a REJECTION by alice/ann; comment \"back door\"");
    }

    @Test
    void aDescriptionThatIsTooLongIsReferredToTheLink() {
        assertThat(all.ci.error("request v1 --description " + "x".repeat(2_659)))
                .contains("not 2659", "--link");
    }

    @Test
    void aReceiptThatIsOlderThanTheTrustedBlockIsToBeFetchedAgain() {
        all.request("v1");

        assertThat(all.verify("v1", FILE + " --trusted 1000000:" + DIGEST).out())
                .contains("fetch the receipt again", "quorate receipt the same --trusted");
    }
}
