package io.quorate.protocol.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.merkle.SparseMerkleProof;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.HistoryQuery;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares every encoding that is signed, sent or stored with its golden file, and decodes the file again. */
class GoldenTest {
    private static final ChainId CHAIN = new ChainId(filled(0xc0));
    private static final Round ROUND = Round.of(2, 9);
    private static final Transaction TRANSACTION = new Transaction.Draft(
                    CHAIN,
                    PublicKey.of(filled(0x5e).toBytes()),
                    new Transaction.Salt(0x0102030405060708L, 0x1112131415161718L),
                    new BlockTime(1_700_000_000_000L),
                    List.of("one".getBytes(StandardCharsets.US_ASCII), new byte[0]))
            .signed(signature(0x51));
    private static final BlockHeader HEADER = new BlockHeader(
            BlockHeader.VERSION,
            CHAIN,
            ROUND.epoch(),
            new Height(17),
            new BlockId(filled(0xa1)),
            new ValidatorIndex(1),
            new BlockTime(1_699_999_999_999L),
            1,
            2,
            TRANSACTION.size(),
            MerkleTree.root(List.of(TRANSACTION.bytes())),
            filled(0xb2),
            filled(0xb3),
            filled(0xb4),
            filled(0xb5));
    static final Block BLOCK = Block.of(HEADER, List.of(TRANSACTION));
    private static final VoteSubject NOTARIZE = VoteSubject.notarize(ROUND, new View(7), BLOCK.id());
    private static final VoteSubject NULLIFY = VoteSubject.nullify(ROUND);
    private static final VoteSubject FINALIZE = VoteSubject.finalize(ROUND, new View(7), BLOCK.id());
    private static final Vote VOTE = new Vote(NOTARIZE, new ValidatorIndex(1), signature(0x52));
    private static final BlockProposal PROPOSAL = new BlockProposal(BLOCK, VOTE);
    private static final Signers SIGNERS =
            Signers.none(10).with(new ValidatorIndex(0)).with(new ValidatorIndex(9));
    private static final Certificate FINALIZATION =
            new Certificate(FINALIZE, SIGNERS, List.of(signature(0x53), signature(0x54)));
    private static final Certificate NULLIFICATION =
            new Certificate(NULLIFY, SIGNERS, List.of(signature(0x55), signature(0x56)));
    private static final ValidatorSet SET = ValidatorSet.of(List.of(
            new Validator(PublicKey.of(filled(0x71).toBytes()), new VotingPower(1)),
            new Validator(PublicKey.of(filled(0x72).toBytes()), new VotingPower(1L << 60), 123_456_789_012L)));
    private static final Evidence CONFLICT = Evidence.of(
                    new Vote(FINALIZE, new ValidatorIndex(3), signature(0x58)),
                    new Vote(NULLIFY, new ValidatorIndex(3), signature(0x59)))
            .orElseThrow();
    private static final Evidence INVALID_HEADER = new Evidence.InvalidHeader(VOTE, HEADER);
    private static final Evidence INVALID_TRANSACTION = new Evidence.InvalidTransaction(
            VOTE, HEADER, MerkleTree.prove(List.of(TRANSACTION.bytes()), 0), TRANSACTION);
    private static final Evidence COLLUSION =
            Evidence.of(FINALIZATION, NULLIFICATION).orElseThrow();
    private static final List<TransactionResult> RESULTS = List.of(
            new TransactionResult.Ok(TRANSACTION.id(), List.of(new byte[] {1, 2}, new byte[0])),
            new TransactionResult.Failed(new TransactionId(filled(0x99)), 3, "kv", "NOT_OWNER", new byte[] {2}));

    private static final Receipt ENTRY_RECEIPT = sealed(new Receipt(
            Optional.of(new Receipt.Checkpoint(HEADER, SET)),
            List.of(new Receipt.Step(HEADER, FINALIZATION, SET)),
            List.of(HEADER),
            new Receipt.Entry(
                    "decision",
                    "gr\u00fcn?",
                    Optional.of(new byte[0]),
                    new SparseMerkleProof(
                            List.of(Hash.ZERO, filled(0xd1)),
                            Optional.of(new SparseMerkleProof.Leaf(filled(0xd2), filled(0xd3))))),
            Hash.ZERO));
    private static final Receipt EXECUTION_RECEIPT = sealed(new Receipt(
            Optional.empty(),
            List.of(new Receipt.Step(HEADER, FINALIZATION, SET)),
            List.of(),
            new Receipt.Execution(RESULTS.get(1), 0, List.of(filled(0xd4))),
            Hash.ZERO));

    private static final HistoryAnswer ANSWER = new HistoryAnswer(
            new HistoryQuery(PublicKey.of(bytes(32, 0x71)), new BlockTime(1_700_000_000_000L), 2, Round.of(1, 300)),
            PublicKey.of(bytes(32, 0x72)),
            Round.of(2, 6),
            false,
            List.of(VOTE));

    private static Receipt sealed(Receipt receipt) {
        return receipt.sealed(StoredForms.seal(receipt));
    }

    @Test
    void signingBytesMatchTheGoldenFiles() {
        Golden.check("signing-notarize", SigningBytes.of(CHAIN, NOTARIZE));
        Golden.check("signing-nullify", SigningBytes.of(CHAIN, NULLIFY));
        Golden.check("signing-finalize", SigningBytes.of(CHAIN, FINALIZE));
        Golden.check("signing-history-query", SigningBytes.of(CHAIN, ANSWER.query()));
        Golden.check("signing-history-answer", SigningBytes.of(CHAIN, ANSWER));
        Golden.check("signing-transaction", TRANSACTION.signingBytes());
    }

    @Test
    void hashedEncodingsAndTheirHashesMatchTheGoldenFiles() {
        Golden.check("header", HEADER.toBytes());
        Golden.check("block-id", HEADER.id().hash().toBytes());
        Golden.check("transaction", TRANSACTION.bytes());
        Golden.check("transaction-id", TRANSACTION.id().hash().toBytes());
        Golden.check("result-ok", RESULTS.get(0).toBytes());
        Golden.check("result-failed", RESULTS.get(1).toBytes());
        Golden.check("validator-set-hash", SET.hash().toBytes());
    }

    @Test
    void hashedEncodingsAreDecoded() {
        assertThat(BlockHeader.fromBytes(Golden.read("header"))).isEqualTo(HEADER);
        assertThat(Transaction.fromBytes(Golden.read("transaction"))).isEqualTo(TRANSACTION);
        assertThat(TransactionResult.fromBytes(Golden.read("result-failed"))).isEqualTo(RESULTS.get(1));
        assertThat(TransactionResult.fromBytes(Golden.read("result-ok")).toBytes())
                .isEqualTo(RESULTS.get(0).toBytes());
    }

    static Stream<Message> messages() {
        return Stream.of(
                new Message.ProposalMessage(PROPOSAL, Optional.of(NULLIFICATION)),
                new Message.VoteMessage(new Vote(NULLIFY, new ValidatorIndex(999), signature(0x57))),
                new Message.CertificateMessage(FINALIZATION),
                new Message.TransactionsMessage(Optional.of(ROUND), List.of(TRANSACTION)),
                new Message.StatusMessage(new Status(ROUND, new Height(16), Round.of(2, 6), SIGNERS)),
                new Message.VoteRequest(Round.of(1, Long.MAX_VALUE)),
                new Message.BlockRequest(BLOCK.id()),
                new Message.RangeRequest(new Height(300), 64),
                new Message.BlockResponse(BLOCK, Optional.of(FINALIZATION)),
                new Message.EvidenceMessage(CONFLICT),
                new Message.HistoryRequest(ANSWER.query(), signature(0x61)),
                new Message.HistoryResponse(ANSWER, signature(0x62)),
                new Message.SnapshotMessage(SnapshotContent.encode(snapshotReply())),
                Message.CompactProposal.of(new Message.ProposalMessage(PROPOSAL, Optional.of(NULLIFICATION))),
                new Message.BlockRequest(BLOCK.id(), Bytes.of(new byte[] {1, 2}), true),
                new Message.BlockTransactions(BLOCK.id(), List.of(TRANSACTION)));
    }

    @ParameterizedTest
    @MethodSource("messages")
    void messagesMatchTheGoldenFiles(Message message) {
        String name = "message-" + message.kind().label()
                + (message instanceof Message.BlockRequest request && request.isPartial() ? "-with-positions" : "");
        Golden.check(name, WireCodec.encode(message));
        assertThat(WireCodec.decode(Golden.read(name))).isEqualTo(message);
    }

    @Test
    void aMessageOfTransactionsNeedsNoRound() {
        Message message = new Message.TransactionsMessage(List.of(TRANSACTION));

        Golden.check("message-transactions-without-round", WireCodec.encode(message));
        assertThat(WireCodec.decode(Golden.read("message-transactions-without-round")))
                .isEqualTo(message);
    }

    @ParameterizedTest
    @MethodSource("stored")
    void storedFormsMatchTheGoldenFiles(Stored<?> stored) {
        Golden.check(stored.name(), stored.bytes());
        assertThat(stored.decodedAndEncoded(Golden.read(stored.name()))).isEqualTo(stored.bytes());
    }

    static Stream<Stored<?>> stored() {
        return Stream.of(
                new Stored<>("stored-block", BLOCK, StoredForms::encode, StoredForms::block),
                new Stored<>("stored-certificate", FINALIZATION, StoredForms::encode, StoredForms::certificate),
                new Stored<>("stored-vote", VOTE, StoredForms::encode, StoredForms::vote),
                new Stored<>("stored-proposal", PROPOSAL, StoredForms::encode, StoredForms::proposal),
                new Stored<>("stored-validator-set", SET, StoredForms::encode, StoredForms::validatorSet),
                new Stored<>("receipt-of-entry", ENTRY_RECEIPT, StoredForms::encode, StoredForms::receipt),
                new Stored<>("receipt-of-execution", EXECUTION_RECEIPT, StoredForms::encode, StoredForms::receipt),
                new Stored<>("evidence-conflicting-votes", CONFLICT, StoredForms::encode, StoredForms::evidence),
                new Stored<>("evidence-invalid-header", INVALID_HEADER, StoredForms::encode, StoredForms::evidence),
                new Stored<>(
                        "evidence-invalid-transaction",
                        INVALID_TRANSACTION,
                        StoredForms::encode,
                        StoredForms::evidence),
                new Stored<>(
                        "evidence-conflicting-certificates", COLLUSION, StoredForms::encode, StoredForms::evidence),
                new Stored<>("stored-steps", ENTRY_RECEIPT.steps(), StoredForms::encodeSteps, StoredForms::steps),
                new Stored<>("stored-results", RESULTS, StoredForms::encode, StoredForms::results));
    }

    private static Hash filled(int value) {
        return Hash.of(bytes(Hash.SIZE, value));
    }

    private static Signature signature(int value) {
        return Signature.of(bytes(64, value));
    }

    private static byte[] bytes(int length, int value) {
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) value);
        return bytes;
    }

    private static SnapshotContent snapshotReply() {
        List<Receipt.Step> steps = ENTRY_RECEIPT.steps();
        ValidatorSet set = steps.get(0).set();
        return new SnapshotContent.Reply(
                new Height(1),
                new Height(2),
                Optional.of(new SnapshotContent.Offer(steps, BLOCK, set)),
                Optional.of(new SnapshotContent.TrustedHeader(BLOCK.header(), set)),
                steps);
    }
}
