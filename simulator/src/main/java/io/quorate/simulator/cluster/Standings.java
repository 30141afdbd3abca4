package io.quorate.simulator.cluster;

import io.quorate.chain.ChainQueries;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Checks what the epochs of the last phase do to the seats, weights and reputations of honest validators (simulation.md, Invariants). */
final class Standings {
    /** validators.md, Power: a reputation never falls below a tenth. */
    private static final long MAX_POWER_PER_WEIGHT = 10;

    private final World world;

    /** The reputation of each honest validator at the start of the current epoch, if that began during the phase. */
    private final Map<Integer, Integer> reputations = new TreeMap<>();

    private Epoch epoch;
    private int epochsBegun;

    Standings(World world) {
        this.world = world;
        this.epoch = chain().head().orElseThrow().epoch().epoch();
    }

    private BlockStore chain() {
        return world.honest().getFirst().store();
    }

    int epochsBegun() {
        return epochsBegun;
    }

    /** Leaves the reputations of the current epoch unjudged, because a validator was down in it. */
    void excuseEpoch() {
        reputations.clear();
    }

    /** Judges the epochs that have ended since the last call. */
    void check() {
        BlockStore.EpochStart current = chain().head().orElseThrow().epoch();
        if (!current.epoch().isAfter(epoch)) {
            return;
        }
        ChainQueries queries = new ChainQueries(chain().state());
        for (SimulatedNode node : world.honest()) {
            checkSeat(node, current.set());
            queries.validatorOf(node.keys().key()).ifPresent(account -> checkReputation(node, account));
        }
        epoch = current.epoch();
        epochsBegun++;
    }

    /** In a plan, nobody asks to leave the set. */
    private void checkSeat(SimulatedNode node, ValidatorSet set) {
        Optional<Validator> seat = set.indexOf(node.keys().key()).map(set::get);
        boolean isKept = seat.map(held -> held.leaderWeight() >= held.power().units() / MAX_POWER_PER_WEIGHT)
                .orElse(node.isFullNode() || world.scenario().onlyTimely().isEmpty());
        if (!isKept) {
            throw new Violation(
                    Invariant.SEAT,
                    "after epoch " + epoch + ", node " + node.number() + " has "
                            + seat.map(held -> "the weight " + held.leaderWeight())
                                    .orElse("no seat"));
        }
    }

    private void checkReputation(SimulatedNode node, ValidatorAccount account) {
        int now = account.score().reputation();
        int before = reputations.getOrDefault(node.number(), now);
        reputations.put(node.number(), now);
        if (now < before
                && world.checker()
                        .firstLostView(new Round(epoch, View.ZERO), 0, leader -> leader == node.validator())
                        .isEmpty()) {
            throw new Violation(
                    Invariant.REPUTATION,
                    "the reputation of node " + node.number() + " falls from " + before / 100 + "% to " + now / 100
                            + "% after epoch " + epoch);
        }
    }
}
