package io.quorate.protocol.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.Samples;
import io.quorate.protocol.consensus.Need;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.StorageBudget;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Whatever stays missing is requested from ever more parties, in an order that no peer controls: consensus.md, Search.
 */
class SearchesTest {
    private static final Samples SAMPLES = new Samples(1);
    private static final Need VOTES = new Need.OfRound(Round.of(1, 5), Need.Part.VOTES);
    private static final Need BLOCK = new Need.OfBlock(SAMPLES.blockId(), Optional.empty());
    private static final ValidatorSet SET =
            ValidatorSet.of(List.of(new Validator(PublicKey.of(new byte[] {1}), new VotingPower(1))));
    private static final Parameters PARAMETERS = new Parameters(
            Duration.ofMillis(256),
            Duration.ofSeconds(1),
            Duration.ofHours(1),
            Parameters.MAX_LIMITS,
            500,
            100,
            StorageBudget.DEFAULT);

    private final Peers peers = new Peers();
    private final RecordingNetwork network = new RecordingNetwork();
    private final Searches searches =
            new Searches(peers, TestParties.byName(), network);

    private void connect(String... ids) {
        Stream.of(ids).forEach(id -> peers.connected(new PeerId(id), Optional.empty()));
    }

    /** Returns the peers that are asked during some ticks. */
    private List<String> ticks(int count, Need... needs) {
        network.sent.clear();
        for (int tick = 0; tick < count; tick++) {
            searches.onTick(List.of(needs), PARAMETERS, SET);
        }
        return network.sent.stream().map(sent -> sent.to().text()).toList();
    }

    @Test
    void afterDeltaTheNumberOfPartiesDoublesUntilAllAreAskedForEver() {
        connect("5@a", "4@b", "3@c", "2@d", "1");

        assertThat(ticks(8, VOTES)).isEmpty();
        assertThat(ticks(8, VOTES)).containsExactly("5@a");
        assertThat(ticks(8, VOTES)).containsExactly("4@b", "3@c");
        assertThat(ticks(8, VOTES)).containsExactly("2@d", "1", "5@a", "4@b");
        for (int attempt = 0; attempt < 100; attempt++) {
            assertThat(ticks(8, VOTES)).hasSize(5).doesNotHaveDuplicates();
        }
    }

    @Test
    void theIntervalAllowsForTheTransferOfTheLargestBlockFromEachPartyThatWasAsked() {
        connect("1@a", "1@b", "1@c");

        assertThat(ticks(9, BLOCK)).hasSize(1);
        assertThat(ticks(8 + 32 - 1, BLOCK)).isEmpty();
        assertThat(ticks(1, BLOCK)).hasSize(2);
        assertThat(ticks(8 + 64 - 1, BLOCK)).isEmpty();
        assertThat(ticks(1, BLOCK)).hasSize(3);
    }

    @Test
    void aBlockIsReportedWithThePartiesThatWereAskedUntilItIsNoLongerNeeded() {
        connect("1@a", "2@a", "1");
        ticks(8, BLOCK, VOTES);
        assertThat(searches.missingBlocks()).isEmpty();

        ticks(1, BLOCK, VOTES);
        assertThat(searches.missingBlocks())
                .containsExactly(new MissingBlock(Optional.of(((Need.OfBlock) BLOCK).block()), List.of("a")));
        ticks(500, BLOCK);
        assertThat(searches.missingBlocks().get(0).asked()).containsExactly("a", "the public");

        ticks(1);
        assertThat(searches.missingBlocks()).isEmpty();
    }

    @Test
    void aSearchEndsWithItsNeed() {
        connect("1@a");
        ticks(9, VOTES);

        assertThat(ticks(100)).isEmpty();
        assertThat(searches.isIdle()).isTrue();
    }

    @Test
    void aNeedThatIsListedTwiceHasOneSearch() {
        connect("1@a", "1@b");

        assertThat(ticks(9, VOTES, VOTES)).containsExactly("1@a");
    }

    @Test
    void aMemberHasOneTurnHoweverManyKeysItUses() {
        connect("7@a", "8@a", "9@a", "z@b", "z@c");
        assertThat(ticks(9, VOTES)).containsExactly("7@a");

        peers.disconnected(new PeerId("7@a"));
        connect("6@a");

        assertThat(ticks(8, VOTES)).containsExactly("z@b", "z@c");
    }

    @ParameterizedTest
    @ValueSource(strings = {"@a", ""})
    void aLastingRouteKeepsItsTurnsWhileAnotherOfItsPartyIsReplacedAgainAndAgain(String party) {
        connect("lasting" + party);
        ticks(8, VOTES);
        List<String> asked = new ArrayList<>();
        for (int key = 99; key > 79; key--) {
            connect(key + party);
            asked.addAll(ticks(8, VOTES));
            peers.disconnected(new PeerId(key + party));
        }

        assertThat(asked).hasSize(20).filteredOn(("lasting" + party)::equals).hasSize(10);
    }
}
