package io.quorate.chain.staking;

import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.RecordReader;
import io.quorate.chain.state.RecordWriter;
import io.quorate.chain.state.Space;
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
    private static final int FORMAT = 1;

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
        return state.get(keyOf(account)).map(bytes -> fromBytes(account, bytes));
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
        overlay.put(keyOf(account), toBytes());
    }

    /** The stored form. The state root commits to it. */
    public byte[] toBytes() {
        RecordWriter out = new RecordWriter().octet(FORMAT).text(name);
        out.optional(keys, pair -> out.key(pair.current()).optional(pair.next(), out::key))
                .number(stake.units())
                .integer(score.reputation())
                .integer(score.age())
                .octet(status.code())
                .number(jailed.number())
                .optional(membershipEntry, out::number)
                .optional(powerEntry, out::number);
        return out.toBytes();
    }

    private static ValidatorAccount fromBytes(PublicKey account, byte[] bytes) {
        return RecordReader.read(
                bytes,
                FORMAT,
                in -> new ValidatorAccount(
                        account,
                        in.text(),
                        in.optional(() -> new Keys(in.key(), in.optional(in::key))),
                        new VotingPower(in.number()),
                        new ValidatorScore(in.integer(), in.integer()),
                        in.coded("validator's status", ValidatorStatus.values(), ValidatorStatus::code),
                        new Epoch(in.number()),
                        in.optional(in::number),
                        in.optional(in::number)));
    }
}
