package io.quorate.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ConsensusAnswers.FreeSpace;
import io.quorate.cli.PartialAnswers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Connected, voting and signing are three things. */
class StatusTextTest {
    private final ObjectNode all = Json.object();
    private final ObjectNode state = all.putObject("consensus");
    private final ObjectNode health = all.putObject("health").put("signing", "SIGNING");
    private final ArrayNode validators = all.putObject("validators").putArray("validators");

    private List<String> lines() {
        return new StatusText(
                        "http://localhost:9944", PartialAnswers.parse(all, StatusText.Answers.class), Optional.empty())
                .lines();
    }

    private static ObjectNode member(int index, String name) {
        return Json.object().put("index", index).put("name", name);
    }

    @Test
    void unnamedValidatorIsNotShownAsAFullNode() {
        state.putObject("self").put("index", 3);
        assertThat(lines().get(0)).isEqualTo("node        #3, which signs, at http://localhost:9944");

        state.remove("self");
        health.put("signing", "NO_VALIDATOR");
        assertThat(lines().get(0)).isEqualTo("node        full node at http://localhost:9944");
    }

    @Test
    void connectionAndVotingAreShownSeparatelyForEachValidator() {
        ObjectNode alice = member(0, "alice").put("power", 100);
        alice.putObject("lastVote").put("kind", "notarize").put("view", 21).put("agoMillis", 70);
        validators
                .add(alice)
                .add(member(1, "bob").put("power", 100))
                .add(member(2, "charlie").put("power", 100));
        health.putArray("notConnected").add(member(1, "bob"));
        health.putArray("notVoting").add(member(2, "charlie").put("silentMillis", 812_000));

        assertThat(lines())
                .contains(
                        "  alice      power 100    last vote: notarize in view 21, 0 s ago",
                        "  bob        power 100    not connected",
                        "  charlie    power 100    connected, but has not voted for 812 s");

        health.putArray("wrongKey").add(member(1, "bob"));
        assertThat(lines()).contains("  bob        power 100    running with a key other than the one on chain");
    }

    @Test
    void toleratedFaultsAssumeThatTheLargestValidatorsAreByzantine() {
        validators.add(member(0, "alice").put("power", 10));
        List.of(1, 2, 3)
                .forEach(index -> validators.add(member(index, "v" + index).put("power", 100)));
        all.withObject("validators").put("toleratedPower", 103);
        assertThat(lines()).anyMatch(line -> line.endsWith("Byzantine faults tolerated: 1 of 4"));

        validators.remove(3);
        all.withObject("validators").put("toleratedPower", 69);
        assertThat(lines()).anyMatch(line -> line.endsWith("Byzantine faults tolerated: 0 of 3"));
    }

    @Test
    void aPartitionedPeerShowsWhenItWasLastSeen() {
        all.putObject("network")
                .putArray("peers")
                .add(Json.object()
                        .put("validator", "bob")
                        .put("direction", "inbound")
                        .put("finalizedHeight", 7)
                        .put("bytesIn", 999)
                        .put("bytesOut", 1_500)
                        .put("address", "10.0.0.2:30333")
                        .put("silentMillis", 14_200));

        assertThat(lines())
                .endsWith(
                        "  bob        inbound  height 7        in 999 B    out 1.5 kB   10.0.0.2:30333, last seen 14 s ago");
    }

    @Test
    void stoppedNodeAndValidatorWithoutItsKeyAreNotShownAsFullNodes() {
        health.put("signing", "STOPPED");
        assertThat(lines().get(0)).isEqualTo("node        a stopped node at http://localhost:9944");

        health.put("signing", "WRONG_KEY");
        assertThat(lines().get(0)).contains("a validator without its key");
    }

    @Test
    void anArmedHaltHeightIsShown() {
        assertThat(lines()).noneMatch(line -> line.startsWith("halt"));

        health.put("haltHeight", 900);

        assertThat(lines()).contains("halt        this node stops at height 900 (--halt-height)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"LEFT_BEHIND", "BEHIND", "CATCHING_UP", "UPGRADE_REQUIRED"})
    void aNodeThatIsBehindSaysNothingOfTheValidatorsOfItsOldSet(String progress) {
        health.put("progress", progress).putArray("notConnected").add(member(1, "bob"));
        validators.add(member(1, "bob"));

        assertThat(String.join("\n", lines())).contains("status unknown").doesNotContain("last vote:", "not connected");
    }

    @Test
    void aNodeThatIsLeftBehindSaysWhatToDo() {
        ObjectNode finding =
                health.put("summary", "Left behind").putArray("findings").addObject();
        finding.put("level", "critical").put("code", "left_behind");
        finding.put("text", "it is left behind").put("remedy", "use a snapshot");

        assertThat(lines())
                .containsSequence(
                        "health      Left behind",
                        "critical    left_behind it is left behind",
                        "            action      use a snapshot");
    }

    @Test
    void statusShowsTheVersionOfTheNodeNotOfTheCommand() {
        health.put("version", "0.0.7").put("commit", "04d68e57a1");

        assertThat(lines()).contains("version     0.0.7+04d68e57a1");
    }

    @Test
    void byteCountsAreAbbreviated() {
        assertThat(List.of(0L, 999L, 1_000L, 999_949L, 999_950L, 12_345_678L, Long.MAX_VALUE))
                .extracting(PeersCommand::bytes)
                .containsExactly("0 B", "999 B", "1.0 kB", "999.9 kB", "1.0 MB", "12.3 MB", "9.2 EB");
    }

    @Test
    void theBlockRateFollowsTheHeight() {
        state.put("finalizedHeight", 30).set("self", member(0, "alice"));
        StatusText text =
                new StatusText("http://node", PartialAnswers.parse(all, StatusText.Answers.class), Optional.empty());

        assertThat(text.lines(OptionalDouble.of(5))).contains("height      30 final, 5.0 blocks/s");
        assertThat(text.summary()).isEqualTo("alice: height 30, view 0/0, 0 peers");
    }

    @ParameterizedTest
    @CsvSource({
        "PT5M, within two hours",
        "PT47H, in about 47 hours",
        "P41DT3H, in about 41 days",
        "P1100D, in about 3 years"
    })
    void theDiskLineSaysWhenTheDiskWillBeFull(Duration left, String text) {
        assertThat(StatusText.diskSpace(new FreeSpace(80_000_000_000L, 5_200_000_000L, Optional.of(left.toMillis()))))
                .isEqualTo("80.0 GB free, with a reserve of 5.2 GB; at the present rate it is full " + text);
    }
}
