package io.quorate.node.rpc.methods;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.observe.LeaderClocks;
import io.quorate.node.observe.PeerSummary;
import io.quorate.node.observe.Progress;
import io.quorate.node.observe.WaitingText;
import io.quorate.api.json.Doc;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.api.json.Values;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The methods {@code consensus.quorum}, a quorum calculator, and {@code consensus.health}. */
final class QuorumMethods {
    private static final int MAX_NODES = 10_000;

    private final NodeService node;
    private final Members names;
    private final InstantSource clock;

    QuorumMethods(NodeService node, Members names, InstantSource clock) {
        this.node = node;
        this.names = names;
        this.clock = clock;
    }

    private record Quorums(
            @Doc("number of nodes, n") long activeNodes,

            @Doc("votes that decide by majority: floor(n/2) + 1")
            long minimum,

            @Doc("floor(3n/4) + 1") long optimal,

            @Doc("votes that make a block final: ceil(2n/3)")
            VotingPower finality,

            @Doc("how many may be offline while blocks still become final")
            long toleratedCrashes,

            @Doc("how many may be Byzantine: the largest f with 3f < n")
            VotingPower toleratedByzantine,

            @Doc("timeout of a view that starts now") long expectedTimeoutMillis) {}

    @RpcFunction("consensus.quorum")
    @Doc("The quorum calculator: for a number of nodes with equal power, how many make a quorum and how many may fail.")
    Quorums quorum(
            @Doc("number of nodes")
                    @Values(min = 1, max = MAX_NODES, fallback = "the size of the current validator set")
                    Optional<Long> activeNodes) {
        ReplicaSnapshot snapshot = node.consensus();
        long nodes = activeNodes.orElse((long) snapshot.epoch().set().size());
        VotingPower total = new VotingPower(nodes);
        // ledger.md, Weights: the formulas of the calculator
        return new Quorums(
                nodes,
                nodes / 2 + 1,
                3 * nodes / 4 + 1,
                total.leastQuorum(),
                nodes - total.leastQuorum().units(),
                total.toleratedByzantine(),
                snapshot.viewTimer().toMillis());
    }

    private record Health(
            @Doc("whether the node follows the chain, and knows of no damage in its database")
            boolean healthy,

            @Doc("why the node is not healthy") Optional<String> reason,

            @Doc("following the chain, not catching up, and signing if it is a validator")
            boolean ready,

            @Doc("whether new blocks become final; false while this node catches up on old ones")
            boolean finalizing,

            @Doc("STARTING, FINALIZING, CATCHING_UP, BEHIND, LEFT_BEHIND, STALLED, DISK_STALLED or STOPPED")
            String progress,

            @Doc("NO_VALIDATOR, ASKING, LISTENING, SIGNING, SILENCED, WRONG_KEY or STOPPED: whether it votes")
            String signing,

            @Doc("IDLE, PROPOSING, VOTING, COMMITTING or FINALIZED")
            String phase,

            @Doc("what the view waits for, in words") String waitingFor,
            @Doc("height of the highest final block") Height finalizedHeight,
            @Doc("its block time") BlockTime finalizedTimeMillis,

            @Doc("time since then by most validators' clocks, at least 0")
            long sinceFinalizedMillis,

            @Doc("views entered since the last finality") long viewsSinceFinality,
            @Doc("connected peers") int peers,
            @Doc("total power of the set, W") VotingPower totalPower,

            @Doc("power of the connected validators, including this node")
            VotingPower connectedPower,

            @Doc("power that a quorum needs") VotingPower quorumPower,

            @Doc("whether the connected validators are a quorum")
            boolean quorumConnected,

            @Doc("validators that are not connected, or from which nothing comes")
            List<Members.Validator> notConnected,

            @Doc("those of them that this node has banned") List<BannedValidator> banned,

            @Doc("those of them whose node is connected, but with another key than the chain names")
            List<Members.Validator> wrongKey,

            @Doc("validators that are connected and do not vote, though others do")
            List<SilentValidator> notVoting,

            @Doc("validators that send this node far more signatures than the chain needs")
            List<FloodingValidator> flooding,

            @Doc("how far this machine's clock is ahead of most validators'")
            long clockAheadMillis,

            @Doc("other validators whose clocks are wrong") List<WrongClock> wrongClocks,

            @Doc("damage in this node's database, and a stall of its disk now or in the last 10 minutes")
            List<DiskProblem> disk,

            @Doc("the height that this node is catching up to")
            Optional<Long> syncTarget) {}

    private record DiskProblem(
            @Doc("what is wrong, in words") String problem,
            @Doc("what to do") String remedy) {}

    private record SilentValidator(
            Members.Validator member,

            @Doc("time since its last vote, or since this node expected the first")
            long silentMillis) {}

    private record FloodingValidator(
            Members.Validator member,
            @Doc("the peer ids of its connected nodes") List<PeerId> peers,

            @Doc("signatures in its recent messages, per second")
            long signaturesPerSecond) {}

    private record BannedValidator(
            Members.Validator member,
            @Doc("the peer id of its node") PeerId peer,
            @Doc("time until the ban ends") long leftMillis) {}

    private record WrongClock(
            Members.Validator member,

            @Doc("how far its clock is ahead of most validators'")
            long aheadMillis) {}

    @RpcFunction("consensus.health")
    @Doc("Whether blocks become final; if not, what the node waits for, which validators are not connected"
            + " or do not vote, and whose clock is wrong.")
    Health health() {
        ReplicaSnapshot snapshot = node.consensus();
        ValidatorSet set = snapshot.epoch().set();
        List<PeerSummary> peers = node.peers();
        Set<PublicKey> connected = peers.stream()
                .filter(peer -> !peer.isSilent())
                .flatMap(peer -> peer.key().stream())
                .collect(Collectors.toUnmodifiableSet());
        VotingPower power = VotingPower.NONE;
        List<Members.Validator> absent = new ArrayList<>();
        List<BannedValidator> banned = new ArrayList<>();
        List<SilentValidator> silent = new ArrayList<>();
        for (ValidatorIndex index : set.indexes()) {
            boolean self = snapshot.self().filter(index::equals).isPresent();
            if (self || connected.contains(set.get(index).key())) {
                power = power.plus(set.get(index).power());
                node.silence(set.get(index).key())
                        .ifPresent(time -> silent.add(new SilentValidator(names.one(set, index), time.toMillis())));
            } else {
                absent.add(names.one(set, index));
                node.banOf(set.get(index).key())
                        .ifPresent(ban -> banned.add(new BannedValidator(
                                names.one(set, index), ban.peer(), ban.left().toMillis())));
            }
        }
        LeaderClocks.Offsets clocks = node.clocks();
        Optional<String> reason = node.healthProblem();
        Progress progress = node.progress();
        long views = snapshot.round().epoch().equals(snapshot.finalizedRound().epoch())
                ? snapshot.round().view().number()
                        - snapshot.finalizedRound().view().number()
                : snapshot.round().view().number();
        return new Health(
                reason.isEmpty(),
                reason,
                node.notReady().isEmpty(),
                progress == Progress.FINALIZING,
                progress.name(),
                node.signing().name(),
                snapshot.phase().name(),
                WaitingText.of(snapshot, node.signing(), index -> names.displayName(set, index)),
                snapshot.head().height(),
                snapshot.head().time(),
                Math.max(
                        0,
                        clock.millis()
                                - clocks.own().toMillis()
                                - snapshot.head().time().millis()),
                Math.max(0, views),
                peers.size(),
                set.total(),
                power,
                set.total().leastQuorum(),
                power.isQuorumOf(set.total()),
                absent,
                banned,
                // A node that is behind may not know the newest keys.
                snapshot.syncTarget().isPresent()
                        ? List.of()
                        : names.ownersOf(Stream.concat(connected.stream(), node.lackedKey().stream()), absent),
                silent,
                flooding(set, peers),
                clocks.own().toMillis(),
                wrong(set, clocks),
                node.disk().problems().stream()
                        .map(problem -> new DiskProblem(problem.text(), problem.remedy()))
                        .toList(),
                snapshot.syncTarget());
    }

    private List<FloodingValidator> flooding(ValidatorSet set, List<PeerSummary> peers) {
        List<FloodingValidator> flooding = new ArrayList<>();
        new TreeMap<>(node.flooding()).forEach((key, rate) -> {
            List<PeerId> nodes = peers.stream()
                    .filter(peer -> peer.key().equals(Optional.of(key)))
                    .map(PeerSummary::id)
                    .toList();
            set.indexOf(key)
                    .ifPresent(index -> flooding.add(new FloodingValidator(names.one(set, index), nodes, rate)));
        });
        return flooding;
    }

    private List<WrongClock> wrong(ValidatorSet set, LeaderClocks.Offsets clocks) {
        return clocks.wrong().entrySet().stream()
                .flatMap(wrong -> set.indexOf(wrong.getKey()).stream()
                        .map(index -> new WrongClock(
                                names.one(set, index), wrong.getValue().toMillis())))
                .toList();
    }
}
