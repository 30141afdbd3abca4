package io.quorate.apps.decisions.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.ProductionChainCommands;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** members.md, Names: commands and RPC on a chain that is not for development, and whose only member is alice. */
@Tag("full")
class DecisionNamesTest extends ProductionChainCommands {
    @Test
    void theNodeCompletesNamesWithItsMemberAndReceiptsHoldTheFullOnes() throws IOException {
        assertThat(output("instance register ann")).startsWith("registered alice/ann in block");
        assertThat(output("decision open lunch --instances ann"))
                .contains("\"alice/lunch\"", "alice/ann", "by member \"alice\"");
        assertThat(output("vote --instance ann --decision lunch --value soup")).contains("decided: \"soup\"");
        assertThat(output("decision show lunch")).isEqualTo(output("decision show alice/lunch"));
        assertThat(output("receipt --decision lunch")).contains("alice/lunch");
        assertThat(output("query quorum {'instance':'alice/ann'}")).contains("alice/ann", "account");

        assertThat(error("decision open bob/lunch --instances ann")).contains("NOT_OWNER", "namespace");
    }

    @Test
    void aDecisionThatIsNotFoundMayBeInAnotherNamespace() {
        assertThat(error("decision show dinner")).contains("\"alice/dinner\"", "begin it with MEMBER/");
        assertThat(error("decision show alise/dinner")).contains("no member \"alise\"");
        assertThat(error("gate dinner --any-rules --timeout 0s")).contains("begin it with MEMBER/");
        assertThat(messages("decision list --prefix dinner")).contains("full topic");
    }

    @Test
    void theGateDoesNotLetTheNodeChooseWhoseTopicIsMeant() {
        assertThat(error("gate --any-rules CHAIN build-2")).contains("full");
    }

    @Test
    void unregisteredKeyCannotWrite() {
        String forgery = "call quorum {'open':{'decision':'alice/release-7','listed':{'ids':['alice/a']}}}"
                + " quorum {'vote':{'instanceId':'alice/a','decision':'alice/release-7','value':'approve'}}";

        assertThat(error(forgery + " KEY")).contains("UNKNOWN_SENDER");
        assertThat(error(forgery + " KEY CHAIN")).contains("UNKNOWN_SENDER");
        assertThat(error("decision show release-7")).contains("no decision \"alice/release-7\"");
    }

    @Test
    void aLocallySignedOpeningHasTheRulesOfItsOptions() {
        output("instance register opener --prefix local- KEY");
        output("instance register first");
        output("instance register second");
        List<String> rules = List.of(
                "--total-instances 5 --quorum plurality",
                "--instances first,second --quorum supermajority --until 2099-01-01T00:00:00Z",
                "--group first,opener --group second --min-groups 1",
                "--secret --commits-until 2099-01-01T00:00:00Z --reveals-until 2099-01-02T00:00:00Z");

        for (int i = 0; i < rules.size(); i++) {
            String open = "decision open local-" + i + " " + rules.get(i);
            output(open + " KEY");
            assertThat(error(open)).as("the node signs the same rules").contains("ALREADY_OPENED");
        }
        assertThat(error("decision open local-0 --total-instances 4 --quorum plurality"))
                .contains("RULES_MISMATCH", "a different electorate");
        assertThat(error("decision open local-0 --total-instances 5")).contains("a different quorum");
        assertThat(error("decision open local-1 --instances first,second --quorum supermajority"))
                .contains("a different deadline");
        assertThat(error("decision open local-3")).contains("a different ballot");
    }

    @ParameterizedTest
    @CsvSource({"ci-1, KEY", "ci-2, KEY CHAIN"})
    void anOwnKeyWritesUnderItsPrefixesOnly(String name, String key) {
        output("instance register " + name + " --prefix " + name + ". " + key);

        assertThat(output("kv put " + name + ".a v " + key)).contains("\"alice/" + name + ".a\"");
        assertThat(output("call kv {'put':{'key':'alice/" + name + ".b'}} " + key))
                .contains("\"alice/" + name + ".b\"");
        assertThat(output("call kv {'delete':{'key':'alice/" + name + ".b'}} " + key))
                .contains("deleted");
        assertThat(output("decision open " + name + ".build --instances " + name + " " + key))
                .contains("\"alice/" + name + ".build\"");
        assertThat(output("vote --instance " + name + " --decision " + name + ".build --value ok " + key))
                .contains("decided");

        assertThat(error("kv put budget 0 " + key)).contains("NOT_OWNER", "prefixes");
        assertThat(error(
                        "vote --instance " + name + " --decision release-8 --value approve --total-instances 1 " + key))
                .contains("NO_SUCH_DECISION", "may not open");
        assertThat(error("instance register " + name + " --prefix release- " + key))
                .contains("other prefixes");
        assertThat(error("vote --instance " + name + " --decision any --value v"))
                .contains("its key is not on this node");
    }

    @Test
    void anInstanceGetsNewKeysAndIsRevokedButKeepsItsVote() {
        output("instance register ben --prefix ben- KEY");
        output("instance register cleo");
        output("decision open budget --instances ben,cleo");
        String vote = "vote --instance ben --decision budget --value yes";
        output(vote + " KEY");

        assertThat(error("instance register ben NEXT")).contains("INSTANCE_TAKEN", "--new-key");
        output("instance register ben --new-key NEXT");
        assertThat(error(vote + " KEY")).contains("KEY_REVOKED");
        assertThat(error(vote + " NEXT")).contains("ALREADY_VOTED");
        output("kv put ben-kept yes NEXT");

        output("instance register ben --new-key");
        output("instance register ben --new-key");
        assertThat(error(vote)).contains("ALREADY_VOTED");
        assertThat(output("instance revoke ben")).startsWith("revoked alice/ben in block");
        assertThat(error(vote)).contains("is revoked");
        assertThat(error("instance register ben")).contains("is revoked", "--new-key");
        assertThat(output("vote --instance cleo --decision budget --value yes")).contains("decided: \"yes\"");
    }

    @Test
    void aSecretBallotCommitsToTheFullNames() throws Exception {
        output("instance register dan");
        output("instance register eve KEY");
        Instant deadline = Instant.now().plus(Duration.ofHours(1));
        output("decision open chair --instances dan,eve --secret --commits-until " + deadline + " --reveals-until 2h");
        String ballot = " --decision chair --ballots DIR/ballots";

        assertThat(output("decision commit --instance dan --value red" + ballot))
                .contains("--instance alice/dan --decision alice/chair");
        assertThat(output("decision commit --instance eve --value red KEY CHAIN" + ballot))
                .contains("--instance alice/eve --decision alice/chair");
        // The saved ballot is found under either name.
        assertThat(error("decision reveal --instance dan" + ballot)).contains("TOO_EARLY");
        assertThat(error("decision reveal --instance alice/eve KEY" + ballot)).contains("TOO_EARLY");
    }

    @Test
    void statusCountsDecisions() {
        assertThat(output("status")).containsPattern("ledger +\\d+ instances, \\d+ of \\d+ decisions decided");
        assertThat(output("status --json")).contains("latestDecisions");
    }
}
