package io.quorate.protocol.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.Samples;
import io.quorate.protocol.consensus.Need;
import io.quorate.protocol.gossip.Peers;
import io.quorate.protocol.gossip.RecordingNetwork;
import io.quorate.protocol.gossip.TestParties;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Whatever stays missing is requested from ever more parties, in an order that no peer controls: consensus.md, Search.
 */
class SearchTest {
    private static final Samples SAMPLES = new Samples(1);
    private static final Need VOTES = new Need.OfRound(Round.of(1, 5), Need.Part.VOTES, Signers.none(1));
    private static final Need BLOCK = new Need.OfBlock(SAMPLES.blockId(), Optional.empty(), Signers.none(1));
    private static final Duration DELTA = Duration.ofMillis(256);

    private final Peers peers = new Peers();
    private final RecordingNetwork network = new RecordingNetwork();
    private final Search search = new Search(TestParties.byName(), network);

    private void connect(String... ids) {
        Stream.of(ids).forEach(id -> peers.connected(new PeerId(id), Optional.empty()));
    }

    /** Returns the peers that are asked during some ticks. */
    private List<String> ticks(int count, Need need) {
        network.sent.clear();
        for (int tick = 0; tick < count; tick++) {
            search.onTick(need, List.of(), peers.all(), DELTA, 1);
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
    void theIntervalAllowsHalfADeltaForTheBlockOfEachPartyThatWasAsked() {
        connect("1@a", "1@b", "1@c");

        assertThat(ticks(9, BLOCK)).hasSize(1);
        assertThat(ticks(8 + 4 - 1, BLOCK)).isEmpty();
        assertThat(ticks(1, BLOCK)).hasSize(2);
        assertThat(ticks(8 + 8 - 1, BLOCK)).isEmpty();
        assertThat(ticks(1, BLOCK)).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2.5", "3, 2.5", "4, 4.5", "7, 4.5", "8, 7.5", "15, 7.5", "16, 12.5", "99, 38.5"})
    void theLastPartyIsAskedAfterSoManyDeltas(int parties, double deltas) {
        IntStream.range(0, parties).forEach(party -> connect("1@" + party));
        int ticks = (int) (8 * deltas);

        ticks(ticks, BLOCK);
        assertThat(search.asked()).hasSizeLessThan(parties);
        ticks(1, BLOCK);
        assertThat(search.asked()).hasSize(parties);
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
