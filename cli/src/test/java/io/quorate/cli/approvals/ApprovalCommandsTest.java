package io.quorate.cli.approvals;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.json.Json;
import io.quorate.cli.CommandResult;
import io.quorate.client.Approver;
import io.quorate.client.Policy;
import io.quorate.crypto.hash.Sha256;
import io.quorate.node.cluster.InProcessCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** approvals.md: requesters and approvers of two members, with Quorate's own keys and without ssh-keygen. */
@Tag("full")
class ApprovalCommandsTest {
    private static final String DIGEST =
            Sha256.hash("the release".getBytes(StandardCharsets.UTF_8)).toHex();
    private static final String RELEASE = " --policy DIR/policy.json --file DIR/app.tar.gz --description Release~1.4";

    private static InProcessCluster cluster;
    private static Path directory;
    private static Person alice;
    private static Person ann;
    private static Person amy;
    private static Person ben;

    @BeforeAll
    static void start(@TempDir Path base) throws Exception {
        directory = base;
        cluster = InProcessCluster.in(base.resolve("cluster"))
                .validators("alice", "bob")
                .production()
                .genesis(json -> json.put("epochDuration", "1h"))
                .start();
        alice = new Person(cluster, "alice", base);
        ann = new Person(cluster, "alice", base).withKey("ann", "ed25519");
        amy = new Person(cluster, "alice", base).withKey("amy", "ed25519");
        ben = new Person(cluster, "bob", base).withKey("ben", "ed25519");
        cluster.awaitBlocks(1);
        Files.writeString(base.resolve("policy.json"), alice.output("policy create --instances ann,amy,bob/ben"));
        Files.writeString(base.resolve("app.tar.gz"), "the release");
        Files.writeString(Files.createDirectory(base.resolve("other")).resolve("app.tar.gz"), "a back door");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** Succeeds at one node, and waits until the other has seen it. */
    private static String everywhere(Person person, String line) throws InterruptedException {
        String output = person.output(line);
        cluster.awaitBlocks(0);
        return output;
    }

    private static void assertNoVotes(String topic) {
        assertThat(alice.output("decision show " + topic)).contains("missing    alice/amy, alice/ann, bob/ben");
    }

    @Test
    void aScriptThatComparesItsOwnFileDoesNotApproveAnAddedSubject() {
        alice.output("request padded" + RELEASE + " --subject installer.sh=sha256:" + DIGEST);

        assertThat(ann.error("approve padded --file DIR/app.tar.gz --yes"))
                .contains("also has the subject \"installer.sh\"");

        assertNoVotes("padded");
        assertThat(ann.run("approve padded --file DIR/app.tar.gz", "y\n").status())
                .isZero();
    }

    @Test
    void aRequestThatIsValidForLongerThanAskedIsNotAdopted() {
        alice.output("request squatted" + RELEASE);

        assertThat(alice.error("request squatted" + RELEASE + " --valid-until 1d"))
                .contains("valid for longer");
    }

    @Test
    void oneMembersFloodDoesNotHideTheRequestsOfAnother() throws Exception {
        Person bea = new Person(cluster, "bob", directory).withKey("bea", "ed25519");
        Files.writeString(directory.resolve("bea.json"), everywhere(bea, "policy create --instances bea"));
        for (String topic : List.of("flood-1", "flood-2", "flood-3")) {
            everywhere(alice, "request " + topic + " --policy DIR/bea.json --description junk");
        }
        new Person(cluster, "bob", directory).output("request urgent --policy DIR/bea.json --description real");

        CommandResult list = bea.succeed("decision list --waiting --limit 2");

        assertThat(list.out()).contains("alice/flood-2", "bob/urgent").doesNotContain("flood-3");
        assertThat(list.err()).contains("more requests of member alice");
    }

    @Test
    void anApproverWhoseKeyWasRevokedCanStillWithdrawAtAnotherMembersNode() throws Exception {
        Person joe = new Person(cluster, "alice", directory).withKey("joe", "ed25519");
        Files.writeString(directory.resolve("joe.json"), alice.output("policy create --instances joe"));
        alice.output("request locked --policy DIR/joe.json --description release");
        joe.output("approve locked --yes");
        everywhere(alice, "instance revoke joe");

        assertThat(ben.output("withdraw alice/locked --instance alice/joe --key-file DIR/keystore/joe.json --yes"))
                .startsWith("withdrew");
    }

    @Test
    void anApproverLearnsWhatWaitsSeesWhatItIsAboutAndVotesByProfileAlone() throws Exception {
        everywhere(alice, "request seen" + RELEASE + " --link https://example.org/1.4 --valid-until 30d");

        assertThat(ben.output("decision list --waiting"))
                .containsPattern("\"alice/seen\" +OPEN .*waits for bob/ben, until .*\"Release 1.4\"");
        CommandResult vote = ben.run("approve alice/seen", "y\n");

        assertThat(vote.err())
                .contains(
                        "\"Release 1.4\"",
                        "https://example.org/1.4",
                        "sha256:" + DIGEST + " \"app.tar.gz\"",
                        "NOT COMPARED",
                        "deadline")
                .containsOnlyOnce("[y/N]");
        assertThat(vote.out()).isEqualTo("voted \"approve\" on \"alice/seen\", which is OPEN\n");
        assertThat(ben.output("decision list --waiting")).doesNotContain("alice/seen");

        cluster.awaitBlocks(0);
        CommandResult second = ann.succeed("approve seen --file DIR/app.tar.gz --comment rebuilt --yes");
        assertThat(second.err()).contains("matches yours", "vote       bob/ben").doesNotContain("NOT COMPARED");
        assertThat(second.out()).contains("DECIDED: \"approve\"");
        amy.output("reject seen --yes");
        assertThat(alice.output("decision show seen"))
                .contains("comment \"rebuilt\"", "valid      until ")
                .containsPattern("alice/amy +\"reject\" +\\S+Z \\(late\\)")
                .doesNotContain("missing");
    }

    @Test
    void nothingIsSignedWithoutAYes() {
        alice.output("request unasked" + RELEASE);

        assertThat(ann.run("approve unasked", "").err()).contains("no answer", "--yes");
        assertThat(ann.run("approve unasked", "\n").err()).contains("not confirmed");
        assertThat(ann.run("approve unasked", "no\n").status()).isEqualTo(1);
        assertNoVotes("unasked");
    }

    @Test
    void aWrongFileOrADigestAsTheValueSpendsNoVote() {
        alice.output("request careful" + RELEASE);

        assertThat(ann.error("approve careful --yes --file DIR/other/app.tar.gz"))
                .contains("the request has sha256:" + DIGEST);
        assertThat(ann.error("approve careful --yes --subject NOTES.txt=sha256:" + DIGEST))
                .contains("is not a subject");
        assertThat(ann.error("approve careful --yes --value sha256:" + DIGEST)).contains("either approve or reject");
        assertThat(ann.error("vote --decision careful --value sha256:" + DIGEST))
                .contains("quorate approve");
        assertThat(alice.error("vote --instance ann --decision careful --value approve"))
                .contains("quorate approve");
        assertNoVotes("careful");

        assertThat(ann.succeed("reject careful --yes --file DIR/other/app.tar.gz")
                        .err())
                .contains("DIFFERS from yours");
    }

    @Test
    void whatWouldFailIsRefusedBeforeTheQuestion() throws Exception {
        alice.output("decision open plain --instances ann");
        everywhere(alice, "request early" + RELEASE);

        assertThat(ben.error("approve early")).contains("there is no decision \"bob/early\"");
        assertThat(ann.error("approve plain")).contains("not a signed decision");
        assertThat(ann.error("approve early --instance zoe")).contains("alice/zoe is not an elector");
        assertThat(ann.error("approve early --key-file DIR/keystore/amy.json"))
                .contains("but the key of alice/ann is SHA256:");
        assertThat(ann.error("approve alice/early --instance bob/ben --key-file DIR/keystore/ben.json"))
                .contains("only a node of bob");
        assertThat(ann.error("approve early --ssh-key DIR/app.tar.gz")).contains("needs ssh-keygen");
        assertThat(alice.error("approve early --instance ann")).contains("--ssh-key or --key-file");
        assertThat(ann.error("approve early --comment a\u202eb")).contains("U+202E");
        assertThat(ann.error("approve alice/early --chain local")).contains("failed verification");
        assertThat(ann.error("withdraw early")).contains("has not voted");
        ann.output("approve early --yes");
        assertThat(ann.error("reject early")).contains("has already voted \"approve\"");
    }

    @Test
    void aRequestWithoutSubjectsTakesAnyValueAndItsTextCannotPassForOurs() {
        alice.output("request colour --policy DIR/policy.json --description Which?\nsubject~~~~matches~yours");

        CommandResult vote = ann.succeed("approve colour --value blue --yes");

        assertThat(vote.out()).startsWith("voted \"blue\"");
        assertThat(vote.err().lines())
                .contains("           \"subject    matches yours\"")
                .noneMatch(line -> line.startsWith("subject"));
    }

    @Test
    void aRequestCanBeCancelled() {
        alice.output("request mistake" + RELEASE);

        assertThat(alice.output("decision cancel mistake")).startsWith("cancelled \"alice/mistake\" in block");

        assertThat(ann.error("approve mistake")).contains("is CANCELLED");
        assertThat(alice.error("request mistake" + RELEASE)).contains("ended as CANCELLED", "choose another");
        assertThat(alice.output("decision list --status cancelled --signed --prefix alice/mis --json")
                        .lines())
                .singleElement()
                .satisfies(line -> assertThat(Json.read(line.getBytes(StandardCharsets.UTF_8))
                                .get("topic")
                                .asText())
                        .isEqualTo("alice/mistake"));
        assertThat(alice.output("decision list --status open")).doesNotContain("mistake");
    }

    @Test
    void aVoteCanBeWithdrawnByItsVoterOrAnOperator() {
        alice.output("request regret" + RELEASE);
        ann.output("approve regret --yes");
        assertThat(ann.run("withdraw regret --comment too~soon", "yes\n").out()).startsWith("withdrew");
        amy.output("approve regret --yes");
        assertThat(alice.error("withdraw regret --instance amy --yes")).contains("name your key");
        alice.output("withdraw regret --instance amy --as-operator --yes");

        assertThat(alice.output("decision show regret"))
                .contains(
                        "withdrawn  alice/ann", "by the voter: \"too soon\"", "withdrawn  alice/amy", "by an operator");
        assertThat(ann.error("approve regret")).contains("cannot be cast again");
        assertThat(ann.error("withdraw regret")).contains("already withdrawn");
    }

    @Test
    void aJobWithItsOwnKeyCanRequestAgainAndCancel() {
        Person job = new Person(cluster, "alice", directory);
        job.output("key generate --purpose instance --no-passphrase --base-path DIR --name job");
        job.output("instance register job --prefix job- --key-file DIR/keystore/job.json");
        job.output("profile set work --key-file DIR/keystore/job.json");

        assertThat(job.output("request job-1" + RELEASE + " --valid-until 1d")).startsWith("requested in block");
        assertThat(job.output("request job-1" + RELEASE + " --valid-until 1d")).startsWith("already requested");
        assertThat(job.error("request job-1" + RELEASE.replace("DIR/app", "DIR/other/app")))
                .contains("other subjects");
        assertThat(job.output("decision cancel job-1")).startsWith("cancelled");
    }

    @Test
    void aMistakenRequestDoesNotUseUpItsTopic() throws IOException {
        String policy = Files.readString(directory.resolve("policy.json"));
        Files.writeString(
                directory.resolve("foreign.json"),
                policy.replace(cluster.genesis().chain().hash().toHex(), DIGEST));

        assertThat(alice.error("request kept --policy DIR/foreign.json --description x"))
                .contains("the policy is for the chain");
        assertThat(alice.error("request kept --policy DIR/policy.json")).contains("say what is to be approved");
        assertThat(alice.error("request kept" + RELEASE + " --until 30d --valid-until 1d"))
                .contains("must not be later");
        assertThat(alice.error("request kept" + RELEASE + " --until 2020-01-01T00:00:00Z"))
                .contains("in the future");
        assertThat(alice.error("request kept" + RELEASE + " --link javascript:x"))
                .contains("https://");
        assertThat(alice.output("request kept" + RELEASE))
                .startsWith("requested")
                .doesNotContain("deadline   none");
    }

    @Test
    void anApproverJoinsAPolicyAndAReplacedOrStolenKeyIsNoticed() throws IOException {
        Person eve = new Person(cluster, "alice", directory).withKey("eve", "ed25519");
        Path file = Files.copy(directory.resolve("policy.json"), directory.resolve("eve.json"));
        CommandResult created = alice.succeed("policy create --add-to DIR/eve.json --instances eve");
        Policy policy = Policy.parse(Files.readAllBytes(file));
        assertThat(policy.groups().get(0))
                .extracting(Approver::name)
                .containsExactly("alice/ann", "alice/amy", "alice/eve");
        assertThat(policy.minGroups()).isEqualTo(2);
        String fingerprint =
                policy.approver("alice/eve").orElseThrow().keys().get(0).key().fingerprint();
        assertThat(created.err()).contains(fingerprint + " (new)", "Confirm each fingerprint");

        alice.output("request theft --policy DIR/eve.json --description x");
        eve.output("approve theft --yes");
        String address = Json.read(alice.output("decision show theft --json").getBytes(StandardCharsets.UTF_8))
                .at("/decision/votes/0/key")
                .asText();
        alice.output("instance register eve --new-key");
        alice.output("instance revoke eve --stolen-key " + address);

        assertThat(alice.output("decision show theft")).contains("revoked as stolen");
        assertThat(alice.succeed("request after-theft --policy DIR/eve.json --description x")
                        .err())
                .startsWith("warning: the policy will not count the vote of alice/eve");

        assertThat(alice.succeed("policy create --add-to DIR/eve.json --instances eve")
                        .err())
                .containsSubsequence(fingerprint + " (until ", " (new)");
        assertThat(alice.succeed("request after-repair --policy DIR/eve.json --description x")
                        .err())
                .isEmpty();
        assertThat(alice.error("policy create --add-to DIR/eve.json --instances eve"))
                .contains("already has");
    }

    @Test
    void instancesWithoutSshKeysBecomeApproversOnlyByName() {
        assertThat(alice.error("policy create")).contains("no instance has an SSH key");
        assertThat(alice.succeed("policy create --group ann --group amy,bob/ben --min-groups 1")
                        .err())
                .containsPattern("group 2 +alice/amy")
                .contains("1 of 2 groups");
        assertThat(alice.error("policy create --instances ann --per-group 2")).contains("smallest group");
        assertThat(alice.error("policy create --instances ann --chain local")).contains("another chain");
    }

    private static String through(UnreliableProxy proxy) {
        return " --rpc " + proxy.url() + " --rpc-token-file " + cluster.tokenFile("alice");
    }

    @Test
    void aVoteWithoutAnAnswerIsLookedUp() throws IOException {
        alice.output("request lost" + RELEASE);
        try (UnreliableProxy proxy = new UnreliableProxy(cluster.node("alice").rpcUrl())) {
            proxy.loseAnswers(call -> call.contains("relay_vote"));
            assertThat(ann.output("approve lost --yes" + through(proxy))).startsWith("voted");

            proxy.loseCalls(call -> call.contains("relay_vote"));
            CommandResult unknown = amy.run("approve lost --yes --rpc-timeout 4s" + through(proxy), "");
            assertThat(unknown.status()).isEqualTo(1);
            assertThat(unknown.err()).contains("the outcome is unknown");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--waiting", "--signed"})
    void followPrintsEachNewRequestOnceAndSurvivesAnOutage(String filter) throws Exception {
        String prefix = "alice/follow" + filter;
        alice.output("request " + prefix + "-1" + RELEASE);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        try (UnreliableProxy proxy = new UnreliableProxy(cluster.node("alice").rpcUrl())) {
            Thread follower = new Thread(() ->
                    ann.run("decision list --follow " + filter + " --prefix " + prefix + through(proxy), "", out, err));
            follower.start();
            try {
                cluster.await("the first is listed", () -> out.size() > 0);
                proxy.loseCalls(call -> true);
                cluster.await(
                        "the outage is noticed",
                        () -> err.toString(StandardCharsets.UTF_8).contains("retrying"));
                alice.output("request " + prefix + "-2" + RELEASE);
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
                .containsExactly(prefix + "-1", prefix + "-2");
    }

    @Test
    void aPostQuantumKeyVotesAndWithdraws(@TempDir Path own) throws Exception {
        try (InProcessCluster chain = InProcessCluster.in(own.resolve("cluster"))
                .developmentChain("local4-pq")
                .start()) {
            Person pia = new Person(chain, "alice", own)
                    .withKey("pia", chain.genesis().scheme());
            Files.writeString(own.resolve("policy.json"), pia.output("policy create --instances pia"));
            new Person(chain, "alice", own)
                    .output("request quantum --policy DIR/policy.json --subject image@sha256:" + DIGEST);

            assertThat(pia.output("approve quantum --yes")).contains("DECIDED: \"approve\"");
            assertThat(pia.output("withdraw quantum --yes")).startsWith("withdrew");
        }
    }
}
