package io.quorate.protocol.types;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.SparseMerkleProof;
import java.util.List;
import java.util.Optional;

/**
 * A proof of something the network decided, which anyone with the chain's genesis can verify offline. It holds a claim
 * with its Merkle proof, the header that the proof leads to, the certificate that finalizes this header, and a chain of
 * certified headers from genesis to the validator set that signed. Only sizes are checked here: see {@code
 * protocol.receipt}.
 *
 * @param checkpoint a trusted block to start from instead of genesis
 * @param steps certified headers with their validator sets, earliest first; each is trusted because of the one before.
 *     The last one finalizes the block of the claim
 * @param descent the headers from the claim's block up to the parent of the last step's block; empty if the claim is
 *     proven under the last step's block
 * @param seal a digest of everything else, to detect damage; it proves nothing
 */
public record Receipt(
        Optional<Checkpoint> checkpoint, List<Step> steps, List<BlockHeader> descent, Claim claim, Hash seal) {
    /** Maximum length of an encoded receipt whose claim has no parts, in bytes. */
    public static final int MAX_BYTES = 4 * 1024 * 1024;

    /**
     * The same with parts or with several entries: there is room for {@link #MAX_PARTS} of over 4 KiB each, with their
     * proofs.
     */
    public static final int MAX_BYTES_WITH_PARTS = MAX_BYTES + 6 * 1024 * 1024;

    /** Maximum number of the parts of an entry. */
    public static final int MAX_PARTS = 1_024;

    /** Maximum number of the entries of an {@link Entries} claim. */
    public static final int MAX_ENTRIES = 8_192;

    /** The length of the key that decrypts one value of a {@link Run}. */
    public static final int OPENING_BYTES = 32;

    public static final int MAX_STEPS = 1_024;

    /** Maximum number of headers between the claim's block and the certified block. */
    public static final int MAX_DESCENT = 1_024;

    /** Maximum length of an entry's kind, in bytes of UTF-8. */
    public static final int MAX_KIND_BYTES = 65;

    /** Maximum length of an entry's name, in bytes of UTF-8. */
    public static final int MAX_NAME_BYTES = 512;

    /** Maximum number of sets that a transaction is proven missing from. */
    public static final int MAX_GAPS = 16_384;

    /** Maximum length of an entry's value, and of a transaction's result, in bytes. */
    public static final int MAX_CONTENT_BYTES = 1024 * 1024;

    /**
     * Copies the lists.
     *
     * @throws IllegalArgumentException if one is too long, or there is no step
     */
    public Receipt {
        require(!steps.isEmpty() && steps.size() <= MAX_STEPS, "a receipt has 1 to " + MAX_STEPS + " steps");
        require(descent.size() <= MAX_DESCENT, "a receipt descends by at most " + MAX_DESCENT + " headers");
        steps = List.copyOf(steps);
        descent = List.copyOf(descent);
    }

    /** A block that is trusted without proof, and the validator set of its epoch. */
    public record Checkpoint(BlockHeader header, ValidatorSet set) {}

    /** A block, its finalization, and the validator set of its epoch. */
    public record Step(BlockHeader header, Certificate certificate, ValidatorSet set) {}

    /** What is claimed. */
    public sealed interface Claim {}

    /**
     * Claims that an entry of the state has a value, or that there is no entry of this name.
     *
     * @param kind the application's name for this type of entry, such as {@code decision}
     * @param name the entry's name within its kind, such as a decision's topic
     * @param value the entry's bytes; empty if the claim is that there is no entry
     * @param parts the entries of the same state that it refers to, directly or not, breadth first: a decision's votes
     */
    public record Entry(String kind, String name, Optional<byte[]> value, SparseMerkleProof proof, List<Entry> parts)
            implements Claim {
        /**
         * Checks the sizes.
         *
         * @throws IllegalArgumentException if the value is too long, or the parts are too many, absent or nested
         */
        public Entry {
            require(value.map(bytes -> bytes.length).orElse(0) <= MAX_CONTENT_BYTES, "the value is too long");
            require(parts.size() <= MAX_PARTS, "an entry has at most " + MAX_PARTS + " parts");
            require(
                    parts.stream().allMatch(part -> part.value.isPresent() && part.parts.isEmpty()),
                    "a part has a value, and no parts");
            parts = List.copyOf(parts);
        }

        public Entry(String kind, String name, Optional<byte[]> value, SparseMerkleProof proof) {
            this(kind, name, value, proof, List.of());
        }

        public Entry withParts(List<Entry> others) {
            return new Entry(kind, name, value, proof, others);
        }
    }

    /**
     * Claims the values or the absence of several entries of one state. An entry that it lacks is unknown, so a reader
     * must refuse the receipt if it needs that entry.
     *
     * @param predecessors values that need no Merkle proof, oldest first. The last entry contains a hash of the last of
     *     them, and each of them a hash of the one before
     * @param runs values to which the first entry commits
     */
    public record Entries(List<Entry> entries, List<byte[]> predecessors, List<Run> runs) implements Claim {
        /**
         * Copies the lists.
         *
         * @throws IllegalArgumentException if one is too long, if there is no entry, or if an entry has parts
         */
        public Entries {
            require(
                    !entries.isEmpty() && entries.size() <= MAX_ENTRIES,
                    "a claim has 1 to " + MAX_ENTRIES + " entries");
            require(entries.stream().allMatch(entry -> entry.parts.isEmpty()), "one of several entries has parts");
            require(predecessors.size() <= MAX_ENTRIES, "a claim has at most " + MAX_ENTRIES + " predecessors");
            require(
                    runs.stream().mapToInt(run -> run.values().size()).sum() <= MAX_ENTRIES,
                    "the runs of a claim have at most " + MAX_ENTRIES + " values");
            entries = List.copyOf(entries);
            predecessors = List.copyOf(predecessors);
            runs = List.copyOf(runs);
        }

        public Entries(List<Entry> entries, List<byte[]> predecessors) {
            this(entries, predecessors, List.of());
        }

        public Entries(List<Entry> entries) {
            this(entries, List.of());
        }
    }

    /**
     * Consecutive values of a list whose Merkle root is in an entry of the state.
     *
     * @param values oldest first. Each contains a hash of the one before
     * @param siblings the audit path of the last, from the leaf's level up
     * @param openings none, or for each value the key that decrypts it, which is empty if that value is not disclosed
     */
    public record Run(List<byte[]> values, List<Hash> siblings, List<byte[]> openings) {

        /**
         * Copies the lists.
         *
         * @throws IllegalArgumentException if there is no value, or the openings do not fit the values
         */
        public Run {
            require(!values.isEmpty(), "a run has a value");
            require(
                    openings.isEmpty() || openings.size() == values.size(),
                    "a run has no openings, or one for each value");
            require(
                    openings.stream().allMatch(opening -> opening.length == 0 || opening.length == OPENING_BYTES),
                    "an opening is empty, or has " + OPENING_BYTES + " bytes");
            values = List.copyOf(values);
            siblings = List.copyOf(siblings);
            openings = List.copyOf(openings);
        }

        /** The key that decrypts the value at a position, if it is disclosed. */
        public Optional<byte[]> opening(int position) {
            return openings.isEmpty() || openings.get(position).length == 0
                    ? Optional.empty()
                    : Optional.of(openings.get(position));
        }
    }

    /**
     * Claims that a transaction was executed, with this result.
     *
     * @param result its canonical bytes are a leaf under the header's results root
     * @param index the transaction's index in the block
     * @param siblings the Merkle path, from the leaf's level up; the header states the number of leaves
     * @param content the signed transaction, with its sender and calls. Anybody can remove it, and a valid receipt of
     *     the result remains
     */
    public record Execution(TransactionResult result, int index, List<Hash> siblings, Optional<Transaction> content)
            implements Claim {
        /**
         * Copies the list.
         *
         * @throws IllegalArgumentException if the index is negative, no transaction has the operation that failed, or
         *     the content is longer than {@link Transaction#MAX_BYTES}
         */
        public Execution {
            require(index >= 0, "an index is not negative");
            if (result instanceof TransactionResult.Failed failed) {
                require(
                        failed.operation() >= 0 && failed.operation() < Transaction.MAX_OPERATIONS,
                        "the index of an operation is below " + Transaction.MAX_OPERATIONS);
            }
            require(content.map(Transaction::size).orElse(0) <= Transaction.MAX_BYTES, "the transaction is too long");
            siblings = List.copyOf(siblings);
        }

        public Execution(TransactionResult result, int index, List<Hash> siblings) {
            this(result, index, siblings, Optional.empty());
        }

        public Execution withContent(Transaction transaction) {
            return new Execution(result, index, siblings, Optional.of(transaction));
        }
    }

    /**
     * Claims that a transaction was not executed, and never will be. The expiry is not proven: a reader who has the
     * transaction knows its expiry.
     *
     * @param entry the entry of the state that records which transactions were executed
     * @param gaps for each set that the entry names for this expiry, in order, a proof that the id is not in the set
     */
    public record Unexecuted(TransactionId id, BlockTime expiry, Entry entry, List<SparseMerkleProof> gaps)
            implements Claim {
        /**
         * Copies the list.
         *
         * @throws IllegalArgumentException if it is too long
         */
        public Unexecuted {
            require(gaps.size() <= MAX_GAPS, "there are more than " + MAX_GAPS + " sets");
            gaps = List.copyOf(gaps);
        }
    }

    /** The certified block that finalizes the claim's block. */
    public Step last() {
        return steps.getLast();
    }

    /** The header that the claim is proven under. */
    public BlockHeader proven() {
        return descent.isEmpty() ? last().header() : descent.getFirst();
    }

    /** The length that the encoding of this receipt must not exceed. */
    public int maxBytes() {
        return claim instanceof Entries
                        || (claim instanceof Entry entry && !entry.parts().isEmpty())
                ? MAX_BYTES_WITH_PARTS
                : MAX_BYTES;
    }

    /** A copy with another seal. */
    public Receipt sealed(Hash other) {
        return new Receipt(checkpoint, steps, descent, claim, other);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
