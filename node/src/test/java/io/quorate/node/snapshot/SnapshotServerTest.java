package io.quorate.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.ModuleSource;
import io.quorate.chain.snapshot.ChainSnapshots;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.Signature;
import io.quorate.node.config.Chains;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Settings;
import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.codec.SnapshotContent.None;
import io.quorate.protocol.codec.SnapshotContent.Part;
import io.quorate.protocol.codec.SnapshotContent.Query;
import io.quorate.protocol.codec.SnapshotContent.Reply;
import io.quorate.protocol.codec.SnapshotContent.Request;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.limits.WorkClocks;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.sync.Retention;
import io.quorate.protocol.sync.SnapshotPolicy;
import io.quorate.protocol.sync.SnapshotServer;
import io.quorate.protocol.sync.SyncConfig;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Message.SnapshotMessage;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** network.md, Snapshots: which heights are served, and to whom. */
class SnapshotServerTest {
    private static final PeerId PEER = new PeerId("peer");
    private static final Query QUERY = new Query(Height.ZERO, new Epoch(1), Height.ZERO, Height.ZERO, true);
    private static final StateKey KEY = StateKey.of("height");

    private final Genesis genesis = Chains.load("local");
    private final Deque<Object> sent = new ArrayDeque<>();
    private final Network network = new Network() {
        @Override
        public void send(PeerId peer, Message message) {
            nanos += nanosPerAnswer;
            sent.add(SnapshotContent.decode(((SnapshotMessage) message).content()));
        }

        @Override
        public void broadcast(Message message) {}

        @Override
        public void penalize(PeerId peer, PeerFault peerFault, String reason) {
            sent.add(peerFault);
        }
    };

    private final MemoryBlockStore store = new MemoryBlockStore();
    private final SnapshotPolicy policy = new SnapshotPolicy(store, genesis, 10, Duration.ofMinutes(1));
    private final Retention retention = new Retention(store, genesis::blockInterval, 5, 1);
    private SnapshotServer server;
    private BlockId parent = VoteSubject.NO_BLOCK;
    private long height;
    private long nanos;
    private long nanosPerAnswer;
    private int longEntries;
    private long stateBytes;

    @BeforeEach
    void open() {
        server = new SnapshotServer(
                new SyncConfig(genesis, SyncConfig.History.KEEP, Optional.empty(), Optional.empty()),
                store,
                new ChainSnapshots(genesis, ModuleSource.of(List.of())),
                network,
                new PeerLimits(
                        new LimitTree(WorkClocks.of(() -> nanos)),
                        peer -> (peer.text().startsWith(PEER.text())
                                        ? ResourceScope.validatorOf("bob")
                                        : ResourceScope.publicHost("network", "host"))
                                .connection(peer.text())));
        store.onCommit(
                commit -> policy.take().ifPresent(head -> server.add(head.block(), store.sortedState(), stateBytes)));

        commit(0, true);
    }

    /** Commits the next block, which stores its height in the state. */
    private void commit(long seconds, boolean certified) {
        Hash set = genesis.validators().hash();
        Epoch epoch = new Epoch(height == 0 ? 0 : 1);
        BlockTime time = new BlockTime(1_000 * seconds);
        BlockHeader header = new BlockHeader(
                BlockHeader.VERSION,
                genesis.chain(),
                epoch,
                new Height(height),
                parent,
                new ValidatorIndex(0),
                time,
                0,
                0,
                0,
                MerkleTree.root(List.of()),
                set,
                set,
                set,
                set);
        Block block = Block.of(header, List.of());
        parent = block.id();
        BitSet signers = new BitSet();
        signers.set(0);
        Certificate certificate = new Certificate(
                VoteSubject.finalize(Round.of(1, 1 + height), View.ZERO, parent),
                Signers.of(3, signers),
                List.of(Signature.of(new byte[64])));
        TreeMap<StateKey, Optional<byte[]>> changes = new TreeMap<>();
        changes.put(KEY, Optional.of(new byte[] {(byte) height}));
        for (int entry = 0; entry < longEntries; entry++) {
            changes.put(StateKey.of("long " + entry), Optional.of(new byte[64 * 1024]));
        }
        store.commit(new Commit(
                block,
                List.of(),
                new StateChanges(changes),
                List.of(),
                certified ? Optional.of(certificate) : Optional.empty(),
                height > 0
                        ? Optional.empty()
                        : Optional.of(
                                new EpochStart(new Epoch(1), parent, Height.ZERO, time, set, genesis.validators())),
                List.of()));
        height++;
    }

    private Object answer(SnapshotContent question) {
        send(PEER, question);
        return sent.removeLast();
    }

    private void send(PeerId from, SnapshotContent question) {
        server.step(Ingress.snapshot(from, new SnapshotMessage(SnapshotContent.encode(question))));
    }

    private long newest() {
        return ((Reply) answer(QUERY))
                .offer()
                .map(offer -> offer.header().height().number())
                .orElse(0L);
    }

    private void growTo(long last) {
        while (height <= last) {
            commit(10 * height, true);
        }
    }

    private void pass(int seconds) {
        for (int tick = 0; tick < 4 * seconds; tick++) {
            nanos += TimeUnit.MILLISECONDS.toNanos(250);
            server.step(new Input.Fired(new Timer.Tick()));
        }
    }

    private long oldestAfterPruning(boolean diskLow) {
        do {
            retention
                    .step(new Retention.Demand(store.height(), server.oldest(), false, diskLow))
                    .ifPresent(store::prune);
        } while (retention.hasMore());
        return store.oldest().number();
    }

    @Test
    void partsGrowWhileThePeerAsksPromptlyAndBeginAgainAfterAPause() {
        growTo(9);
        longEntries = 40;
        growTo(10);
        Request request = new Request(
                new Height(10), StateKey.of("long").toBytes(), StateKey.of("m").toBytes());
        IntSupplier entries = () -> ((Part) answer(request)).entries().size();

        assertThat(IntStream.generate(entries).limit(5).boxed().toList()).containsExactly(4, 8, 16, 32, 32);
        pass(1);
        assertThat(entries.getAsInt()).isEqualTo(4);
    }

    /** A node of 0.3.0 has a spacing of one minute. The hour begins after the first snapshot of the chain. */
    @Test
    @Tag("full")
    void anHourOfLoadHasSixOffersAtHeightsThatOlderNodesOfferToo() {
        NodeConfig.Storage usual = NodeConfig.of(
                        Settings.of(Optional.empty(), Map.of(), Map.of("chain", "local")),
                        Map.of("XDG_DATA_HOME", "/data"))
                .storage();
        int interval = usual.servedSnapshotInterval();
        SnapshotPolicy current = new SnapshotPolicy(store, genesis, interval, usual.snapshotSpacing());
        SnapshotPolicy older = new SnapshotPolicy(store, genesis, interval, Duration.ofMinutes(1));
        List<Long> offers = new ArrayList<>();
        List<Long> olderOffers = new ArrayList<>();
        store.onCommit(commit -> {
            current.take().filter(head -> height > interval).ifPresent(head -> offers.add(height));
            older.take().filter(head -> height > interval).ifPresent(head -> olderOffers.add(height));
        });

        int blocksPerSecond = 20;
        while (height <= interval + 3_600 * blocksPerSecond) {
            commit(height / blocksPerSecond, true);
        }

        assertThat(olderOffers).hasSize(60);
        assertThat(offers).hasSize(6).isSubsetOf(olderOffers);
    }

    /** The operator may ask for a snapshot just when one is scheduled. */
    @Test
    void aSecondSnapshotOfOneBlockKeepsTheLeaseOfTheFirst() {
        growTo(10);
        assertThat(newest()).isEqualTo(10);

        server.add(store.head().orElseThrow().block(), store.sortedState(), stateBytes);
        growTo(20);

        assertThat(server.oldest()).contains(new Height(10));
        assertThat(server.offered()).contains(new Height(20));
    }

    @Test
    void firstProvenBlockOfEachIntervalIsServedAtMostOncePerMinute() {
        while (height < 10) {
            commit(height, true);
        }
        assertThat(newest()).isZero();
        commit(70, false);
        commit(71, false);
        commit(72, true);
        assertThat(newest()).isEqualTo(12);
        while (height <= 25) {
            commit(80, true);
        }
        assertThat(newest()).as("20 is of the same minute as 10").isEqualTo(12);
        while (height <= 35) {
            commit(130, true);
        }
        assertThat(newest()).isEqualTo(30);
    }

    @Test
    void aSnapshotStaysAsItWasWhileTheChainGoesOn() {
        while (height <= 15) {
            commit(100, true);
        }
        Part part = (Part) answer(new Request(new Height(10), KEY.toBytes(), new byte[] {-1}));
        assertThat(part.last()).isTrue();
        assertThat(part.entries()).singleElement().satisfies(entry -> {
            assertThat(entry.key()).isEqualTo(KEY);
            assertThat(entry.value()).containsExactly(10);
        });
        assertThat(answer(new Request(new Height(11), KEY.toBytes(), new byte[] {-1})))
                .isEqualTo(new None(new Height(11)));
    }

    @Test
    void aRangeWithEntriesThatCannotBeProvenIsAFault() {
        assertThat(answer(new Request(new Height(10), new byte[] {0}, new byte[] {-1})))
                .isEqualTo(PeerFault.MALFORMED);
    }

    @Test
    void aShortAnswerThatTookLongUsesUpTheQuota() {
        nanosPerAnswer = TimeUnit.SECONDS.toNanos(1);
        send(PEER, QUERY);
        send(PEER, QUERY);

        assertThat(sent).hasSize(1);

        pass(3);
        assertThat(sent).as("the second request has waited").hasSize(2);
    }

    @Test
    void theBlocksAfterASnapshotStayUntilItsLeaseEnds() {
        growTo(12);
        assertThat(newest()).isEqualTo(10);
        growTo(39);
        pass(59);
        assertThat(oldestAfterPruning(false)).isEqualTo(10);

        pass(1);
        assertThat(oldestAfterPruning(false)).as("the newest snapshot").isEqualTo(30);
        assertThat(oldestAfterPruning(true)).as("on a full disk").isEqualTo(35);
    }

    @Test
    void noPeerHoldsBlocksForMoreThanAnHour() {
        growTo(12);
        assertThat(newest()).isEqualTo(10);
        growTo(29);
        for (int seconds = 0; seconds < 3_600; seconds += 30) {
            assertThat(answer(new Request(new Height(10), KEY.toBytes(), new byte[] {-1})))
                    .isInstanceOf(Part.class);
            pass(30);
        }

        assertThat(oldestAfterPruning(false)).isEqualTo(20);
    }

    @Test
    void aLargeStateIsHeldForAsLongAsItTakesToFetchAndInstall() {
        stateBytes = 900_000_000;
        growTo(12);
        assertThat(newest()).isEqualTo(10);
        growTo(29);
        for (int seconds = 0; seconds < 7_200; seconds += 120) {
            assertThat(answer(new Request(new Height(10), KEY.toBytes(), new byte[] {-1})))
                    .as("after %d s", seconds)
                    .isInstanceOf(Part.class);
            pass(120);
        }

        assertThat(server.oldest()).contains(new Height(20));
    }

    @Test
    void aNearlyFullDiskEndsAllLeases() {
        growTo(12);
        assertThat(newest()).isEqualTo(10);
        growTo(29);

        server.dropSuperseded();

        assertThat(server.oldest()).contains(new Height(20));
    }

    @Test
    void untrustedPeersCannotDisplaceTheSnapshotThatAValidatorFetches() {
        growTo(12);
        assertThat(newest()).isEqualTo(10);
        for (int last = 20; last < 100; last += 10) {
            growTo(last);
            send(new PeerId("untrusted"), QUERY);
        }

        assertThat(server.oldest()).contains(new Height(10));
        assertThat(answer(new Request(new Height(60), KEY.toBytes(), new byte[] {-1})))
                .isInstanceOf(None.class);
    }

    @Test
    void aRunningNodeIsOfferedASnapshotOnlyIfItsNextBlockIsPruned() {
        growTo(19);
        assertThat(oldestAfterPruning(false)).isEqualTo(10);

        for (int head : List.of(8, 9)) {
            Reply reply = (Reply) answer(new Query(new Height(head), new Epoch(1), Height.ZERO, Height.ZERO, false));
            assertThat(reply.offer().isPresent()).isEqualTo(head == 8);
        }
    }

    @Test
    void newNodeKeysDoNotRenewTheQuotaOfAValidator() {
        nanosPerAnswer = TimeUnit.SECONDS.toNanos(1);
        for (int key = 0; key < 10; key++) {
            PeerId peer = new PeerId(PEER.text() + key);
            send(peer, QUERY);
        }

        assertThat(sent).hasSize(1);
    }
}
