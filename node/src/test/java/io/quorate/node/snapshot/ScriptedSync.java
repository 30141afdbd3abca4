package io.quorate.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.config.Chains;
import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.codec.SnapshotContent.Offer;
import io.quorate.protocol.codec.SnapshotContent.Part;
import io.quorate.protocol.codec.SnapshotContent.Reply;
import io.quorate.protocol.codec.SnapshotContent.Request;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.limits.WorkClocks;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.memory.MemoryDisk;
import io.quorate.protocol.memory.MemoryStaging;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.EpochRules;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.StagingStore.Beginning;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.sync.Restoration;
import io.quorate.protocol.sync.SnapshotSync;
import io.quorate.protocol.sync.SyncConfig;
import io.quorate.protocol.sync.SyncStatus;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Message.SnapshotMessage;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.ValidatorSet;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A {@link SnapshotSync} among scripted peers, in virtual time. Unless a test changes them, they are honest and have
 * pruned.
 */
final class ScriptedSync implements Network {
    static final int PART_BYTES = 512;

    SnapshotSample sample = new SnapshotSample(Chains.load("local4"));
    final MemoryBlockStore store = new MemoryBlockStore();
    final MemoryDisk disk = new MemoryDisk();
    final MemoryStaging staging = new MemoryStaging(disk);
    final List<Server> penalized = new ArrayList<>();
    SyncConfig.History history = SyncConfig.History.DISCARD;
    Optional<TrustedBlock> trusted = Optional.empty();
    Optional<Height> haltHeight = Optional.empty();
    BlockTime now = sample.genesis().time().plus(Duration.ofHours(1));
    Runnable eachTick = () -> {};
    EpochRules rules = EpochRules.of(sample.genesis());

    private final Map<PeerId, Server> servers = new TreeMap<>();
    private final Map<Integer, Deque<Input>> arrivals = new TreeMap<>();
    private int tick;

    /** The number of ticks for which the node's thread had to wake. */
    int wakeUps;

    private int asleepTicks;

    final class Server {
        final List<Request> requests = new ArrayList<>();
        Optional<PublicKey> key = Optional.empty();
        Optional<String> member = Optional.empty();
        boolean configured;
        int delayTicks;
        boolean reconnects;
        Reply reply = offering(sample.offer());
        Function<Request, SnapshotContent> parts = ScriptedSync.this::part;
    }

    static Reply offering(Offer offer) {
        Height height = offer.header().height();
        return new Reply(height, height, Optional.of(offer), Optional.empty(), List.of());
    }

    Part part(Request request) {
        return Part.read(sample.state(), request, PART_BYTES);
    }

    /** Adds a peer. Peers reply in the order in which they were added. */
    Server untrusted() {
        Server server = new Server();
        servers.put(new PeerId("peer" + servers.size()), server);
        return server;
    }

    Server bootnode() {
        Server server = untrusted();
        server.configured = true;
        return server;
    }

    Server validator(int index) {
        Server server = untrusted();
        server.key = Optional.of(
                sample.genesis().validators().validators().get(index).key());
        return server;
    }

    /** Gives the node a last final block, after which these are the validators. */
    void isAt(long height, Duration sinceGenesis, ValidatorSet set) {
        BlockHeader header =
                sample.header(new Height(height), sample.genesis().time().plus(sinceGenesis));
        Block block = Block.of(header, List.of());
        EpochStart epoch =
                new EpochStart(header.epoch(), header.parent(), Height.ZERO, header.time(), header.stateRoot(), set);
        store.restore(
                Optional.of(new Beginning(sample.first(), block, epoch, List.of())),
                List.of(new Commit(
                        block,
                        List.of(),
                        StateChanges.NONE,
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of())));
    }

    /** Starts the node as validator 0, and returns its status after some time. */
    SyncStatus run(int seconds) {
        arrivals.clear();
        asleepTicks = 0;
        SnapshotSync sync = new SnapshotSync(
                new SyncConfig(sample.genesis(), history, trusted, haltHeight, SyncConfig.TICK, PART_BYTES),
                () -> rules,
                SnapshotSample.SCHEME,
                store,
                new Restoration(sample::first, sample.layout(), staging),
                this,
                new PeerLimits(new LimitTree(WorkClocks.of(() -> 0)), this::scope),
                peer -> server(peer).configured,
                sample.genesis().validators().validators().get(0).key()::equals);
        servers.forEach((id, server) -> sync.step(now, new Input.Connected(id, server.key)));
        for (tick = 0; tick < 4 * seconds; tick++) {
            now = now.plus(SyncConfig.TICK);
            eachTick.run();
            servers.forEach((id, server) -> {
                if (server.reconnects) {
                    sync.step(now, new Input.Disconnected(id));
                    sync.step(now, new Input.Connected(id, server.key));
                }
            });
            wakeUps += asleepTicks == 0 ? 1 : 0;
            sync.step(now, new Input.Fired(new Timer.Tick()));
            while (!arriving(0).isEmpty()) {
                sync.step(now, arriving(0).remove());
            }
            asleepTicks = sync.ticksToNextAction() - 1;
        }
        return sync.status();
    }

    private Deque<Input> arriving(int delay) {
        return arrivals.computeIfAbsent(tick + delay, at -> new ArrayDeque<>());
    }

    private ResourceScope scope(PeerId peer) {
        return server(peer)
                .member
                .map(ResourceScope::nodesOf)
                .orElse(ResourceScope.publicHost("network", "host"))
                .connection(peer.text());
    }

    private Server server(PeerId peer) {
        return Objects.requireNonNull(servers.get(peer));
    }

    @Override
    public void send(PeerId peer, Message message) {
        assertThat(asleepTicks)
                .as("ticks that the node said it would sleep through")
                .isZero();
        Server server = server(peer);
        SnapshotContent reply = server.reply;
        if (SnapshotContent.decode(((SnapshotMessage) message).content()) instanceof Request request) {
            server.requests.add(request);
            reply = server.parts.apply(request);
        }
        arriving(server.delayTicks).add(Ingress.snapshot(peer, new SnapshotMessage(SnapshotContent.encode(reply))));
    }

    @Override
    public void broadcast(Message message) {}

    @Override
    public void penalize(PeerId peer, PeerFault fault, String reason) {
        penalized.add(server(peer));
    }
}
