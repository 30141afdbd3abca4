package io.quorate.chain.staking;

import io.quorate.chain.members.Members;
import io.quorate.chain.proto.RecordsProto;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.Space;
import io.quorate.chain.state.StateRecords;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.VotingPower;
import java.util.Optional;

/**
 * An account with stake, whose owner may be a validator. Immutable.
 *
 * @param account the key that signs the account's transactions
 * @param name display name; empty if the account has never joined the validator set
 * @param keys the consensus keys; empty if the account has never joined the validator set
 * @param stake the current stake; the power in the validator set is updated at the end of an epoch
 * @param score the factors of the validator's leader weight
 * @param status the status of the validator
 * @param jailed the epoch of the latest jailing; 0 if there was none
 * @param membershipEntry the number of the queue entry to enter or leave the set, if there is one
 * @param powerEntry the number of the queue entry to update the power, if there is one
 */
public record ValidatorAccount(
        PublicKey account,
        String name,
        Optional<Keys> keys,
        VotingPower stake,
        ValidatorScore score,
        ValidatorStatus status,
        Epoch jailed,
        Optional<Long> membershipEntry,
        Optional<Long> powerEntry) {

    /**
     * The consensus keys of a validator.
     *
     * @param current the key in the current validator set, if the validator is a member
     * @param next the key that replaces it in the next set, if a rotation is pending
     */
    public record Keys(PublicKey current, Optional<PublicKey> next) {
        /** The key for the next validator set. */
        public PublicKey forNextSet() {
            return next.orElse(current);
        }
    }

    /** An account with stake that has not joined. */
    public static ValidatorAccount outside(PublicKey account, VotingPower stake) {
        return new ValidatorAccount(
                account,
                "",
                Optional.empty(),
                stake,
                ValidatorScore.NEW,
                ValidatorStatus.OUT,
                Epoch.ZERO,
                Optional.empty(),
                Optional.empty());
    }

    public static StateKey keyOf(PublicKey account) {
        return Space.VALIDATOR.key(account.toBytes());
    }

    public static Optional<ValidatorAccount> find(ReadableState state, PublicKey account) {
        return StateRecords.find(state, keyOf(account), RecordsProto.ValidatorAccount.getDefaultInstance())
                .map(stored -> of(account, stored));
    }

    /** The account of a key, which must exist. */
    public static ValidatorAccount get(ReadableState state, PublicKey account) {
        return find(state, account)
                .orElseThrow(() -> new IllegalStateException("the account " + account + " of a validator is missing"));
    }

    /** The same with another name and first keys. */
    public ValidatorAccount named(String newName, PublicKey key) {
        return new ValidatorAccount(
                account,
                newName,
                Optional.of(new Keys(key, Optional.empty())),
                stake,
                score,
                status,
                jailed,
                membershipEntry,
                powerEntry);
    }

    public ValidatorAccount with(Keys newKeys) {
        return new ValidatorAccount(
                account, name, Optional.of(newKeys), stake, score, status, jailed, membershipEntry, powerEntry);
    }

    public ValidatorAccount with(VotingPower newStake) {
        return new ValidatorAccount(account, name, keys, newStake, score, status, jailed, membershipEntry, powerEntry);
    }

    public ValidatorAccount with(ValidatorScore newScore) {
        return new ValidatorAccount(account, name, keys, stake, newScore, status, jailed, membershipEntry, powerEntry);
    }

    /** The same with another status, no longer waiting to enter or leave the set. */
    public ValidatorAccount with(ValidatorStatus newStatus) {
        return new ValidatorAccount(account, name, keys, stake, score, newStatus, jailed, Optional.empty(), powerEntry);
    }

    /** The same, waiting in the queue to enter or leave the set. */
    public ValidatorAccount waiting(ValidatorStatus newStatus, long number) {
        return new ValidatorAccount(
                account, name, keys, stake, score, newStatus, jailed, Optional.of(number), powerEntry);
    }

    /** The same with or without a queue entry to update the power. */
    public ValidatorAccount withPowerEntry(Optional<Long> number) {
        return new ValidatorAccount(account, name, keys, stake, score, status, jailed, membershipEntry, number);
    }

    /** The same after a jailing in this epoch, until it unjails or permanently. A permanent status is kept. */
    public ValidatorAccount jailedIn(Epoch epoch, boolean permanent) {
        if (status.isPermanent()) {
            return removedIn(epoch, status);
        }
        return removedIn(epoch, permanent ? ValidatorStatus.TOMBSTONED : ValidatorStatus.JAILED);
    }

    /** The same after its member was expelled in this epoch. */
    public ValidatorAccount expelledIn(Epoch epoch) {
        return removedIn(epoch, ValidatorStatus.EXPELLED);
    }

    private ValidatorAccount removedIn(Epoch epoch, ValidatorStatus to) {
        return new ValidatorAccount(account, name, keys, stake, score, to, epoch, Optional.empty(), powerEntry);
    }

    public void store(Overlay overlay) {
        RecordsProto.ValidatorAccount.Builder stored = RecordsProto.ValidatorAccount.newBuilder()
                .setName(name)
                .setStake(stake.units())
                .setReputation(score.reputation())
                .setAge(score.age())
                .setStatus(RecordsProto.ValidatorAccount.Status.valueOf(status.name()))
                .setJailed(jailed.number());
        if (keys.isPresent()) {
            stored.setConsensusKey(Members.bytes(keys.get().current()));
            keys.get().next().map(Members::bytes).ifPresent(stored::setNextKey);
        }
        membershipEntry.ifPresent(stored::setMembershipEntry);
        powerEntry.ifPresent(stored::setPowerEntry);
        StateRecords.put(overlay, keyOf(account), stored);
    }

    private static ValidatorAccount of(PublicKey account, RecordsProto.ValidatorAccount stored) {
        Optional<PublicKey> next =
                stored.hasNextKey() ? Optional.of(Members.key(stored.getNextKey())) : Optional.empty();
        return new ValidatorAccount(
                account,
                stored.getName(),
                stored.hasConsensusKey()
                        ? Optional.of(new Keys(Members.key(stored.getConsensusKey()), next))
                        : Optional.empty(),
                new VotingPower(stored.getStake()),
                new ValidatorScore(stored.getReputation(), stored.getAge()),
                ValidatorStatus.valueOf(stored.getStatus().name()),
                new Epoch(stored.getJailed()),
                stored.hasMembershipEntry() ? Optional.of(stored.getMembershipEntry()) : Optional.empty(),
                stored.hasPowerEntry() ? Optional.of(stored.getPowerEntry()) : Optional.empty());
    }
}
