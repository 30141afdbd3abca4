package io.quorate.simulator.byzantine;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.HistoryQuery;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import io.quorate.simulator.time.SeededRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * What an adversary knows and can do as a Byzantine validator: its number, its own keys and its connections. It has no
 * keys of others.
 */
public final class AdversaryContext {
    /** About the length of a {@link #longTransaction}. */
    public static final int LONG_TRANSACTION_BYTES = 64_000;

    private static final int SHORT_CREDENTIALS_BYTES = 96;
    private static final int MAX_ROUNDS = 1_024;

    /** How long its transactions last. */
    static final Duration LIFETIME = Duration.ofMinutes(2);

    private final int self;
    private final ChainId chain;
    private final ValidatorSet set;
    private final Function<Epoch, Optional<ValidatorSet>> sets;
    private final Signer signer;
    private final int signatureBytes;
    private final Signer account;
    private final int credentialsBytes;
    private final SeededRandom random;
    private final Sender sender;
    private final OwnNode node;

    /** The latest rounds in which its replica made a proposal. */
    private final TreeSet<Round> proposed = new TreeSet<>();

    private Round votedIn = Round.of(1, 1);
    private long salt;

    /** The connection to other nodes. */
    public interface Sender {
        /** Sends a message to a node after a delay in microseconds. */
        void send(int to, Message message, long afterMicros);
    }

    /** The node of the Byzantine validator. The default methods are those of a node that allows no such access. */
    public interface OwnNode {
        /** Returns the time of its clock. */
        BlockTime now();

        /** Returns the round of its replica, if that runs. */
        default Optional<Round> round() {
            return Optional.empty();
        }

        /**
         * Executes a body as that of a header. Empty unless the body is valid, and the header is like that of the replica's last
         * proposal or builds on the last final block.
         */
        default Optional<Execution> execute(BlockHeader header, List<Transaction> body) {
            return Optional.empty();
        }

        /** Returns whether another validator is Byzantine too. */
        default boolean isAlly(int validator) {
            return false;
        }

        /** Closes the connections to a validator, and soon opens them again. */
        default void reconnect(int to) {}

        /** Returns the number of the node that leads a round, if that round is near. */
        default OptionalInt leader(Round round) {
            return OptionalInt.empty();
        }

        /** Returns the chain's limit on the bytes of a block. */
        default int blockLimit() {
            return 1 << 20;
        }

        /** Submits a transaction as a client of the node. */
        default void submit(Transaction transaction) {}
    }

    /** Creates a Byzantine validator. */
    public AdversaryContext(
            int self,
            ChainId chain,
            ValidatorSet set,
            Function<Epoch, Optional<ValidatorSet>> sets,
            Signer signer,
            Signer account,
            SeededRandom random,
            Sender sender,
            OwnNode node) {
        this.self = self;
        this.chain = chain;
        this.set = set;
        this.sets = sets;
        this.signer = signer;
        this.signatureBytes = signer.sign(new byte[0]).length();
        this.account = account;
        this.credentialsBytes =
                account.publicKey().length() + account.sign(new byte[0]).length();
        this.random = random;
        this.sender = sender;
        this.node = node;
    }

    Optional<Execution> execute(BlockHeader header, List<Transaction> body) {
        return node.execute(header, body);
    }

    boolean isAlly(int validator) {
        return node.isAlly(validator);
    }

    void reconnect(int to) {
        node.reconnect(to);
    }

    BlockTime now() {
        return node.now();
    }

    /** The expiry of a transaction that it signs now. */
    BlockTime expiry() {
        return now().plus(LIFETIME);
    }

    PublicKey key() {
        return signer.publicKey();
    }

    OptionalInt leader(Round of) {
        return node.leader(of);
    }

    void submit(Transaction transaction) {
        node.submit(transaction);
    }

    int blockLimit() {
        return node.blockLimit();
    }

    int self() {
        return self;
    }

    int nodes() {
        return set.size();
    }

    /** Whether it forms a quorum of the genesis set with the validators up to a number, that one included. */
    boolean isQuorumWithAllUpTo(int last) {
        VotingPower power = set.validators().get(self).power();
        // A node that was admitted later has a number beyond the genesis set, and no power in it.
        for (int other = 0; other <= Math.min(last, nodes() - 1); other++) {
            if (other != self) {
                power = power.plus(set.validators().get(other).power());
            }
        }
        return power.isQuorumOf(set.total());
    }

    public SeededRandom random() {
        return random;
    }

    /** The round of its replica, or else the latest in which that has voted. */
    Round round() {
        return node.round().orElse(votedIn);
    }

    /** Records the rounds in which the replica votes and proposes, even if nobody is connected. */
    public void recordSent(Message message) {
        ownProposal(message).map(BlockProposal::round).ifPresent(proposed::add);
        if (proposed.size() > MAX_ROUNDS) {
            proposed.pollFirst();
        }
        ownVote(message)
                .map(VoteSubject::round)
                .filter(sent -> sent.isAfter(votedIn))
                .ifPresent(sent -> votedIn = sent);
    }

    void send(int to, Message message) {
        sender.send(to, message, 0);
    }

    /** Whether its replica made a proposal of its own in a round. */
    boolean hasProposed(Round in) {
        return proposed.contains(in);
    }

    void sendLater(int to, Message message, long micros) {
        sender.send(to, message, micros);
    }

    void sendToAll(Message message) {
        for (int to = 0; to < nodes(); to++) {
            if (to != self) {
                send(to, message);
            }
        }
    }

    Vote sign(VoteSubject subject) {
        return new Vote(subject, index(subject.round().epoch()), signer.sign(SigningBytes.of(chain, subject)));
    }

    Message sign(HistoryQuery query) {
        return new Message.HistoryRequest(query, signer.sign(SigningBytes.of(chain, query)));
    }

    Message sign(HistoryAnswer answer) {
        return new Message.HistoryResponse(answer, signer.sign(SigningBytes.of(chain, answer)));
    }

    /** Its index in the set of an epoch; its index in the genesis set if it is not a member. */
    private ValidatorIndex index(Epoch epoch) {
        return sets.apply(epoch)
                .flatMap(members -> members.indexOf(signer.publicKey()))
                .orElseGet(() -> new ValidatorIndex(self));
    }

    /** A new transaction that is signed with the key of its own account. */
    Transaction transaction(BlockTime expiry, byte[]... operations) {
        Transaction.Draft draft = draft(expiry, operations);
        return draft.signed(account.sign(draft.signingBytes()));
    }

    /** A transaction of its own account with the signature of something else. */
    Transaction unsignedTransaction(BlockTime expiry) {
        return draft(expiry, new byte[] {6}).signed(account.sign(new byte[0]));
    }

    private Transaction.Draft draft(BlockTime expiry, byte[]... operations) {
        return new Transaction.Draft(
                chain, account.publicKey(), new Transaction.Salt(self, salt++), expiry, List.of(operations));
    }

    /** The number of {@linkplain #longTransaction long transactions} that surely fit into a block with a limit of bytes. */
    public static int longTransactionsIn(int limit) {
        return limit / (LONG_TRANSACTION_BYTES + 1_000);
    }

    /** A new valid transaction that is nearly as long as any may be. It writes into a foreign namespace, and so fails. */
    public Transaction longTransaction(BlockTime expiry) {
        // A post-quantum key and signature take several kilobytes.
        int valueBytes = (LONG_TRANSACTION_BYTES - Math.max(0, credentialsBytes - SHORT_CREDENTIALS_BYTES)) / 2;
        byte[] put = KvCalls.put("nobody/key", Bytes.of(new byte[valueBytes])).encode();

        return transaction(expiry, put, put);
    }

    /** The same with a value of some length. */
    Transaction transactionOf(int valueBytes, BlockTime expiry) {
        return transaction(
                expiry,
                KvCalls.put("nobody/key", Bytes.of(new byte[valueBytes])).encode());
    }

    /** The same with a few bytes. */
    Transaction shortTransaction(BlockTime expiry) {
        return transaction(expiry, KvCalls.put("nobody/key", Bytes.ofText("x")).encode());
    }

    boolean isOwn(Vote vote) {
        return vote.validator().equals(index(vote.subject().round().epoch()));
    }

    /** An invalid signature of random bytes. */
    Signature randomSignature() {
        byte[] bytes = new byte[signatureBytes];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) random.nextLong();
        }
        return Signature.of(bytes);
    }

    /** The subject of the replica's own vote in a message, if there is one. */
    Optional<VoteSubject> ownVote(Message message) {
        return message.carriedVote().filter(this::isOwn).map(Vote::subject);
    }

    /** The replica's own proposal, if the message is one. */
    Optional<BlockProposal> ownProposal(Message message) {
        return message instanceof Message.ProposalMessage proposalMessage
                        && isOwn(proposalMessage.proposal().vote())
                ? Optional.of(proposalMessage.proposal())
                : Optional.empty();
    }
}
