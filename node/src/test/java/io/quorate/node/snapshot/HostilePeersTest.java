package io.quorate.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.config.Chains;
import io.quorate.node.snapshot.SnapshotContent.None;
import io.quorate.node.snapshot.SnapshotContent.Offer;
import io.quorate.node.snapshot.SnapshotContent.Part;
import io.quorate.node.snapshot.SnapshotContent.Query;
import io.quorate.node.snapshot.SnapshotContent.Request;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Message.SnapshotMessage;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.storage.BasePath;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** network.md, Snapshots: whatever some peers send, an honest one is enough, and is not banned. */
class HostilePeersTest {
    private static final PeerId HONEST = new PeerId("honest");
    private static final PeerId HOSTILE = new PeerId("hostile");

    @TempDir
    Path directory;

    private final SnapshotSample sample = new SnapshotSample();
    private final List<PeerId> penalized = new ArrayList<>();
    private final List<SnapshotContent> sent = new ArrayList<>();
    /** What the hostile peer offers. It answers first. */
    private Offer offered = sample.offer();

    private boolean honestIsNamed = true;
    private boolean hostileIsNamed;
    private Optional<PublicKey> hostileKey = Optional.empty();
    private int unansweredQueries;
    private List<PeerId> connected = List.of(HOSTILE, HONEST);

    /** Answers at once. */
    private final class Peers implements Network {
        private final Function<Request, SnapshotContent> hostile;
        private final SnapshotSync sync;

        Peers(Restoration restoration, Function<Request, SnapshotContent> hostile) {
            this.hostile = hostile;
            sync = new SnapshotSync(
                    restoration,
                    this,
                    () -> connected,
                    peer -> peer.equals(HONEST) ? honestIsNamed : hostileIsNamed,
                    peer -> hostileKey.filter(key -> peer.equals(HOSTILE)));
        }

        @Override
        public void send(PeerId peer, Message message) {
            SnapshotContent question = SnapshotContent.decode(((SnapshotMessage) message).content());
            sent.add(question);
            if (peer.equals(HONEST) && question instanceof Query && unansweredQueries-- > 0) {
                return;
            }
            SnapshotContent answer = peer.equals(HOSTILE) ? offered : sample.offer();
            if (question instanceof Request request) {
                answer = peer.equals(HOSTILE) ? hostile.apply(request) : part(request);
            }
            sync.received(peer, new SnapshotMessage(SnapshotContent.encode(answer)));
        }

        @Override
        public void broadcast(Message message) {}

        @Override
        public void penalize(PeerId peer, PeerFault peerFault, String reason) {
            penalized.add(peer);
        }
    }

    private Part part(Request request) {
        StateRange range = new StateRange(request.from(), request.to());
        return part(
                request,
                true,
                sample.entries().stream()
                        .filter(entry -> range.contains(entry.key()))
                        .toList());
    }

    private static Part part(Request request, boolean last, List<StateEntry> entries) {
        return new Part(request.height(), request.from(), last, entries);
    }

    /** Fetches from an honest and a hostile peer, and checks that only the latter is found guilty. */
    private void completesInSpiteOf(Function<Request, SnapshotContent> hostile) throws InterruptedException {
        hostileIsNamed = true;
        try (BasePath base = BasePath.open(directory);
                Restoration restoration = Restoration.open(sample.genesis(), SnapshotSample.SCHEME, base)) {
            assertThat(new Peers(restoration, hostile).sync.run()).isTrue();
        }
        assertThat(penalized).containsOnly(HOSTILE);
        assertThat(directory.resolve("db/CURRENT")).exists();
    }

    @Test
    void thePartsComeFromBootnodesAndValidatorsTogether() throws InterruptedException {
        hostileKey = Optional.of(offered.set().validators().get(0).key());
        List<Request> ofOnePeer = new ArrayList<>();
        try (BasePath base = BasePath.open(directory);
                Restoration restoration = Restoration.open(sample.genesis(), SnapshotSample.SCHEME, base)) {
            Peers peers = new Peers(restoration, request -> {
                ofOnePeer.add(request);
                return part(request);
            });
            assertThat(peers.sync.run()).isTrue();
        }
        assertThat(ofOnePeer).isNotEmpty();
        assertThat(sent).filteredOn(Request.class::isInstance).hasSizeGreaterThan(ofOnePeer.size());
        assertThat(penalized).isEmpty();
    }

    @Test
    void aPeerThatLeavesOutAllIsFoundOut() throws InterruptedException {
        completesInSpiteOf(request -> part(request, true, List.of()));
    }

    /** It could answer just in time, for hours. */
    @Test
    void aStrangerIsAskedForNoPartOfASnapshotThatABootnodeOffers() throws InterruptedException {
        try (BasePath base = BasePath.open(directory);
                Restoration restoration = Restoration.open(sample.genesis(), SnapshotSample.SCHEME, base)) {
            Peers peers = new Peers(restoration, request -> {
                throw new AssertionError("the stranger was asked");
            });
            assertThat(peers.sync.run()).isTrue();
        }
        assertThat(penalized).isEmpty();
    }

    /** The node would wait half a minute for each such peer. This one would answer, and be penalized. */
    @Test
    void aPeerThatHasLeftIsNotAskedForTheWholeState() throws InterruptedException {
        hostileIsNamed = true;
        honestIsNamed = false;
        try (BasePath base = BasePath.open(directory);
                Restoration restoration = Restoration.open(sample.genesis(), SnapshotSample.SCHEME, base)) {
            Peers peers = new Peers(restoration, request -> {
                connected = List.of(HONEST);
                return part(request, true, List.of());
            });
            assertThat(peers.sync.run()).isTrue();
        }
        assertThat(connected).containsOnly(HONEST);
        assertThat(penalized).isEmpty();
    }

    @Test
    void aPeerThatRepeatsAnEntryForEverIsFoundOut() throws InterruptedException {
        StateEntry root = sample.entries().get(0);
        completesInSpiteOf(request -> part(request, false, List.of(root)));
    }

    @Test
    void aPeerThatSendsOneEntryAtATimeIsFoundOut() throws InterruptedException {
        completesInSpiteOf(request -> {
            List<StateEntry> entries = part(request).entries();
            return part(request, false, entries.subList(0, Math.min(1, entries.size())));
        });
    }

    /** Only the whole state shows which validators are the right ones. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOfferWithFalseValidatorsDoesNotSpoilTheSameSnapshotOfOthers(boolean named) throws InterruptedException {
        honestIsNamed = named;
        offered =
                new Offer(offered.path(), offered.block(), Chains.load("local4").validators());
        assertThat(offered.set()).isNotEqualTo(sample.offer().set());

        try (BasePath base = BasePath.open(directory);
                Restoration restoration = Restoration.open(sample.genesis(), SnapshotSample.SCHEME, base)) {
            assertThat(new Peers(restoration, this::part).sync.run()).isTrue();
        }
        assertThat(penalized).doesNotContain(HONEST);
    }

    /** Anybody can show the header of a certified block. */
    @Test
    void aStrangerThatOffersTheNewestSnapshotAndHasNoneIsNotPreferred() throws InterruptedException {
        offered = sample.offer(SnapshotSample.HEIGHT.next());
        unansweredQueries = 8; // the bootnode is busy for longer than a node waits for a second offer
        try (BasePath base = BasePath.open(directory);
                Restoration restoration = Restoration.open(sample.genesis(), SnapshotSample.SCHEME, base)) {
            assertThat(new Peers(restoration, request -> new None(request.height())).sync.run())
                    .isTrue();
            assertThat(sent)
                    .noneMatch(question -> question instanceof Request request
                            && request.height().equals(offered.header().height()));
        }
    }

    @Test
    void aPeerThatAlsoLooksForASnapshotIsToldThatThereIsNone() {
        try (BasePath base = BasePath.open(directory);
                Restoration restoration = Restoration.open(sample.genesis(), SnapshotSample.SCHEME, base)) {
            SnapshotMessage query = new SnapshotMessage(SnapshotContent.encode(new Query(Height.ZERO)));
            new Peers(restoration, this::part).sync.received(HOSTILE, query);
        }
        assertThat(sent).containsExactly(new None(Height.ZERO));
    }

    @Test
    void onlyAnswersAreAccepted() throws InterruptedException {
        try (BasePath base = BasePath.open(directory);
                Restoration restoration = Restoration.open(sample.genesis(), SnapshotSample.SCHEME, base)) {
            Peers peers = new Peers(restoration, this::part);
            SnapshotMessage junk = new SnapshotMessage(new byte[1000]);
            for (int i = 0; i < 100; i++) {
                peers.sync.received(new PeerId("stranger"), junk);
                peers.sync.received(HOSTILE, junk);
            }
            assertThat(peers.sync.run()).isTrue();
        }
        assertThat(penalized).isEmpty();
    }
}
