package io.quorate.protocol.receipt;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt.Step;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.util.Optional;

/**
 * A trusted block and the validator set that is trusted because of it.
 *
 * @param height the height of the block
 * @param epoch the epoch of the block
 * @param set the validator set of that epoch
 * @param next the hash of the next epoch's set, as named by the block
 */
record Trust(Height height, Epoch epoch, ValidatorSet set, Hash next) {
    /** Trust in genesis: epoch 0 consists of the genesis block, which names the first set. */
    static Trust of(Genesis genesis) {
        ValidatorSet set = genesis.validators();
        return new Trust(Height.ZERO, Epoch.ZERO, set, set.hash());
    }

    static Trust of(BlockHeader header, ValidatorSet set) {
        return new Trust(header.height(), header.epoch(), set, header.nextValidators());
    }

    /** Whether a step extends trust to its header, provided that its certificate is valid. */
    boolean reaches(Step step) {
        return reaches(step.header(), step.set(), step.certificate().signers());
    }

    /**
     * Whether a valid finalization of a header extends trust to it.
     *
     * @param own the validator set of the header
     * @param signers the members of {@code own} that signed the finalization
     */
    boolean reaches(BlockHeader header, ValidatorSet own, Signers signers) {
        // receipts.md: a set that was named, or a quorum of the one trusted, by its keys and powers
        return isNamed(header) || trustedPower(own, signers).isQuorumOf(set.total());
    }

    /** Whether the last trusted block names the set of this one. */
    private boolean isNamed(BlockHeader header) {
        if (header.epoch().equals(epoch)) {
            return header.validators().equals(set.hash());
        }
        // A difference, since epoch.next() would overflow for the largest epoch.
        return header.epoch().number() - epoch.number() == 1
                && header.validators().equals(next);
    }

    /** The power in the trusted set of those signers whose keys are in the trusted set too. */
    VotingPower trustedPower(ValidatorSet own, Signers signers) {
        VotingPower sum = VotingPower.NONE;
        for (int i = signers.nextAfter(-1); i >= 0 && i < own.size(); i = signers.nextAfter(i)) {
            Optional<ValidatorIndex> index = set.indexOf(own.validators().get(i).key());
            if (index.isPresent()) {
                sum = sum.plus(set.get(index.get()).power());
            }
        }
        return sum;
    }
}
