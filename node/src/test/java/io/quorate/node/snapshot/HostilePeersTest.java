package io.quorate.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.config.Chains;
import io.quorate.node.snapshot.ScriptedSync.Server;
import io.quorate.protocol.codec.SnapshotContent.None;
import io.quorate.protocol.codec.SnapshotContent.Offer;
import io.quorate.protocol.codec.SnapshotContent.Part;
import io.quorate.protocol.codec.SnapshotContent.Request;
import io.quorate.protocol.memory.Killed;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.sync.SyncStatus;
import io.quorate.protocol.types.Height;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** network.md, Snapshots: whatever some peers send, an honest one is enough, and is not penalized. */
class HostilePeersTest {
    private static final SyncStatus RESTORED = new SyncStatus.Restored(SnapshotSample.HEIGHT);

    private final ScriptedSync node = new ScriptedSync();
    private final SnapshotSample sample = node.sample;

    private static Part part(Request request, boolean last, List<StateEntry> entries) {
        return new Part(request.height(), request.from(), last, entries);
    }

    private void isPenalized(Consumer<Server> fault) {
        Server byzantine = node.bootnode();
        fault.accept(byzantine);
        node.bootnode();

        assertThat(node.run(10)).isEqualTo(RESTORED);
        assertThat(node.penalized).containsOnly(byzantine);
    }

    @Test
    void partsComeFromBootnodesAndValidatorsButNotFromUntrustedPeers() {
        Server untrusted = node.untrusted();
        List<Server> known = List.of(node.bootnode(), node.validator(1));

        assertThat(node.run(1)).isEqualTo(RESTORED);
        assertThat(known).allMatch(server -> !server.requests.isEmpty());
        assertThat(untrusted.requests).isEmpty();
        assertThat(node.penalized).isEmpty();
    }

    @Test
    void omittingEntriesIsPenalized() {
        isPenalized(server -> server.parts = request -> part(request, true, List.of()));
    }

    @Test
    void repeatingAnEntryIsPenalized() {
        isPenalized(server ->
                server.parts = request -> part(request, false, sample.entries().subList(0, 1)));
    }

    @Test
    void sendingOneEntryAtATimeIsPenalized() {
        isPenalized(server -> server.parts = request -> part(
                request, false, node.part(request).entries().stream().limit(1).toList()));
    }

    @Test
    void anOfferWithFalseValidatorsIsPenalized() {
        isPenalized(server -> server.reply = ScriptedSync.offering(new Offer(
                sample.offer().path(),
                sample.offer().block(),
                Chains.load("local").validators())));
    }

    @Test
    void anOfferWithoutAQuorumIsPenalized() {
        Offer offer = sample.offer();
        isPenalized(server -> server.reply = ScriptedSync.offering(
                new Offer(List.of(sample.finalized(offer.header(), 2)), offer.block(), offer.set())));
    }

    @Test
    void anUntrustedPeerWithANewerOfferIsNotPreferredToALateBootnode() {
        Server untrusted = node.untrusted();
        untrusted.reply = ScriptedSync.offering(sample.offer(SnapshotSample.HEIGHT.next()));
        Server bootnode = node.bootnode();
        bootnode.delayTicks = 30;
        node.eachTick = () -> bootnode.delayTicks = Math.max(0, bootnode.delayTicks - 1);

        assertThat(node.run(20)).isEqualTo(RESTORED);
        assertThat(untrusted.requests).isEmpty();
    }

    @Test
    void slowServerOfTheNewestSnapshotCannotStallTheDownload() {
        Server slow = node.validator(1);
        slow.reply = ScriptedSync.offering(sample.offer(SnapshotSample.HEIGHT.next()));
        slow.delayTicks = 19;
        node.eachTick = () -> slow.reconnects = slow.requests.size() == 5;
        node.validator(2);

        assertThat(node.run(80)).isEqualTo(RESTORED);
        assertThat(slow.requests).isNotEmpty();
        assertThat(node.penalized).isEmpty();
    }

    @Test
    void aSlowServerIsEnoughIfThereIsNoOther() {
        node.bootnode().delayTicks = 19;

        assertThat(node.run(1_000)).isEqualTo(RESTORED);
    }

    @Test
    void aSlowDownloadWithAnHonestServerIsNotGivenUpForANewerSnapshot() {
        Offer newer = sample.offer(SnapshotSample.HEIGHT.next());
        for (Server server : List.of(node.validator(1), node.validator(2))) {
            server.delayTicks = 19;
            server.parts = request -> {
                server.reply = ScriptedSync.offering(newer);
                return node.part(request);
            };
        }

        assertThat(node.run(1_000)).isEqualTo(RESTORED);
    }

    @Test
    void afterAnOmissionOnlyThreeServersOfSimilarLatencyScanTheState() {
        node.bootnode().parts = request -> part(request, true, List.of());
        List<Server> honest = Stream.generate(node::bootnode).limit(6).toList();
        honest.forEach(server -> server.delayTicks = 1);

        assertThat(node.run(60)).isEqualTo(RESTORED);
        // Each server may have got one request before the omission was noticed.
        assertThat(honest).filteredOn(server -> server.requests.size() > 1).hasSize(3);
    }

    @Test
    void aSnapshotThatItsServerHasDroppedIsReplacedByTheNextOne() {
        Server server = node.bootnode();
        server.reply = ScriptedSync.offering(sample.offer(new Height(500)));
        server.parts = request -> {
            server.reply = ScriptedSync.offering(sample.offer());
            boolean dropped = server.requests.size() > 5 && !request.height().equals(SnapshotSample.HEIGHT);
            return dropped ? new None(request.height()) : node.part(request);
        };

        assertThat(node.run(10)).isEqualTo(RESTORED);
        assertThat(node.penalized).isEmpty();
    }

    @Test
    void aKilledDownloadIsResumed() {
        Server server = node.bootnode();
        node.run(5);
        int whole = server.requests.size();
        node.staging.clear();
        node.disk.killAfter(whole);
        assertThatThrownBy(() -> node.run(5)).isInstanceOf(Killed.class);
        server.requests.clear();

        assertThat(node.run(5)).isEqualTo(RESTORED);
        assertThat(server.requests).hasSizeLessThan(whole * 3 / 4);
    }

    @Test
    void withoutPeersANewNodeFallsBackToBlocks() {
        assertThat(node.run(31)).isEqualTo(new SyncStatus.Following());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aServerThatReconnectsDoesNotPassForOneThatWasNeverTried(boolean ofMembers) {
        Server byzantine = node.untrusted();
        Server honest = node.untrusted();
        if (ofMembers) {
            byzantine.member = Optional.of("mallory");
            honest.member = Optional.of("acme");
        }
        byzantine.reply = ScriptedSync.offering(sample.offer(SnapshotSample.HEIGHT.next()));
        byzantine.parts = request -> new None(request.height());
        byzantine.reconnects = true;

        assertThat(node.run(120)).isEqualTo(RESTORED);
        assertThat(byzantine.requests).hasSize(1);
    }
}
