package io.quorate.protocol.types;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.Signature;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** A message between replicas. The transport has its own messages for handshake and keep-alive. */
public sealed interface Message {
    /**
     * The kind of this message; each record has its own. Code that treats kinds differently uses a switch expression on
     * this value without a default, so that a new kind does not compile until every such place handles it.
     */
    MessageKind kind();

    /** The vote in this message: that of a vote message, or the leader's vote of a proposal. */
    default Optional<Vote> carriedVote() {
        return Optional.empty();
    }

    /** The certificate with which the leader of a proposal has entered its view, if the message has one. */
    default Optional<Certificate> entry() {
        return Optional.empty();
    }

    /** Number of signatures in this message, those of transactions included. */
    default int signatureCount() {
        return switch (this) {
            case ProposalMessage message ->
                1 + message.proposal().block().transactions().size() + signatureCount(message.entry());
            case BlockResponse response ->
                response.block().transactions().size() + signatureCount(response.finalization());
            case EvidenceMessage sent -> {
                Evidence evidence = sent.evidence();
                yield evidence.votes().size() + (evidence instanceof Evidence.InvalidTransaction ? 1 : 0);
            }
            case CertificateMessage sent -> sent.certificate().signatures().size();
            case TransactionsMessage sent -> sent.transactions().size();
            case HistoryResponse response -> 1 + response.answer().votes().size();
            case CompactProposal _ -> 1 + signatureCount(entry());
            case VoteMessage _, HistoryRequest _ -> 1;
            case StatusMessage _,
                    BlockTransactions _,
                    VoteRequest _,
                    BlockRequest _,
                    RangeRequest _,
                    SnapshotMessage _ -> 0;
        };
    }

    private static int signatureCount(Optional<Certificate> certificate) {
        return certificate.map(present -> present.signatures().size()).orElse(0);
    }

    /** A proposal, and the certificate with which its leader entered the view, if that is of the same epoch. */
    record ProposalMessage(BlockProposal proposal, Optional<Certificate> entry) implements Message {
        @Override
        public Optional<Vote> carriedVote() {
            return Optional.of(proposal.vote());
        }

        @Override
        public MessageKind kind() {
            return MessageKind.PROPOSAL;
        }
    }

    /**
     * A proposal that names its transactions instead of carrying them (consensus.md, Compact proposals).
     *
     * @param names the {@linkplain Transaction#leafHash leaf hashes} of the body, which are not checked against the header here
     */
    record CompactProposal(BlockHeader header, List<Hash> names, Vote vote, Optional<Certificate> entry)
            implements Message {
        /** A shorter body fits into one packet, so naming it would save nothing and risk a round trip. */
        public static final int MIN_BODY_BYTES = 1_024;

        /**
         * Checks that header and vote belong together.
         *
         * @throws IllegalArgumentException if the vote is not a notarize, or names another block or epoch
         */
        public CompactProposal {
            names = List.copyOf(names);
            BlockProposal.check(header.id(), header, vote);
        }

        /** Returns whether a block is long enough to be proposed in this form. */
        public static boolean suits(BlockHeader header) {
            return header.bodySize() >= MIN_BODY_BYTES;
        }

        public static CompactProposal of(ProposalMessage whole) {
            Block block = whole.proposal().block();
            return new CompactProposal(
                    block.header(),
                    block.transactions().stream().map(Transaction::leafHash).toList(),
                    whole.proposal().vote(),
                    whole.entry());
        }

        public BlockId block() {
            return vote.subject().block();
        }

        public Round round() {
            return vote.subject().round();
        }

        /** Returns whether the names are those of the body to which the header commits. */
        public boolean namesMatchHeader() {
            return names.size() == header.transactionCount()
                    && MerkleTree.rootOfLeafHashes(names).equals(header.transactionsRoot());
        }

        @Override
        public Optional<Vote> carriedVote() {
            return Optional.of(vote);
        }

        @Override
        public MessageKind kind() {
            return MessageKind.COMPACT_PROPOSAL;
        }
    }

    /** The transactions of a block that a {@link BlockRequest} has asked for by their positions. */
    record BlockTransactions(BlockId block, List<Transaction> transactions) implements Message {
        public BlockTransactions {
            transactions = List.copyOf(transactions);
        }

        @Override
        public MessageKind kind() {
            return MessageKind.BLOCK_TRANSACTIONS;
        }
    }

    /** One vote. */
    record VoteMessage(Vote vote) implements Message {
        @Override
        public Optional<Vote> carriedVote() {
            return Optional.of(vote);
        }

        @Override
        public MessageKind kind() {
            return MessageKind.VOTE;
        }
    }

    /** One certificate. */
    record CertificateMessage(Certificate certificate) implements Message {
        @Override
        public MessageKind kind() {
            return MessageKind.CERTIFICATE;
        }
    }

    /**
     * Pending transactions.
     *
     * @param round makes it a reminder to the leader of that round (consensus.md, Idle)
     */
    record TransactionsMessage(Optional<Round> round, List<Transaction> transactions) implements Message {
        /** Maximum number of transactions. */
        public static final int MAX_COUNT = 100;

        public TransactionsMessage(List<Transaction> transactions) {
            this(Optional.empty(), transactions);
        }

        /** Maximum size of all transactions, in bytes; a single one may be longer. */
        public static final int MAX_BYTES = 512 * 1024;

        public TransactionsMessage {
            transactions = List.copyOf(transactions);
        }

        @Override
        public MessageKind kind() {
            return MessageKind.TRANSACTIONS;
        }
    }

    /** The sender's current round, finality, and the votes and certificates it holds. */
    record StatusMessage(Status status) implements Message {
        @Override
        public MessageKind kind() {
            return MessageKind.STATUS;
        }
    }

    /** Asks for the certificates of a round, or for its votes where there are none. */
    record VoteRequest(Round round) implements Message {
        @Override
        public MessageKind kind() {
            return MessageKind.VOTE_REQUEST;
        }
    }

    /**
     * Asks for a block by its id, or for some of its transactions.
     *
     * @param positions the bitmap of those transactions, as {@link BitSet#toByteArray} writes it; empty for the whole block
     * @param compact whether a compact proposal may stand for the whole block
     */
    record BlockRequest(BlockId block, Bytes positions, boolean compact) implements Message {
        public BlockRequest(BlockId block, Bytes positions) {
            this(block, positions, false);
        }

        /** Asks for a block, or for its compact proposal. */
        public static BlockRequest ofCompact(BlockId block) {
            return new BlockRequest(block, Bytes.of(new byte[0]), true);
        }

        /** Asks for the whole block. */
        public BlockRequest(BlockId block) {
            this(block, Bytes.of(new byte[0]));
        }

        public static BlockRequest ofPositions(BlockId block, BitSet positions) {
            return new BlockRequest(block, Bytes.of(positions.toByteArray()));
        }

        public boolean isPartial() {
            return positions.length() > 0;
        }

        /** Returns the requested transactions of a body. Positions beyond its end are ignored. */
        public List<Transaction> select(List<Transaction> body) {
            return BitSet.valueOf(positions.toBytes()).get(0, body.size()).stream()
                    .mapToObj(body::get)
                    .toList();
        }

        @Override
        public MessageKind kind() {
            return MessageKind.BLOCK_REQUEST;
        }
    }

    /** Asks for up to {@code count} finalized blocks with their certificates, starting at a height. */
    record RangeRequest(Height from, int count) implements Message {
        /** The answer ends with the block whose body makes all bodies together reach this many bytes. */
        public static final int MAX_BYTES = 512 * 1024;

        /** A node answers this many requests of a peer in their order. */
        public static final int MAX_IN_FLIGHT = 4;

        /** The maximum number of blocks in an answer. */
        public static final int MAX_BLOCKS = 64;

        /** The answer also ends at this length of its certificates, so that it takes little memory while it waits to be sent. */
        public static final int MAX_CERTIFICATE_BYTES = 1280 * 1024;

        @Override
        public MessageKind kind() {
            return MessageKind.RANGE_REQUEST;
        }
    }

    /** Proof of a validator's misbehaviour. */
    record EvidenceMessage(Evidence evidence) implements Message {
        @Override
        public MessageKind kind() {
            return MessageKind.EVIDENCE;
        }
    }

    /** After its start, a validator asks which of its votes the receiver holds. Signed with the validator's key. */
    record HistoryRequest(HistoryQuery query, Signature signature) implements Message {
        @Override
        public MessageKind kind() {
            return MessageKind.HISTORY_REQUEST;
        }
    }

    /** A validator's answer to a history request. Signed with its key, so that other peers can forward it. */
    record HistoryResponse(HistoryAnswer answer, Signature signature) implements Message {
        @Override
        public MessageKind kind() {
            return MessageKind.HISTORY_RESPONSE;
        }
    }

    /**
     * A request for a part of a snapshot, or the answer. It goes to the state machines of {@code protocol.sync}, not to
     * the replica.
     */
    @SuppressWarnings("ArrayRecordComponent") // compared by their bytes
    record SnapshotMessage(byte[] content) implements Message {
        /** Maximum length of the content, in bytes. */
        public static final int MAX_BYTES = 8 * 1024 * 1024;

        @Override
        public boolean equals(Object other) {
            return other instanceof SnapshotMessage message && Arrays.equals(content, message.content);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(content);
        }

        @Override
        public MessageKind kind() {
            return MessageKind.SNAPSHOT;
        }
    }

    /**
     * A requested block, with its finalization if the sender holds one. If the first block of a range has none, it
     * comes with that of its nearest descendant.
     *
     * @param byId whether it answers a {@link BlockRequest}. Otherwise it answers a {@link RangeRequest}, and the
     *     sender claims that the block is final. The receiver cannot tell: an earlier process of it may have asked
     */
    record BlockResponse(Block block, Optional<Certificate> finalization, boolean byId) implements Message {
        /** A final block of a range. */
        public BlockResponse(Block block, Optional<Certificate> finalization) {
            this(block, finalization, false);
        }

        @Override
        public MessageKind kind() {
            return MessageKind.BLOCK_RESPONSE;
        }
    }
}
