package io.quorate.ledger;

import io.quorate.chain.staking.Grant;
import io.quorate.chain.state.Bytes;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.ledger.decisions.DecisionRules;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.VotingPower;
import java.util.Optional;

/**
 * An operation of a transaction. Immutable. The constructors check the format of all parts and throw {@link
 * IllegalArgumentException} with a reason; rules that depend on the state are checked at execution.
 */
public sealed interface Operation {
    /** Maximum length of an instance id. */
    int MAX_INSTANCE_ID_CHARACTERS = 64;

    /** Maximum length of a topic, in Unicode characters. */
    int MAX_TOPIC_CHARACTERS = 128;

    /** Maximum length of a vote's value, in bytes of UTF-8. */
    int MAX_VOTE_BYTES = 4096;

    /** Maximum length of a key in the store, in bytes of UTF-8. */
    int MAX_KEY_BYTES = 256;

    /** Maximum length of a value in the store, in bytes. */
    int MAX_VALUE_BYTES = 32 * 1024;

    /** Binds an instance id to the sender's key. */
    record RegisterInstance(String instanceId) implements Operation {
        public RegisterInstance {
            Texts.instanceId(instanceId);
        }
    }

    /**
     * Casts the vote of an instance in an open ballot.
     *
     * @param totalInstances size of the electorate. If absent, the vote accepts the decision's size, or opens a new
     *     decision with the default size. The range is checked at execution
     */
    record CastVote(String instanceId, String decision, String value, Optional<Integer> totalInstances)
            implements Operation {
        public CastVote {
            Texts.instanceId(instanceId);
            Texts.topic(decision);
            Texts.voteValue(value);
        }
    }

    /**
     * Sets the value of a key. The first writer of a key owns it.
     *
     * @param expected the condition on the current value; if absent, there is none
     */
    record PutValue(String key, Bytes value, Optional<Expected> expected) implements Operation {
        public PutValue {
            Texts.key(key);
            if (value.length() > MAX_VALUE_BYTES) {
                throw new IllegalArgumentException(
                        "a value is at most " + MAX_VALUE_BYTES + " bytes, not " + value.length());
            }
        }
    }

    /**
     * Deletes a key and its ownership.
     *
     * @param expected the required current value; if absent, any
     */
    record DeleteValue(String key, Optional<Bytes> expected) implements Operation {
        public DeleteValue {
            Texts.key(key);
        }
    }

    /**
     * Asks for a place in the validator set, with the stake of the sender's account.
     *
     * @param name display name of the validator
     * @param consensusKey the key that signs its votes; a key belongs to one validator for ever
     * @param proof signature of {@link KeyProofs#join} by the consensus key
     */
    record Join(String name, PublicKey consensusKey, Signature proof) implements Operation {
        public Join {
            Texts.validatorName(name);
        }
    }

    /** Asks to leave the validator set. */
    record Leave() implements Operation {}

    /** Asks to return to the validator set after a jailing. */
    record Unjail() implements Operation {}

    /**
     * Replaces the sender's consensus key from the next validator set on.
     *
     * @param newKey a key that has never belonged to a validator
     * @param byOld signature of {@link KeyProofs#rotation} by the old key
     * @param byNew signature of the same statement by the new key
     */
    record RotateKey(PublicKey newKey, Signature byOld, Signature byNew) implements Operation {}

    /**
     * Signs a grant of stake to an account. The grant is executed once a quorum of the current set has signed it.
     *
     * @param id 16 bytes that identify the grant
     * @param account the account that gets the stake
     * @param amount the additional stake, at least 1
     */
    record GrantStake(Bytes id, PublicKey account, VotingPower amount) implements Operation {
        public GrantStake {
            if (id.length() != Grant.ID_BYTES) {
                throw new IllegalArgumentException(
                        "the id of a grant has " + Grant.ID_BYTES + " bytes, not " + id.length());
            }
            if (account.length() != Texts.ACCOUNT_BYTES && account.length() != PublicKey.ADDRESS_BYTES) {
                throw new IllegalArgumentException(Texts.NO_ACCOUNT);
            }
            if (amount.units() < 1) {
                throw new IllegalArgumentException("a grant is of at least 1");
            }
        }
    }

    /** Submits evidence of misbehaviour. Must be the only operation of its transaction. */
    record SubmitEvidence(Evidence evidence) implements Operation {}

    /**
     * Opens a decision with explicit rules.
     *
     * @param decision the topic, which must not have a decision yet
     */
    record OpenDecision(String decision, DecisionRules rules) implements Operation {
        public OpenDecision {
            Texts.topic(decision);
            rules.electorate().instances().forEach(Texts::instanceId);
        }
    }

    /**
     * Commits an instance to a vote in a secret ballot without revealing it.
     *
     * @param commitment the result of {@link Commitment#of} for the vote and a nonce
     */
    record CommitBallot(String instanceId, String decision, Hash commitment) implements Operation {
        public CommitBallot {
            Texts.instanceId(instanceId);
            Texts.topic(decision);
        }
    }

    /**
     * Reveals the vote that an instance committed to.
     *
     * @param nonce the nonce of the commitment
     */
    record RevealBallot(String instanceId, String decision, String value, Bytes nonce) implements Operation {
        public RevealBallot {
            Texts.instanceId(instanceId);
            Texts.topic(decision);
            Texts.voteValue(value);
            Commitment.requireNonce(nonce);
        }
    }

    /** Drops the votes of a decision after the retention time and keeps its result. Only the opener may send it. */
    record PruneDecision(String decision) implements Operation {
        public PruneDecision {
            Texts.topic(decision);
        }
    }

    /** The condition of a compare-and-set. */
    sealed interface Expected {
        /** The key has no value. */
        record Absent() implements Expected {}

        /** The key has exactly this value. */
        record Present(Bytes value) implements Expected {}
    }

    /** Encodes the operation as described at {@link #decode}. */
    default byte[] encode() {
        return OperationCodec.encode(this);
    }

    /**
     * Decodes an operation: a tag byte, then the parts. Numbers are big-endian. Texts are UTF-8 and, like byte strings,
     * prefixed with a 4-byte length. {@code ?} marks an optional part: 1 and the part, or 0.
     *
     * <pre>
     *   1 RegisterInstance   instance id
     *   2 CastVote           instance id | topic | value | total? 4
     *   3 PutValue           key | value | 0 anything, 1 absent, or 2 and the value expected
     *   4 DeleteValue        key | expected value?
     *   5 Join               name | consensus key | its signature
     *   6 Leave
     *   7 Unjail
     *   8 RotateKey          new key | signature by the old key | signature by the new key
     *   9 GrantStake         id | account | amount 8
     *  10 SubmitEvidence     evidence, as {@code StoredForms} writes it
     *  11 OpenDecision       topic | rules, as {@link DecisionRules#writeTo} says
     *  12 CommitBallot       instance id | topic | commitment 32
     *  13 RevealBallot       instance id | topic | value | nonce
     *  14 PruneDecision      topic
     * </pre>
     *
     * <p>Each operation has exactly one encoding. New operations, and new parts of old ones, get new tags.
     *
     * @throws IllegalArgumentException if the bytes are not an operation, with the reason
     */
    static Operation decode(byte[] bytes) {
        return OperationCodec.decode(bytes);
    }
}
