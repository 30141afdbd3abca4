package io.quorate.chain.state;

import io.quorate.protocol.port.IndexedTransaction;
import io.quorate.protocol.port.StateKey;
import java.nio.ByteBuffer;

/**
 * The key spaces of the state. A key is the prefix byte of its space followed by the entry's name. The prefixes are
 * part of the chain's format and never change; a new space gets a new prefix. Entries with a prefix below 0x20 are
 * not in the Merkle tree. {@link StateKey} has the prefixes of modules' side tables.
 */
public enum Space {
    /** Only in snapshots: pages of the tree, by path. */
    TREE_PAGE(0x00),
    /** Derived: see {@link IndexedTransaction}. */
    KNOWN_TRANSACTION(IndexedTransaction.PREFIX),
    /**
     * Derived: accounts with stake, in the order of their creation; in a restored state, of their keys. For queries
     * only.
     */
    STAKE_ORDER(0x02),
    /** The index pages of modules' sorted tables, by {@code module/table/number}. */
    TABLE_INDEX('I'),
    /** The entries of modules, by {@code module/table/key}. */
    TABLE('M'),
    /** The range of epochs whose validator sets are kept. */
    EPOCH_BOUNDS('b'),
    /** The account of a consensus key, by the hash of the key. */
    CONSENSUS_KEY('c'),
    /** The end of an epoch and a reference to its validators, by number. */
    EPOCH('e'),

    /** Recently executed transactions, as Merkle roots of their ids. */
    EXECUTED('h'),
    /** Entries of the activation queue, by number. */
    ACTIVATION('l'),
    /** Validators' accounts, by account key. */
    VALIDATOR('n'),
    /** The number of blocks that a validator proposed in the epoch, by its index. */
    PRODUCTION('p'),
    /** The bounds of the activation queue. */
    ACTIVATION_BOUNDS('q'),
    /** Members of validator sets, by the first epoch of the set. */
    MEMBERS('s'),
    /** Sums of all stake. */
    STAKE_TOTALS('t'),
    /** Penalties, by number. */
    SLASH('u'),
    /** Ids of the transactions executed in a little more than the last hour, one entry per block. */
    WINDOW('w'),
    /** The bounds of that window. */
    WINDOW_BOUNDS('x'),
    /** Validators that were punished for an invalid proposal in an epoch, by its number. */
    INVALID_PROPOSERS('y'),
    /** Validators that equivocated in an epoch, by its number. */
    EQUIVOCATORS('z'),
    /** Validators that colluded in an epoch, by its number. */
    COLLUDERS('Z');

    private final byte prefix;

    Space(int prefix) {
        this.prefix = (byte) prefix;
    }

    /**
     * The key of an entry: the prefix and the concatenated parts. All parts except the last must have a fixed width.
     *
     * @throws IllegalArgumentException if the key would be longer than {@link StateKey#MAX_BYTES}
     */
    public StateKey key(byte[]... parts) {
        int length = 1;
        for (byte[] part : parts) {
            length += part.length;
        }
        byte[] key = new byte[length];
        key[0] = prefix;
        int at = 1;
        for (byte[] part : parts) {
            System.arraycopy(part, 0, key, at, part.length);
            at += part.length;
        }
        return StateKey.of(key);
    }

    /** The key of an entry that is found by a number of 8 bytes. */
    public StateKey numbered(long number) {
        return key(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }

    /** Whether a key is in this space. */
    public boolean isOf(StateKey key) {
        return key.first() == prefix;
    }
}
