package io.quorate.chain.snapshot;

import io.quorate.chain.staking.StakingRules;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.Space;
import io.quorate.chain.state.StateTree;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.types.Genesis;
import java.util.List;
import java.util.stream.Stream;

/**
 * Computes the first state of a restarted chain from the last state of the old one: see chain-restart.md, What a restart keeps.
 * Apply {@link #begin} to an empty state, then {@link #inherit} for all old entries, in parts of any size. {@link
 * DerivedEntries} completes the result. Stateless and thread-safe.
 */
public final class RestartState {
    private static final List<Space> INHERITED =
            Stream.of(Space.values()).filter(RestartState::isInherited).toList();

    private RestartState() {}

    /** The entries of the new validators, as on any new chain. */
    public static StateChanges begin(Genesis genesis) {
        return withTree(StakingRules.firstEntries(genesis));
    }

    /** Adds those of some old entries that the new chain keeps. */
    public static StateChanges inherit(ReadableState state, List<StateEntry> old) {
        Overlay overlay = new Overlay(state);
        for (StateEntry entry : old) {
            if (INHERITED.stream().anyMatch(space -> space.isOf(entry.key()))) {
                overlay.put(entry.key(), entry.value());
            }
        }
        return withTree(overlay);
    }

    private static StateChanges withTree(Overlay overlay) {
        StateTree.update(overlay);
        return new StateChanges(overlay.changes());
    }

    /** There is no default, so that the author of a new space must decide. */
    private static boolean isInherited(Space space) {
        return switch (space) {
            case TABLE, TABLE_INDEX -> true;
            // Without these, the new chain would prove the absence of a transaction whose effect it has.
            case EXECUTED, WINDOW, WINDOW_BOUNDS -> true;
            // With its old stake, a validator that was left out could join again unasked.
            case ACTIVATION, ACTIVATION_BOUNDS, CONSENSUS_KEY, STAKE_TOTALS, VALIDATOR -> false;
            // These name epochs, and the new chain counts its own.
            case COLLUDERS, EPOCH, EPOCH_BOUNDS, EQUIVOCATORS, MEMBERS, PRODUCTION, PUNISHED, SLASH -> false;
            // These are derived.
            case KNOWN_TRANSACTION, STAKE_ORDER, TREE_PAGE -> false;
        };
    }
}
