package io.quorate.simulator;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.VoteKind;
import io.quorate.simulator.cluster.RunObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Detects, from the messages alone, which nodes do something that an honest node never does. */
final class ObservedBehavior implements RunObserver {
    private static final int FAR_VIEW = 500;
    private static final int MAX_HEIGHT_AHEAD = 20;
    private static final int OLD_VIEWS = 10;
    private static final long LATE_MICROS = 100_000;

    private final int nodes;
    private final TreeMap<Round, Integer> leaders = new TreeMap<>();
    private final TreeMap<Integer, Round> entered = new TreeMap<>();
    /** The peers to which each node sent its own votes. */
    private final TreeMap<Integer, TreeSet<Integer>> voteReceivers = new TreeMap<>();

    private final TreeSet<Integer> finalizers = new TreeSet<>();
    private final TreeMap<String, TreeSet<Integer>> seen = new TreeMap<>();
    private final List<String> refusals = new ArrayList<>();
    private long height;

    ObservedBehavior(int nodes) {
        this.nodes = nodes;
    }

    /** The nodes that showed a behaviour. */
    Set<Integer> nodesThat(String behavior) {
        return switch (behavior) {
            case "sends votes to some peers only" ->
                voteReceivers.entrySet().stream()
                        .filter(entry -> entry.getValue().size() < nodes - 1)
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toCollection(TreeSet::new));
            case "never finalizes" ->
                voteReceivers.keySet().stream()
                        .filter(node -> !finalizers.contains(node))
                        .collect(Collectors.toCollection(TreeSet::new));
            default -> seen.getOrDefault(behavior, new TreeSet<>());
        };
    }

    /** The reasons for which proposals were found invalid. */
    List<String> refusals() {
        return refusals;
    }

    private void record(String behavior, int node) {
        seen.computeIfAbsent(behavior, unknown -> new TreeSet<>()).add(node);
    }

    @Override
    public void entered(long now, int machine, Round round, int leader) {
        leaders.put(round, leader);
        entered.put(machine, round);
    }

    @Override
    public void finalized(long now, int machine, Round round, Block block) {
        height = Math.max(height, block.height().number());
    }

    @Override
    public void invalid(long now, int machine, Round round, Block block, String reason) {
        refusals.add(reason);
        record("proposes invalid blocks", leaders.getOrDefault(round, -1));
    }

    @Override
    public void sent(long now, int from, int to, Message message, long arrives) {
        if (arrives - now > LATE_MICROS) {
            record("sends late", from);
        }
        observe(from, to, message);
    }

    @Override
    public void lost(long now, int from, int to, Message message) {
        observe(from, to, message);
    }

    private boolean isOld(int machine, Round round) {
        Round here = entered.getOrDefault(machine, Round.GENESIS);
        return here.epoch().equals(round.epoch())
                && here.view().number() > round.view().number() + OLD_VIEWS;
    }

    private void observe(int from, int to, Message message) {
        if (message instanceof Message.VoteMessage cast
                && isOld(from, cast.vote().subject().round())) {
            record("repeats old votes", from);
        }
        if (message instanceof Message.ProposalMessage proposal
                && proposal.proposal().round().view().number() > FAR_VIEW) {
            record("proposes far ahead", from);
        }
        if (message instanceof Message.StatusMessage statusMessage
                && statusMessage.status().finalizedHeight().number() > height + MAX_HEIGHT_AHEAD) {
            record("claims a false height", from);
        }
        if (message instanceof Message.VoteMessage cast
                && cast.vote().validator().number() == from) {
            voteReceivers.computeIfAbsent(from, unknown -> new TreeSet<>()).add(to);
            if (cast.vote().subject().kind() == VoteKind.FINALIZE) {
                finalizers.add(from);
            }
            if (cast.vote().subject().round().view().number() > FAR_VIEW) {
                record("votes far ahead", from);
            }
        }
    }
}
