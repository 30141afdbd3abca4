package io.quorate.protocol;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.MerkleTree;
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
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.HistoryQuery;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Status.VoteHoldings;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates random protocol data from a seed. The data is well formed, but its signatures are random bytes. */
public final class Samples {
    private final SplittableRandom random;

    /** The same seed generates the same data. */
    public Samples(long seed) {
        this.random = new SplittableRandom(seed);
    }

    public byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    public Hash hash() {
        return Hash.of(bytes(Hash.SIZE));
    }

    public ChainId chain() {
        return new ChainId(hash());
    }

    public Signature signature() {
        return Signature.of(bytes(64));
    }

    /** Mostly small, sometimes close to {@code Long.MAX_VALUE}. */
    public long number() {
        return random.nextInt(8) == 0 ? Long.MAX_VALUE - random.nextInt(3) : random.nextInt(1_000);
    }

    public Round round() {
        return Round.of(number(), 1 + random.nextInt(1_000));
    }

    public BlockId blockId() {
        return new BlockId(hash());
    }

    public VoteSubject subject(VoteKind kind) {
        Round round = round();
        if (kind == VoteKind.NULLIFY) {
            return VoteSubject.nullify(round);
        }
        return new VoteSubject(
                kind, round, new View(random.nextLong(round.view().number())), blockId());
    }

    public VoteSubject subject() {
        return subject(VoteKind.ofCode(1 + random.nextInt(VoteKind.values().length)));
    }

    public Vote vote() {
        return vote(subject());
    }

    public Vote vote(VoteSubject subject) {
        return new Vote(subject, new ValidatorIndex(random.nextInt(1_000)), signature());
    }

    public Signers signers() {
        int size = 1 + random.nextInt(40);
        BitSet bits = new BitSet();
        IntStream.range(0, size).filter(i -> random.nextInt(3) > 0).forEach(bits::set);
        return Signers.of(size, bits);
    }

    public HistoryAnswer historyAnswer() {
        PublicKey key = PublicKey.of(bytes(32));
        List<Vote> votes = Stream.generate(this::vote)
                .limit(random.nextInt(5))
                .sorted(Comparator.comparing(Vote::subject))
                .toList();
        return new HistoryAnswer(
                new HistoryQuery(key, new BlockTime(number()), random.nextInt(100), Round.GENESIS),
                PublicKey.of(bytes(32)),
                round(),
                votes.isEmpty() || random.nextBoolean(),
                votes);
    }

    public Certificate certificate() {
        Signers signers = signers();
        return new Certificate(
                subject(),
                signers,
                Stream.generate(this::signature).limit(signers.count()).toList());
    }

    public Transaction transaction() {
        return transaction(PublicKey.of(bytes(32)), 1_000_000 + random.nextInt(1_000_000), random.nextInt(200));
    }

    public Transaction transaction(PublicKey sender, long expiry, int operationBytes) {
        return new Transaction.Draft(
                        new ChainId(Hash.ZERO),
                        sender,
                        new Transaction.Salt(random.nextLong(), random.nextLong()),
                        new BlockTime(expiry),
                        IntStream.rangeClosed(0, random.nextInt(3))
                                .mapToObj(i -> bytes(operationBytes))
                                .toList())
                .signed(signature());
    }

    /** A transaction with one operation of this length and a signature of zeros. Equal arguments give the same one. */
    public static Transaction unsigned(PublicKey sender, long salt, int operationBytes) {
        return new Transaction.Draft(
                        new ChainId(Hash.ZERO),
                        sender,
                        new Transaction.Salt(0, salt),
                        new BlockTime(1_000),
                        List.of(new byte[operationBytes]))
                .signed(Signature.of(new byte[64]));
    }

    /** A block whose header matches its body. */
    public Block block() {
        List<Transaction> transactions = transactions(6);
        return Block.of(header(transactions), transactions);
    }

    /** A block at the given place of the chain. */
    public Block block(Height height, BlockId parent, List<Transaction> transactions) {
        return Block.of(header(() -> height, () -> parent, transactions), transactions);
    }

    private BlockHeader header(List<Transaction> transactions) {
        return header(() -> new Height(number()), this::blockId, transactions);
    }

    /** The order of the random draws must not change: golden files depend on it. */
    private BlockHeader header(Supplier<Height> height, Supplier<BlockId> parent, List<Transaction> transactions) {
        return new BlockHeader(
                BlockHeader.VERSION,
                chain(),
                new Epoch(number()),
                height.get(),
                parent.get(),
                new ValidatorIndex(random.nextInt(1_000)),
                new BlockTime(number()),
                transactions.size(),
                Block.operationCount(transactions),
                Block.bodySize(transactions),
                MerkleTree.root(transactions.stream().map(Transaction::bytes).toList()),
                hash(),
                hash(),
                hash(),
                hash());
    }

    public List<Transaction> transactions(int below) {
        return Stream.generate(this::transaction).limit(random.nextInt(below)).toList();
    }

    public BlockProposal proposal() {
        Block block = block();
        Round round = new Round(block.header().epoch(), round().view());
        return new BlockProposal(
                block,
                vote(VoteSubject.notarize(
                        round, new View(random.nextLong(round.view().number())), block.id())));
    }

    public TransactionResult result() {
        TransactionId id = new TransactionId(hash());
        if (random.nextBoolean()) {
            return new TransactionResult.Failed(
                    id, random.nextInt(256), "kv", "CODE_" + random.nextInt(9), new byte[] {1, 0, -23});
        }
        return new TransactionResult.Ok(
                id,
                Stream.generate(() -> bytes(random.nextInt(40)))
                        .limit(1 + random.nextInt(4))
                        .toList());
    }

    public ValidatorSet validatorSet() {
        return ValidatorSet.of(Stream.generate(() -> new Validator(
                        PublicKey.of(bytes(32)),
                        new VotingPower(1 + random.nextLong(VotingPower.LIMIT / 64)),
                        1 + random.nextLong(VotingPower.LIMIT / 64)))
                .limit(1 + random.nextInt(30))
                .toList());
    }

    public Status status() {
        return new Status(
                round(),
                new Height(number()),
                Round.of(number(), number()),
                signers(),
                Stream.generate(this::voteHoldings)
                        .limit(random.nextInt(Status.MAX_MINORITY_SUBJECTS + 1))
                        .toList());
    }

    private VoteHoldings voteHoldings() {
        return new VoteHoldings(subject(), signers());
    }

    /** One piece of evidence of each kind. */
    public List<Evidence> evidence() {
        Round round = round();
        ValidatorIndex validator = new ValidatorIndex(random.nextInt(1_000));
        Vote nullify = new Vote(VoteSubject.nullify(round), validator, signature());
        Vote finalize = new Vote(
                VoteSubject.finalize(
                        round, new View(random.nextLong(round.view().number())), blockId()),
                validator,
                signature());
        List<Transaction> transactions =
                Stream.generate(this::transaction).limit(1 + random.nextInt(9)).toList();
        BlockHeader header = header(transactions);
        Vote vote = new Vote(
                VoteSubject.notarize(new Round(header.epoch(), round.view()), View.ZERO, header.id()),
                header.proposer(),
                signature());
        int bad = random.nextInt(transactions.size());
        return List.of(
                Evidence.of(finalize, nullify).orElseThrow(),
                new Evidence.InvalidHeader(vote, header),
                new Evidence.InvalidTransaction(
                        vote,
                        header,
                        MerkleTree.prove(
                                transactions.stream().map(Transaction::bytes).toList(), bad),
                        transactions.get(bad)),
                Evidence.of(certificate(finalize.subject()), certificate(nullify.subject()))
                        .orElseThrow());
    }

    /** A certificate signed by validators 1 to 3 of four. */
    private Certificate certificate(VoteSubject subject) {
        Signers signers = Signers.none(4);
        for (int i = 1; i < 4; i++) {
            signers = signers.with(new ValidatorIndex(i));
        }
        return new Certificate(subject, signers, List.of(signature(), signature(), signature()));
    }

    private <T> Optional<T> maybe(Supplier<T> value) {
        return random.nextBoolean() ? Optional.of(value.get()) : Optional.empty();
    }

    /** One message of each kind. */
    public List<Message> messages() {
        return List.of(
                new Message.ProposalMessage(proposal(), maybe(this::certificate)),
                new Message.VoteMessage(vote()),
                new Message.CertificateMessage(certificate()),
                new Message.TransactionsMessage(transactions(5)),
                new Message.StatusMessage(status()),
                new Message.VoteRequest(round()),
                new Message.BlockRequest(blockId()),
                new Message.RangeRequest(new Height(number()), 1 + random.nextInt(1_000)),
                new Message.BlockResponse(block(), maybe(this::certificate)),
                new Message.EvidenceMessage(evidence().get(random.nextInt(3))),
                new Message.HistoryRequest(historyAnswer().query(), signature()),
                new Message.HistoryResponse(historyAnswer(), signature()),
                new Message.SnapshotMessage(hash().toBytes()),
                Message.CompactProposal.of(new Message.ProposalMessage(proposal(), maybe(this::certificate))),
                new Message.BlockRequest(blockId(), Bytes.of(new byte[] {0, 5})),
                new Message.BlockTransactions(blockId(), transactions(5)));
    }
}
