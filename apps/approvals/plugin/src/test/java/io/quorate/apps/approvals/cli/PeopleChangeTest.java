package io.quorate.apps.approvals.cli;

import static io.quorate.apps.approvals.cli.Organisations.FILE;
import static io.quorate.apps.approvals.cli.Organisations.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.client.SoftwarePasskey;
import io.quorate.node.cluster.InProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** approvals.md: what happens to a policy over the years, as the commands show it. */
@Tag("full")
class PeopleChangeTest {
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

    @Test
    void anApproverLeavesWhileARequestWaitsAndTheSuccessorApprovesTheSameName() {
        all.request("v1", all.ann);
        User bea = all.newcomer("bob", "bea");

        all.amend("--remove bob/ben --add-person bob/bea=" + key("bea"), all.ann, all.cleo);

        CommandResult lapsed = all.ci.run("gate v1" + FILE, "");
        assertThat(lapsed.status()).isEqualTo(1);
        assertThat(lapsed.out())
                .startsWith("NOT APPROVED: \"v1\" is LAPSED: the policy was amended")
                .contains("request it again");
        assertThat(bea.error("approve v1 --yes" + FILE)).contains("must be requested again");

        all.request("v1", all.ann);
        assertThat(all.ben.error("approve v1 --yes" + FILE)).contains("does not list your key");
        assertThat(bea.succeed("approve v1" + FILE).err()).contains("earlier    attempt 1 is LAPSED (POLICY_AMENDED)");
        assertThat(all.gate("v1", "").out())
                .startsWith("APPROVED: \"v1\" (attempt 2)")
                .contains("alice/ann, bob/bea");
    }

    @Test
    void afterATheftTheApprovalWaitsAgainForThoseWhoCanStillSign() {
        all.request("v1", all.ann, all.ben);
        assertThat(all.cleo.output("approval list --waiting")).isEmpty();

        all.request("unaffected", all.ann);
        all.cleo.output("reject unaffected");

        assertThat(all.ben.output("policy revoke bob/ben --stolen"))
                .contains("\"v1\" is WAITING")
                .doesNotContain("unaffected");

        CommandResult gate = all.gate("v1", "");
        assertThat(gate.status()).isEqualTo(3);
        assertThat(gate.out()).contains("missing: charlie/cleo", "its key was reported as STOLEN");
        assertThat(all.cleo.output("approval show v1")).contains("status     WAITING");
        assertThat(all.cleo.output("approval list --waiting")).startsWith("\"v1\"");
        assertThat(all.ben.output("approval list --waiting")).isEmpty();
        assertThat(all.ben.error("approve v1 --yes" + FILE)).contains("is revoked");

        all.approve("v1", all.cleo);
        assertThat(all.gate("v1", "").status()).isZero();
    }

    @Test
    void aReplacedKeyIsInvalidForEveryVerifierWithoutAnyChangeOfTheirs() {
        User successor = all.newcomer("bob", "ben2");

        all.amend("--remove-key " + key("ben") + " --add-key bob/ben=" + key("ben2"), all.ann, all.cleo);
        all.request("v1", all.ann);

        assertThat(all.ben.error("approve v1 --yes" + FILE)).contains("does not list your key");
        all.approve("v1", successor);
        assertThat(all.verify("v1", FILE).out()).startsWith("APPROVED").contains("version 2");
    }

    @Test
    void aPersonWithASpareKeyCountsOnce() {
        all.amend("--add-key alice/ann=" + key("ann-spare"), all.ben, all.cleo);
        all.request("v1", all.ann);

        assertThat(all.ann
                        .succeed("approve v1 --yes --key-file " + key("ann-spare") + FILE)
                        .err())
                .contains("your approval already stands");

        assertThat(all.gate("v1", "").out()).contains("1 of 3 groups have approved");
        assertThat(all.ann.error("policy amend --add-person bob/twin=" + key("ann-spare")))
                .contains("is already listed for alice/ann");
    }

    @Test
    void aRequesterHasNoVoteOnTheirOwnRequestUnlessThePolicyAllowsIt() {
        all.amend("--add-requester alice/ann=" + key("ann"), all.ben, all.cleo);
        all.ann.output("request own" + FILE);
        assertThat(all.ann.error("approve own --yes" + FILE)).contains("no vote on their own requests");

        all.amend("--requester-votes true", all.ben, all.cleo);
        all.ann.output("request own" + FILE);
        assertThat(all.ann.output("approve own --yes" + FILE)).contains("1 of 3 groups");
    }

    @Test
    void theApproversOfAnAmendmentSeeTheDifferenceAndAScriptMustNameTheNextPin() {
        all.newcomer("dave", "dan");
        String change = "policy amend --add-person dave/dan=" + key("dan") + " --name dave-joins";
        String next = all.ci.output(change + " --dry-run").split("\\s+")[2];
        all.ci.output(change);

        assertThat(all.ben.output("approval list --waiting")).startsWith("the amendment \"dave-joins\"");
        assertThat(all.ben.error("approve dave-joins")).contains("add --amendment");
        assertThat(all.ben.error("approve --amendment dave-joins --yes")).contains("--next-pin");
        assertThat(all.ben.error("approve --amendment dave-joins --yes --next-pin " + all.pin))
                .contains("another version");
        assertThat(all.ben.succeed("approve --amendment dave-joins").err())
                .contains(
                        "- an amendment needs 2 of 3 groups",
                        "+ an amendment needs 3 of 4 groups",
                        "+ person \"dave/dan\" of group \"dave\" has the key SHA256:")
                .doesNotContain("person \"bob/ben\"");
        assertThat(all.ann.output("approve --amendment dave-joins --yes --next-pin " + next))
                .contains("WAITING", "missing: charlie/cleo, dave/dan");
        assertThat(all.cleo.output("approve --amendment dave-joins")).contains("IN_EFFECT", next);

        assertThat(all.ci.output("policy show"))
                .contains(
                        "pin        " + next,
                        "version 1  " + all.pin,
                        "amendment \"dave-joins\"",
                        "approved by bob/ben, alice/ann, charlie/cleo",
                        "person     dave/dan");
        assertThat(all.ci.output("policy show --policy " + all.policy)).isEqualTo(all.ci.output("policy show"));
    }

    @Test
    void aVerifierWhoMovesThePinRefusesAnOlderApprovalUntilItIsRenewed() {
        all.request("v1", all.ann, all.ben);
        String moved = " --policy " + all.amend("--remove bob/ben --accept-lock-risk", all.ann, all.cleo);

        assertThat(all.gate("v1", "").status()).isZero();
        assertThat(all.gate("v1", moved).out())
                .startsWith("NOT APPROVED (older_version)")
                .contains("--renew");
        assertThat(all.gate("v1", moved + " --accept-older-versions").status()).isZero();
        assertThat(all.ci.succeed("request v1" + FILE).err()).contains("--renew");

        all.ci.output("request v1 --renew" + FILE);
        assertThat(all.gate("v1", moved).status()).isEqualTo(3);
        assertThat(all.gate("v1", "").status()).isZero();
        all.approve("v1", all.ann, all.cleo);
        assertThat(all.gate("v1", moved).status()).isZero();
    }

    @Test
    void aWithdrawalDuringARenewalTakesBackBothApprovals() {
        all.request("v1", all.ann, all.ben);
        all.amend("--requester-votes true", all.ann, all.cleo);
        all.ci.output("request v1 --renew" + FILE);
        all.approve("v1", all.ann);

        all.ann.output("withdraw v1");

        assertThat(all.gate("v1", "").out()).startsWith("TIMED OUT").contains("0 of 3 groups");
    }

    @Test
    void aRevokedKeyCanWithdrawAndSignsAgainOnlyWhenTheOwnerLiftsTheRevocation() {
        all.request("v1", all.ben);
        assertThat(all.ann.error("policy revoke bob/ben --yes")).contains("belongs to member bob");
        all.ben.output("policy revoke bob/ben");
        assertThat(all.ben.output("policy show")).containsPattern("bob/ben .* REVOKED");

        assertThat(all.ben.output("withdraw v1")).contains("0 of 3 groups");
        assertThat(all.ben
                        .run("policy lift bob/ben --yes --member bob --owner-key " + cluster.ownerKeyFile("alice"), "")
                        .err())
                .contains("only the owner key of member bob");
        all.ben.output("policy lift bob/ben --member bob --owner-key " + cluster.ownerKeyFile("bob"));

        assertThat(all.ben.output("approve v1" + FILE)).contains("1 of 3 groups");
    }

    @Test
    void theRequestsOfAStolenPipelineKeyLapseAndDoNotUseUpTheirNames() {
        all.ci.output("request v1 --file DIR/other/app.tar.gz");
        User pipeline = all.newcomer("alice", "ci2");

        all.ann.output("policy revoke alice/ci --stolen");

        assertThat(all.ben.error("approve v1")).contains("LAPSED", "reported as stolen");
        assertThat(all.ci.error("request v2" + FILE)).contains("is revoked");
        all.amend("--remove alice/ci --add-requester alice/ci=" + key("ci2"), all.ann, all.ben);
        assertThat(pipeline.output("request v1" + FILE)).startsWith("requested \"v1\" (attempt 2)");
    }

    @Test
    void anAuditorChecksAndExportsAReleaseWhoseValidityHasEnded() throws Exception {
        all.ci.output("request v1 --valid-until 1d" + FILE);
        all.approve("v1", all.ann, all.ben);
        Instant during = Instant.now();
        String later = " --at " + during.plus(Duration.ofDays(2));

        CommandResult expired = all.verify("v1", FILE + later + " --export DIR/expired");
        assertThat(expired.status()).isEqualTo(1);
        assertThat(expired.out()).startsWith("NOT APPROVED: \"v1\" is EXPIRED");
        assertThat(all.directory.resolve("expired/2-bob-ben-approve.txt"))
                .content()
                .contains("vote: approve", "valid-until: ");
        assertThat(all.verify("v1", FILE + " --at " + during).out())
                .startsWith("APPROVED")
                .contains("its validity was checked at")
                .doesNotContain("AFTER");
        assertThat(all.verify("v1", FILE + " --at " + during.minus(Duration.ofDays(1)))
                        .out())
                .contains("approved only AFTER that time: alice/ann, bob/ben");

        all.ben.output("policy revoke bob/ben --stolen");
        assertThat(all.verify("v1", FILE + " --export DIR/stolen --at " + during)
                        .status())
                .isEqualTo(1);
        assertThat(all.directory.resolve("stolen/2-bob-ben-approve-stolen.txt.sig"))
                .exists();
    }

    @Test
    void anApproverWhoseNodeIsDownVotesThroughAnotherMembersNode() throws Exception {
        all.request("v1", all.ann);
        cluster.stop("charlie");
        try {
            String elsewhere =
                    " --rpc " + cluster.node("dave").rpcUrl() + " --rpc-token-file " + cluster.tokenFile("dave");

            assertThat(all.cleo.output("approve v1 --yes" + FILE + elsewhere)).contains("is APPROVED");
        } finally {
            cluster.start("charlie");
            cluster.awaitConnected();
            cluster.awaitBlocks(1);
        }
    }

    @Test
    void aRejectionDuringARenewalAlsoReplacesTheApprovalThatIsRenewed() {
        all.request("v1", all.ann, all.ben);
        all.amend("--requester-votes true", all.ann, all.cleo);
        all.ci.output("request v1 --renew" + FILE);

        all.ben.output("reject v1");

        assertThat(all.gate("v1", "").status()).isNotZero();
        assertThat(all.ci.output("approval show v1")).containsPattern("vote +bob/ben +reject");
    }

    @Test
    void aWithdrawalDuringARenewalAlsoDefeatsAnApprovalOfItThatIsHeldBack() {
        all.request("v1", all.ann, all.ben);
        all.amend("--requester-votes true", all.ann, all.cleo);
        all.ci.output("request v1 --renew" + FILE);

        all.ben.output("withdraw v1");

        assertThat(all.ci.output("approval show v1 --attempt 2")).containsPattern("vote +bob/ben +withdraw");
    }

    @Test
    void aThiefWhoPutsAKeyUnderAnnsNameCannotPassItsVoteOffAsHers() {
        User thief = all.newcomer("alice", "thief");
        all.ci.output("policy amend --name swap --remove-key " + key("ann") + " --add-key alice/ann=" + key("thief"));
        thief.output("approve --amendment swap --comment this~is~my~new~key");

        assertThat(all.ben.succeed("approve --amendment swap").err())
                .containsPattern("vote +alice/ann +approve .*by the NEW key SHA256:");

        all.cleo.output("approve --amendment swap");
        assertThat(all.ci.output("policy show")).contains("approved by bob/ben, charlie/cleo\n");
    }

    @Test
    void anAmendmentCanComeFromAReviewedFile() throws IOException {
        Files.writeString(all.directory.resolve("policy.toml"), """
                min-groups = 2
                [people]
                "alice/ann" = ["keystore/ann.json", "keystore/ann-spare.json"]
                "bob/ben" = "keystore/ben.json"
                "charlie/cleo" = "keystore/cleo.json"
                [requesters]
                "alice/ci" = "keystore/ci.json"
                """);

        assertThat(all.ci.output("policy amend DIR/policy.toml --dry-run"))
                .containsOnlyOnce("+ person \"alice/ann\"")
                .doesNotContain(" - ");
        all.amend("DIR/policy.toml", all.ben, all.cleo);

        assertThat(all.ci.error("policy amend DIR/policy.toml")).contains("the same as version 2");
    }

    @Test
    void theSignersOfAnAmendmentLearnWhatLapsesAndARemovedStolenKeyCannotComeBack() {
        all.request("done", all.ann, all.ben);
        all.request("open");

        assertThat(all.ann
                        .succeed("policy amend --name ben-leaves --remove bob/ben --accept-lock-risk")
                        .err())
                .contains("must be requested again: \"open\"\n");
        assertThat(all.ann.succeed("approve --amendment ben-leaves").err())
                .contains("must be requested again: \"open\"\n");
        all.cleo.output("approve --amendment ben-leaves");

        assertThat(all.ben.output("policy revoke bob/ben --stolen"))
                .contains("\"done\" is LAPSED: a report of theft has voided the approval of bob/ben");
        assertThat(all.ann.error("policy amend --dry-run --add-person dave/dan=" + key("ben")))
                .contains("would bring back the key", "reported as stolen");
    }

    @Test
    void aDryRunWarnsOfAMisspeltMember() {
        assertThat(all.ci
                        .succeed("policy create --dry-run --name alice/x --requester alice/ci=" + key("ci")
                                + " --accept-lock-risk --person charly/cleo=" + key("cleo"))
                        .err())
                .contains("charly is no founder")
                .doesNotContain("alice is no founder");
    }

    @Test
    void aRevocationThatLocksThePolicyWarnsFirstAndNothingOpensUntilItIsLifted() {
        all.request("done", all.ann, all.ben);
        CommandResult harmless = all.cleo.succeed("policy revoke charlie/cleo --json");
        assertThat(harmless.err()).doesNotContain("warning");
        assertThat(harmless.out()).containsPattern("\"locked\" ?: ?false");

        assertThat(all.ben.succeed("policy revoke bob/ben").err())
                .containsSubsequence("this LOCKS the policy", "Continue?", "quorate policy lift")
                .doesNotContain("open an amendment");
        assertThat(all.ben.output("policy revoke bob/ben --json")).containsPattern("\"locked\" ?: ?true");

        String amend = "policy amend --add-person bob/bea=" + key("ann-spare");
        for (String opening : List.of("request v1" + FILE, amend, amend + " --dry-run")) {
            assertThat(all.ci.error(opening)).contains("bob/ben", "locked the policy", "quorate policy lift");
        }
        assertThat(all.ci.output("request done" + FILE)).contains("was already requested");

        all.ben.output("policy lift bob/ben --member bob --owner-key " + cluster.ownerKeyFile("bob"));
        assertThat(all.ci.output("request v1" + FILE))
                .startsWith("requested \"v1\"\n")
                .contains("WAITING");
    }

    @Test
    void aKeyIsRevokedEvenIfTheNodeGivesNoReceiptToCheckForALock() throws IOException {
        try (UnreliableProxy proxy = new UnreliableProxy(cluster.node("bob").rpcUrl())) {
            proxy.loseCalls(call -> call.contains("chain.receipt"));

            CommandResult revoked = all.ben.succeed("policy revoke bob/ben --json --rpc " + proxy.url()
                    + " --rpc-token-file " + cluster.tokenFile("bob"));

            assertThat(revoked.err()).containsSubsequence("could not check whether this locks", "Continue?");
            assertThat(revoked.out()).doesNotContain("locked");
        }
        assertThat(all.ben.output("policy show")).containsPattern("bob/ben .* REVOKED");
    }

    @Test
    void aVersionThatOnePersonsLossWouldLockNeedsAnExplicitChoiceDespiteASpareKey() {
        String create = "policy create --name alice/fragile --requester alice/ci=" + key("ci") + " --person alice/ann="
                + key("ann") + " --person alice/ann=" + key("ann-spare");

        for (String command : List.of(create, "policy amend --remove bob/ben")) {
            assertThat(all.ci.error(command + " --yes")).contains("alice/ann", "--accept-lock-risk");
            assertThat(all.ci.error(command + " --dry-run")).contains("--accept-lock-risk");
            all.ci.output(command + " --accept-lock-risk");
        }
    }

    @Test
    void anOpeningThatCannotBeApprovedUnderAnUnlockedPolicyGetsItsOwnRemedy() {
        all.amend("--add-requester alice/ann=" + key("ann"), all.ben, all.cleo);
        all.ben.output("policy revoke bob/ben");

        assertThat(all.ann.error("request own" + FILE)).contains("use another requester");
        assertThat(all.ann.error("policy amend --min-groups 3")).contains("the next version depends on revoked keys");
        assertThat(all.ann.error("policy amend --requester-votes true")).contains("--accept-lock-risk");

        all.newcomer("bob", "ben2");
        all.amend("--remove-key " + key("ben") + " --add-key bob/ben=" + key("ben2"), all.ann, all.cleo);
        all.ann.output("request own" + FILE);
    }

    @Test
    void aDryRunOfAnAmendmentRefusesWhatTheChainWould() {
        String dryRun = "policy amend --dry-run";
        String passkeys = "";
        for (String person : List.of("alice/ann", "bob/ben")) {
            passkeys += " --add-key " + person + "="
                    + new SoftwarePasskey(person, "localhost").key().toString().replace(' ', '~');
        }
        all.ci.output("policy amend --name taken --requester-votes true");

        assertThat(all.ci.error(dryRun + passkeys)).contains("SHARED_HOST");
        assertThat(all.ci.error(dryRun + " --add-person dav/dan=" + key("ann-spare")))
                .contains("NO_SUCH_MEMBER");
        assertThat(all.ci.error(dryRun + " --min-groups 1 --name taken")).contains("OTHER_ARTIFACT");
        assertThat(all.ci.error(dryRun + " --min-groups 1 --until 400d")).contains("INVALID_DEADLINE");
    }

    @Test
    void whoeverApprovesWithTheKeyThatAnAmendmentAddsLearnsWhyTheyAreStillMissing() {
        all.ci.output("policy amend --name spare --add-key alice/ann=" + key("ann-spare"));
        String approve = "approve --amendment spare";

        assertThat(all.ann.succeed(approve + " --key-file " + key("ann-spare")).err())
                .contains("approve also with");
        assertThat(all.ann.succeed(approve).err()).doesNotContain("approve also with");
    }
}
