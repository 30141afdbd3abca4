package io.quorate.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.Signature;
import io.quorate.ledger.state.TreePages;
import io.quorate.node.config.Chains;
import io.quorate.node.snapshot.SnapshotContent.None;
import io.quorate.node.snapshot.SnapshotContent.Offer;
import io.quorate.node.snapshot.SnapshotContent.Part;
import io.quorate.node.snapshot.SnapshotContent.Query;
import io.quorate.node.snapshot.SnapshotContent.Request;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateKey;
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
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.storage.BasePath;
import io.quorate.storage.RocksBlockStore;
import io.quorate.storage.RocksLimits;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** network.md, Snapshots: which heights are served, and to whom. */
class SnapshotServerTest {
    private static final PeerId PEER = new PeerId("peer");
    private static final StateKey KEY = StateKey.of("height");

    @TempDir
    Path directory;

    private final Genesis genesis = Chains.load("local");
    private final BlockingQueue<Object> sent = new LinkedBlockingQueue<>();
    private final Network network = new Network() {
        @Override
        public void send(PeerId peer, Message message) {
            sent.add(SnapshotContent.decode(((SnapshotMessage) message).content()));
        }

        @Override
        public void broadcast(Message message) {}

        @Override
        public void penalize(PeerId peer, PeerFault peerFault, String reason) {
            sent.add(peerFault);
        }
    };

    private BasePath base;
    private RocksBlockStore store;
    private SnapshotServer server;
    private BlockId parent = Subject.NO_BLOCK;
    private long height;
    private long cpuNanos;
    private long cpuNanosAnAnswer;

    @BeforeEach
    void open() {
        base = BasePath.open(directory);
        store = RocksBlockStore.open(base, genesis.chain(), RocksLimits.SMALL, new TreePages());
        server = new SnapshotServer(
                store, genesis, 10, network, peer -> true, peer -> true, () -> 0, () -> cpuNanos += cpuNanosAnAnswer);
        store.onCommit(server::committed);
        commit(0, true);
    }

    @AfterEach
    void close() {
        server.close();
        store.close();
        base.close();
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
                Subject.finalize(Round.of(1, 1 + height), View.ZERO, parent),
                Signers.of(3, signers),
                List.of(Signature.of(new byte[64])));
        TreeMap<StateKey, Optional<byte[]>> changes = new TreeMap<>();
        changes.put(KEY, Optional.of(new byte[] {(byte) height}));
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

    private Object answer(SnapshotContent question) throws InterruptedException {
        server.received(PEER, new SnapshotMessage(SnapshotContent.encode(question)));
        return sent.poll(1, TimeUnit.MINUTES);
    }

    private long newest() throws InterruptedException {
        return ((Offer) answer(new Query(Height.ZERO))).header().height().number();
    }

    @Test
    void theFirstProvenBlockFromEachMultipleOnIsServedButOneAMinute() throws InterruptedException {
        while (height < 10) {
            commit(height, true);
        }
        assertThat(answer(new Query(Height.ZERO))).isEqualTo(new None(Height.ZERO));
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
    void aSnapshotStaysAsItWasWhileTheChainGoesOn() throws InterruptedException {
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
    void aRangeWithEntriesThatCannotBeProvenIsAFault() throws InterruptedException {
        assertThat(answer(new Request(new Height(10), new byte[] {0}, new byte[] {-1})))
                .isEqualTo(PeerFault.MALFORMED);
    }

    @Test
    void aShortAnswerThatTookLongUsesUpTheQuota() throws InterruptedException {
        cpuNanosAnAnswer = TimeUnit.MILLISECONDS.toNanos(100);
        assertThat(answer(new Query(Height.ZERO))).isEqualTo(new None(Height.ZERO));

        server.received(PEER, new SnapshotMessage(SnapshotContent.encode(new Query(Height.ZERO))));
        server.received(new PeerId("other"), new SnapshotMessage(new byte[] {-1}));
        assertThat(sent.poll(1, TimeUnit.MINUTES))
                .as("the second query is dropped")
                .isEqualTo(PeerFault.MALFORMED);
    }

    @Test
    void partsThatNobodyAskedForAreAFault() throws InterruptedException {
        server.received(PEER, new SnapshotMessage(new byte[100_000]));
        assertThat(sent.poll(1, TimeUnit.MINUTES)).isEqualTo(PeerFault.UNREQUESTED);
    }
}
