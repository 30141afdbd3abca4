package io.quorate.protocol.consensus;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorSet;
import java.util.Map;
import java.util.TreeMap;

/**
 * The passes that this replica has received as a leader, and the <i>credit</i> of each validator: the number of empty
 * blocks that its passes may still cause (consensus.md, Idle). No storage budget pays for such a block. A validator
 * that uses up its credit affects no other validator's passes, and no timer.
 */
final class PassCredits {
    /** An honest validator's pass is followed by a block with transactions, at the latest when that validator leads. */
    static final int MAX_CREDIT = 8;

    private final Map<PublicKey, Sender> senders = new TreeMap<>();

    private static final class Sender {
        private Round latest = Round.GENESIS;
        private int credit = MAX_CREDIT;

        boolean awaits(Round round) {
            return latest.equals(round) && credit > 0;
        }
    }

    /** Records a pass. Its sender may enter the view before the leader does, so the pass is kept until then. */
    void add(PublicKey validator, Round round) {
        Sender sender = senders.computeIfAbsent(validator, first -> new Sender());
        if (round.isAfter(sender.latest)) {
            sender.latest = round;
        }
    }

    /** Returns whether a validator with credit waits for the proposal of a round. */
    boolean isAwaited(Round round) {
        return senders.values().stream().anyMatch(sender -> sender.awaits(round));
    }

    /** Charges the validators whose passes have caused an empty block in a round. */
    void charge(Round round) {
        senders.values().stream().filter(sender -> sender.awaits(round)).forEach(sender -> sender.credit--);
    }

    /** Gives every validator one credit. */
    void refill() {
        senders.values().forEach(sender -> sender.credit = Math.min(MAX_CREDIT, sender.credit + 1));
    }

    /** Forgets the validators that are not in a new set. */
    void retain(ValidatorSet set) {
        senders.keySet().removeIf(key -> set.indexOf(key).isEmpty());
    }
}
