package io.quorate.protocol.replica;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Decides when a replica with a halt height may be stopped. If it stopped as soon as that height is final here, the
 * others might lack its votes or blocks and never reach the height. So it waits until a quorum has reported the height
 * as final, and then a moment longer, so that its own status reaches the others. Consensus notarizes nothing above that
 * height.
 */
final class Halt {
    /** The number of periodic statuses that this replica sends after a quorum has reported the height. */
    private static final int LAST_STATUSES = 4;

    private final Optional<Height> height;
    /**
     * The validators that have reported the height as final. They still count after they have disconnected, because
     * they may have halted.
     */
    private final TreeSet<PublicKey> reported = new TreeSet<>();

    private int statuses;

    Halt(Optional<Height> height) {
        this.height = height;
    }

    Optional<Height> height() {
        return height;
    }

    /** Records whether a validator's status shows the halt height as final. */
    void onStatus(PublicKey validator, Status status) {
        if (height.filter(halt -> !status.finalizedHeight().isBefore(halt)).isPresent()
                && reported.size() < ValidatorSet.LIMIT) {
            reported.add(validator);
        }
    }

    /** Counts a periodic status of this replica. Returns true once, when the replica may be stopped. */
    boolean onStatusSent(ConsensusState state) {
        if (!isAt(state.head().height()) || !hasQuorum(state)) {
            return false;
        }
        statuses = Math.min(statuses + 1, LAST_STATUSES + 1);
        return statuses == LAST_STATUSES;
    }

    boolean isAt(Height head) {
        return height.filter(halt -> !head.isBefore(halt)).isPresent();
    }

    private boolean hasQuorum(ConsensusState state) {
        ValidatorSet set = state.epoch().set();
        Signers reporters = Signers.none(set.size());
        for (ValidatorIndex index : set.indexes()) {
            boolean self = state.self().filter(index::equals).isPresent();
            if (self || reported.contains(set.get(index).key())) {
                reporters = reporters.with(index);
            }
        }
        return set.isQuorum(reporters);
    }
}
