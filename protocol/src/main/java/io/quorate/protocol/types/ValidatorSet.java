package io.quorate.protocol.types;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** The validators of an epoch. Validator indexes and signer bitmaps refer to their order. Immutable. */
public final class ValidatorSet {
    /** Maximum number of validators in a set. */
    public static final int LIMIT = 1_000;

    private static final byte[] DOMAIN = "quorate.set.v1".getBytes(StandardCharsets.US_ASCII);

    private final List<Validator> validators;
    private final TreeMap<PublicKey, ValidatorIndex> byKey = new TreeMap<>();
    private final List<ValidatorIndex> indexes = new ArrayList<>();
    private final VotingPower total;
    private final Hash hash;

    private ValidatorSet(List<Validator> validators) {
        this.validators = List.copyOf(validators);
        VotingPower sum = VotingPower.NONE;
        for (int i = 0; i < validators.size(); i++) {
            Validator validator = validators.get(i);
            ValidatorIndex index = new ValidatorIndex(i);
            indexes.add(index);
            if (byKey.put(validator.key(), index) != null) {
                throw new IllegalArgumentException("consensus key " + validator.key() + " is in the set twice");
            }
            sum = sum.plus(validator.power());
        }
        this.total = sum;
        this.hash = hash(this.validators);
    }

    /**
     * A set of the given validators, in that order.
     *
     * @throws IllegalArgumentException if it is empty, over {@link #LIMIT}, holds a key twice, or its power overflows
     */
    public static ValidatorSet of(List<Validator> validators) {
        if (validators.isEmpty() || validators.size() > LIMIT) {
            throw new IllegalArgumentException("a set has 1 to " + LIMIT + " validators, not " + validators.size());
        }
        return new ValidatorSet(validators);
    }

    private static Hash hash(List<Validator> validators) {
        List<byte[]> parts = new ArrayList<>();
        parts.add(DOMAIN);
        for (Validator validator : validators) {
            byte[] key = validator.key().toBytes();
            parts.add(ByteBuffer.allocate(Integer.BYTES + key.length + 2 * Long.BYTES)
                    .putInt(key.length)
                    .put(key)
                    .putLong(validator.power().units())
                    .putLong(validator.leaderWeight())
                    .array());
        }
        return Sha256.hash(parts.toArray(new byte[0][]));
    }

    /** All members, in order. */
    public List<Validator> validators() {
        return validators;
    }

    /** All indexes, in order. */
    public List<ValidatorIndex> indexes() {
        return List.copyOf(indexes);
    }

    public int size() {
        return validators.size();
    }

    /**
     * Maximum total length of one signature from each validator. No scheme has signatures of more than twice its keys'
     * length.
     */
    public int maxSignatureBytes() {
        return validators().stream()
                .mapToInt(validator -> 2 * validator.key().length())
                .sum();
    }

    /** Whether the index names a member. */
    public boolean contains(ValidatorIndex index) {
        return index.number() < validators.size();
    }

    /**
     * The member at an index.
     *
     * @throws IndexOutOfBoundsException if there is none
     */
    public Validator get(ValidatorIndex index) {
        return validators.get(index.number());
    }

    public Optional<ValidatorIndex> indexOf(PublicKey key) {
        return Optional.ofNullable(byKey.get(key));
    }

    /** The sum of all powers: W. */
    public VotingPower total() {
        return total;
    }

    /** The power of all signers together. */
    public VotingPower powerOf(Signers signers) {
        long sum = 0;
        for (int i = signers.nextAfter(-1); i >= 0; i = signers.nextAfter(i)) {
            sum = Math.addExact(sum, validators.get(i).power().units());
        }
        return new VotingPower(sum);
    }

    public boolean isQuorum(Signers signers) {
        return powerOf(signers).isQuorumOf(total);
    }

    /** The least number of members that can be a quorum. */
    public int quorumSize() {
        long power = 0;
        int members = 0;
        for (long next : validators.stream()
                .mapToLong(validator -> -validator.power().units())
                .sorted()
                .toArray()) {
            power -= next;
            members++;
            if (new VotingPower(power).isQuorumOf(total)) {
                break;
            }
        }
        return members;
    }

    /** Whether both sets have the same keys with the same powers. Order and leader weights have no part in a quorum. */
    public boolean hasSamePowers(ValidatorSet other) {
        return size() == other.size()
                && validators.stream()
                        .allMatch(own -> other.indexOf(own.key())
                                .filter(index -> other.get(index).power().equals(own.power()))
                                .isPresent());
    }

    /** Returns the validators of this set whose keys are among the given validators of another set. */
    public Signers translate(Signers signers, ValidatorSet from) {
        if (equals(from)) {
            return signers;
        }
        BitSet here = new BitSet();
        for (ValidatorIndex there : signers.indexes()) {
            indexOf(from.get(there).key()).ifPresent(index -> here.set(index.number()));
        }
        return Signers.of(size(), here);
    }

    /** The hash by which headers refer to this set. */
    public Hash hash() {
        return hash;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ValidatorSet set && hash.equals(set.hash);
    }

    @Override
    public int hashCode() {
        return hash.hashCode();
    }

    @Override
    public String toString() {
        return "set of " + size() + " with power " + total;
    }
}
