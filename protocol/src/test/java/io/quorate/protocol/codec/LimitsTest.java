package io.quorate.protocol.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.merkle.MerkleProof;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.Samples;
import io.quorate.protocol.consensus.BlockMemory;
import io.quorate.protocol.ingress.MessageFootprint;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.HistoryQuery;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.MessageKind;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Status.VoteHoldings;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LimitsTest {
    private static final Signature LONGEST_SIGNATURE = Signature.of(new byte[Signature.MAX_BYTES]);
    private static final Round LAST = Round.of(Long.MAX_VALUE, Long.MAX_VALUE);
    private static final VoteSubject SUBJECT =
            VoteSubject.finalize(LAST, new View(Long.MAX_VALUE - 1), new Samples(1).blockId());

    private static HistoryAnswer largestAnswer(Vote vote) {
        PublicKey key = PublicKey.of(new byte[PublicKey.MAX_BYTES]);
        Round before = Round.of(Long.MAX_VALUE, Long.MAX_VALUE - 1);
        return new HistoryAnswer(
                new HistoryQuery(key, new BlockTime(Long.MAX_VALUE), Integer.MAX_VALUE, before),
                key,
                LAST,
                true,
                Collections.nCopies(HistoryAnswer.MAX_VOTES, vote));
    }

    @Test
    void theLargestMessageOfEachKindFitsItsLimitAndIsDecoded() {
        Certificate certificate =
                new Certificate(SUBJECT, allValidators(), Collections.nCopies(ValidatorSet.LIMIT, LONGEST_SIGNATURE));
        Block block = largestBlock();
        Vote vote = new Vote(
                VoteSubject.notarize(LAST, new View(Long.MAX_VALUE - 1), block.id()),
                new ValidatorIndex(Integer.MAX_VALUE),
                LONGEST_SIGNATURE);

        Height height = new Height(Long.MAX_VALUE);
        byte[] everyPosition = new byte[Limits.WIDEST.positions()];
        Arrays.fill(everyPosition, (byte) -1);
        Stream.of(
                        new Message.ProposalMessage(new BlockProposal(block, vote), Optional.of(certificate)),
                        new Message.VoteMessage(vote),
                        new Message.CertificateMessage(certificate),
                        new Message.TransactionsMessage(largestTransactions()),
                        new Message.StatusMessage(new Status(
                                LAST,
                                height,
                                LAST,
                                allValidators(),
                                Collections.nCopies(
                                        Status.MAX_MINORITY_SUBJECTS, new VoteHoldings(SUBJECT, allValidators())))),
                        new Message.VoteRequest(LAST),
                        new Message.BlockRequest(block.id(), Bytes.of(everyPosition)),
                        Message.CompactProposal.of(
                                new Message.ProposalMessage(new BlockProposal(block, vote), Optional.of(certificate))),
                        new Message.BlockTransactions(block.id(), block.transactions()),
                        new Message.RangeRequest(height, Limits.MAX_RANGE),
                        new Message.BlockResponse(block, Optional.of(certificate), true),
                        new Message.EvidenceMessage(deepestEvidence()),
                        new Message.EvidenceMessage(largestEvidence()),
                        new Message.HistoryRequest(largestAnswer(vote).query(), LONGEST_SIGNATURE),
                        new Message.HistoryResponse(largestAnswer(vote), LONGEST_SIGNATURE),
                        new Message.SnapshotMessage(new byte[Message.SnapshotMessage.MAX_BYTES]))
                .forEach(message -> {
                    MessageKind kind = message.kind();
                    byte[] bytes = WireCodec.encode(message);
                    assertThat(bytes.length).as(kind.label()).isLessThanOrEqualTo(Limits.WIDEST.bytes(kind));
                    assertThat(WireCodec.decode(bytes).kind()).isEqualTo(kind);
                });
    }

    @Test
    void responseToARequestByIdIsMarkedOnTheWire() {
        Message answer = new Message.BlockResponse(GoldenTest.BLOCK, Optional.empty(), true);

        assertThat(WireCodec.decode(WireCodec.encode(answer))).isEqualTo(answer);
    }

    /** Two conflicting certificates, each signed by the largest validator set. */
    private static Evidence largestEvidence() {
        return largestEvidence(LONGEST_SIGNATURE);
    }

    private static Evidence largestEvidence(Signature each) {
        List<Signature> signatures = Collections.nCopies(ValidatorSet.LIMIT, each);
        BlockId other = new BlockId(Sha256.hash(new byte[] {1}));
        return Evidence.of(
                        new Certificate(SUBJECT, allValidators(), signatures),
                        new Certificate(
                                VoteSubject.finalize(LAST, SUBJECT.parentView(), other), allValidators(), signatures))
                .orElseThrow();
    }

    /** The longest transaction, at the deepest place in the largest block. */
    private static Evidence deepestEvidence() {
        Transaction longest = transactionOfSize(Transaction.MAX_BYTES);
        int count = Integer.MAX_VALUE;
        List<Hash> path = Collections.nCopies(Limits.MAX_PATH, Hash.ZERO);
        BlockHeader header = new BlockHeader(
                BlockHeader.VERSION,
                new ChainId(Hash.ZERO),
                LAST.epoch(),
                new Height(Long.MAX_VALUE),
                new BlockId(Hash.ZERO),
                new ValidatorIndex(Integer.MAX_VALUE),
                new BlockTime(Long.MAX_VALUE),
                count,
                0,
                Integer.MAX_VALUE,
                rootOverLeftmost(longest, path),
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO);
        Vote vote = new Vote(
                VoteSubject.notarize(LAST, new View(Long.MAX_VALUE - 1), header.id()),
                header.proposer(),
                LONGEST_SIGNATURE);
        return new Evidence.InvalidTransaction(vote, header, new MerkleProof(0, count, path), longest);
    }

    private static Hash rootOverLeftmost(Transaction leaf, List<Hash> path) {
        Hash hash = Sha256.hash(new byte[] {0}, leaf.bytes());
        for (Hash sibling : path) {
            hash = Sha256.hash(new byte[] {1}, hash.toBytes(), sibling.toBytes());
        }
        return hash;
    }

    private static Signers allValidators() {
        BitSet bits = new BitSet();
        bits.set(0, ValidatorSet.LIMIT);
        return Signers.of(ValidatorSet.LIMIT, bits);
    }

    private static Block largestBlock() {
        List<Transaction> transactions =
                Collections.nCopies(Limits.MAX_BODY_BYTES / Limits.MIN_TRANSACTION_BYTES, transaction(0));
        return Block.of(
                new BlockHeader(
                        BlockHeader.VERSION,
                        new ChainId(Hash.ZERO),
                        LAST.epoch(),
                        new Height(1),
                        new BlockId(Hash.ZERO),
                        new ValidatorIndex(0),
                        new BlockTime(0),
                        transactions.size(),
                        Block.operationCount(transactions),
                        Block.bodySize(transactions),
                        MerkleTree.root(List.of()),
                        Hash.ZERO,
                        Hash.ZERO,
                        Hash.ZERO,
                        Hash.ZERO),
                transactions);
    }

    private static List<Transaction> largestTransactions() {
        int each = Limits.MAX_FORWARDED_BYTES / Limits.MAX_FORWARDED;
        return Collections.nCopies(Limits.MAX_FORWARDED, transactionOfSize(each));
    }

    private static Transaction transaction(int operationBytes) {
        return transaction(List.of(new byte[operationBytes]));
    }

    private static Transaction transaction(List<byte[]> operations) {
        return new Transaction.Draft(
                        new ChainId(Hash.ZERO),
                        PublicKey.of(new byte[32]),
                        new Transaction.Salt(0, 0),
                        new BlockTime(0),
                        operations)
                .signed(Signature.of(new byte[64]));
    }

    @Test
    void theMinimumTransactionSizeIsExact() {
        assertThat(transaction(0).size()).isEqualTo(Limits.MIN_TRANSACTION_BYTES);
    }

    @Test
    void votesAreSmallAndProposalsAreTheLargestMessages() {
        assertThat(Limits.WIDEST.bytes(MessageKind.VOTE)).isLessThan(5_000);
        assertThat(Limits.WIDEST.bytes(MessageKind.STATUS)).isLessThan(32 * 1024);
        assertThat(Limits.of(scheme(64)).bytes(MessageKind.EVIDENCE)).isLessThan(144 * 1024);
        assertThat(Limits.WIDEST.bytes()).isEqualTo(Limits.WIDEST.bytes(MessageKind.PROPOSAL));
        assertThat(Limits.WIDEST.bytes()).isLessThan(16 * 1024 * 1024);
    }

    @Test
    void onlyASingleOperationMayExceedTheTransactionLimitToCarryEvidence() {
        for (int length : new int[] {64, 1_462, Signature.MAX_BYTES}) {
            byte[] evidence = StoredForms.encode(largestEvidence(Signature.of(new byte[length])));
            assertThat(transaction(evidence.length + 48).size())
                    .as("signatures of %s bytes", length)
                    .isGreaterThan(Transaction.MAX_BYTES)
                    .isLessThanOrEqualTo(Limits.evidenceTransaction(scheme(length)));
        }
        assertThat(transaction(StoredForms.encode(deepestEvidence()).length + 48)
                        .size())
                .isLessThanOrEqualTo(Limits.evidenceTransaction(scheme(64)));
        assertThatThrownBy(() -> transaction(Transaction.MAX_EVIDENCE_BYTES))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> transaction(List.of(new byte[Transaction.MAX_BYTES], new byte[1])))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("at most 65536 bytes");
    }

    @Test
    void limitsFollowTheChainsSignatureSchemeAndTheLargestBlockOfAnyEpoch() {
        Limits ed25519 = Limits.of(scheme(64));
        Limits falcon = Limits.of(scheme(1_462));
        assertThat(ed25519.bytes(MessageKind.VOTE)).isLessThan(250);
        assertThat(falcon.bytes(MessageKind.VOTE) - ed25519.bytes(MessageKind.VOTE))
                .isEqualTo(1_462 - 64);
        assertThat(ed25519.bytes(MessageKind.PROPOSAL)).isBetween(8 << 20, 9 << 20);

        byte[] longer = WireCodec.encode(new Message.VoteMessage(
                new Vote(VoteSubject.nullify(Round.of(1, 1)), new ValidatorIndex(1), Signature.of(new byte[65]))));
        assertThat(WireCodec.decode(longer)).isInstanceOf(Message.VoteMessage.class);
        assertThatThrownBy(() -> WireCodec.decode(longer, ed25519))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("longer than 64 bytes");
    }

    @Test
    void blocksTooLargeOrTooSmallAreOutOfRange() {
        int least = Limits.evidenceTransaction(scheme(64));
        for (Genesis genesis : List.of(
                genesis(0, 1),
                genesis(least - 1, 1),
                genesis(Limits.MAX_BODY_BYTES + 1, 1),
                genesis(Limits.MAX_BODY_BYTES, 0))) {
            assertThat(genesis.parameters().outOfRange(least)).isPresent();
        }
        assertThat(genesis(least, 1).parameters().outOfRange(least)).isEmpty();
    }

    /** A block that a node could not hold would stop the chain, as no validator could vote for it or fetch it. */
    @Test
    void theLargestBlockOfAnyEpochIsDecodedAndFitsIntoTheMemoryForOneBlock() {
        BlockLimits most = Parameters.MAX_LIMITS;
        int operations = most.operations() / most.transactions();
        Transaction shortest = filled(operations, 0);
        Transaction transaction = filled(operations, most.bytes() / most.transactions() - shortest.size() - 1);

        Message message = new Message.BlockResponse(
                Block.of(new Samples(1).block().header(), Collections.nCopies(most.transactions(), transaction)),
                Optional.empty(),
                true);

        assertThat((long) transaction.size() * most.transactions())
                .isBetween(most.bytes() * 99L / 100, (long) most.bytes());
        assertThat(WireCodec.decode(WireCodec.encode(message), Limits.of(scheme(64))))
                .isInstanceOf(Message.BlockResponse.class);
        assertThat(MessageFootprint.of(message)).isLessThan(BlockMemory.LARGEST_BLOCK);
    }

    private static Transaction filled(int operations, int moreBytes) {
        List<byte[]> all = new ArrayList<>(Collections.nCopies(operations - 1, new byte[1]));
        all.add(new byte[1 + moreBytes]);
        return new Transaction.Draft(
                        new ChainId(Hash.ZERO),
                        PublicKey.of(new byte[32]),
                        new Transaction.Salt(0, 0),
                        new BlockTime(0),
                        all)
                .signed(Signature.of(new byte[64]));
    }

    @Test
    void theLongestTransactionFitsTheSmallestAllowedBlock() {
        int longest = Limits.evidenceTransaction(scheme(64));
        assertThat(Limits.of(scheme(64)).bytes(MessageKind.PROPOSAL)).isGreaterThan(longest);
        assertThat(Limits.evidenceTransaction(scheme(Signature.MAX_BYTES)))
                .as("some valid genesis has room for evidence with the longest signatures")
                .isLessThanOrEqualTo(Limits.MAX_BODY_BYTES);
    }

    private static Genesis genesis(int maxBlockBytes, int maxBlockTransactions) {
        return new Genesis(
                new ChainId(Hash.ZERO),
                "test",
                true,
                new BlockTime(0),
                "test",
                Duration.ofMillis(250),
                Duration.ofSeconds(1),
                Duration.ofHours(1),
                new BlockLimits(maxBlockBytes, maxBlockTransactions),
                List.of());
    }

    private static SignatureScheme scheme(int signatureLength) {
        return new SignatureScheme() {
            @Override
            public String id() {
                return "test";
            }

            @Override
            public int publicKeyLength() {
                return 32;
            }

            @Override
            public int signatureLength() {
                return signatureLength;
            }

            @Override
            public int seedLength() {
                return 32;
            }

            @Override
            public boolean isCanonicalKey(PublicKey key) {
                return true;
            }

            @Override
            public boolean verify(PublicKey key, byte[] message, Signature signature) {
                return false;
            }

            @Override
            public Signer signer(byte[] seed) {
                throw new IllegalArgumentException("this scheme cannot sign");
            }
        };
    }

    @Test
    void epochZeroCanBeEncoded() {
        Message request = new Message.VoteRequest(new Round(Epoch.ZERO, View.ZERO));
        assertThat(WireCodec.decode(WireCodec.encode(request))).isEqualTo(request);
    }

    @Test
    void encodingAMessageOverItsLimitIsAProgrammingError() {
        Message tooLong = new Message.TransactionsMessage(
                Collections.nCopies(3 * Limits.MAX_FORWARDED, transaction(Transaction.MAX_BYTES / 2)));
        assertThatThrownBy(() -> WireCodec.encode(tooLong)).isInstanceOf(IllegalStateException.class);
    }

    private static Transaction transactionOfSize(int size) {
        int overhead = transaction(size).size() - size;
        return transaction(size - overhead);
    }
}
