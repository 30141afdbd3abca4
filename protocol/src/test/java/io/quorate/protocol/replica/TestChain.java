package io.quorate.protocol.replica;

import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.consensus.LeaderSchedule;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A chain with the keys of all validators. Creates blocks, votes and certificates as those validators would. */
final class TestChain {
    static final HashScheme SCHEME = new HashScheme();

    final Genesis genesis;
    final Block root;
    final ValidatorSet set;
    private final LeaderSchedule schedule;

    TestChain(Duration epochDuration, long... powers) {
        this(Duration.ofMillis(250), epochDuration, powers);
    }

    TestChain(Duration delta, Duration epochDuration, long... powers) {
        List<Genesis.Member> members = new ArrayList<>();
        for (int i = 0; i < powers.length; i++) {
            Signer signer = signer(i);
            members.add(new Genesis.Member(
                    "node " + i, signer.publicKey(), signer.publicKey(), new VotingPower(powers[i])));
        }
        // The name of the chain determines its leaders. Tests depend on their order for four and for seven equal
        // validators.
        genesis = new Genesis(
                new ChainId(Sha256.hash("test chain 561886".getBytes(StandardCharsets.UTF_8))),
                "test",
                true,
                new BlockTime(0),
                "hash",
                delta,
                Duration.ofSeconds(1),
                epochDuration,
                new BlockLimits(1 << 20, 5_000),
                members);
        root = GenesisBlock.of(genesis, new LogApplication()).block();
        set = genesis.validators();
        schedule = schedule(root);
    }

    /** The leader schedule of the epoch that starts after the given block. */
    LeaderSchedule schedule(Block start) {
        return LeaderSchedule.of(
                start.id().hash(),
                set.validators().stream().map(Validator::leaderWeight).toList());
    }

    static Signer signer(int validator) {
        return SCHEME.signer(("validator " + validator).getBytes(StandardCharsets.UTF_8));
    }

    /** The leader of a view of the first epoch. */
    int leader(long view) {
        return schedule.leader(new View(view)).number();
    }

    /** A valid empty block of the first epoch, as the leader of a view makes it. */
    Block block(Block parent, long view, long timeMillis) {
        return block(parent, new Epoch(1), leader(view), timeMillis);
    }

    /** A valid empty block. */
    Block block(Block parent, Epoch epoch, int proposer, long timeMillis) {
        return block(parent, epoch, proposer, timeMillis, set);
    }

    /** The same, with the set of the next epoch. */
    Block block(Block parent, Epoch epoch, int proposer, long timeMillis, ValidatorSet next) {
        BlockHeader parentHeader = parent.header();
        return Block.of(
                new BlockHeader(
                        BlockHeader.VERSION,
                        genesis.chain(),
                        epoch,
                        parentHeader.height().next(),
                        parent.id(),
                        new ValidatorIndex(proposer),
                        new BlockTime(timeMillis),
                        0,
                        0,
                        0,
                        MerkleTree.root(List.of()),
                        MerkleTree.root(List.of()),
                        parentHeader.stateRoot(),
                        set.hash(),
                        next.hash()),
                List.of());
    }

    /** A well-signed transaction of a client; the number makes it differ from others. */
    Transaction transaction(int number) {
        return transaction(TestChain.signer(100), number, new byte[60_000]);
    }

    /** A validly signed transaction that expires after the chain's first minute. */
    Transaction transaction(Signer sender, int salt, byte[] operation) {
        Transaction.Draft draft = new Transaction.Draft(
                genesis.chain(),
                sender.publicKey(),
                new Transaction.Salt(0, salt),
                new BlockTime(60_000),
                List.of(operation));
        return draft.signed(sender.sign(draft.signingBytes()));
    }

    Vote vote(int validator, VoteSubject subject) {
        Signature signature = signer(validator).sign(SigningBytes.of(genesis.chain(), subject));
        return new Vote(subject, new ValidatorIndex(validator), signature);
    }

    Certificate certificate(VoteSubject subject, int... signers) {
        Signers bitmap = Signers.none(set.size());
        List<Signature> signatures = new ArrayList<>();
        for (int signer : signers) {
            bitmap = bitmap.with(new ValidatorIndex(signer));
            signatures.add(vote(signer, subject).signature());
        }
        return new Certificate(subject, bitmap, signatures);
    }

    /** A copy of a valid block with another proposer and time. It stays valid, since neither affects execution. */
    static Block at(Block block, int proposer, long timeMillis) {
        BlockHeader header = block.header();
        return Block.of(
                new BlockHeader(
                        header.version(),
                        header.chain(),
                        header.epoch(),
                        header.height(),
                        header.parent(),
                        new ValidatorIndex(proposer),
                        new BlockTime(timeMillis),
                        header.transactionCount(),
                        header.operationCount(),
                        header.bodySize(),
                        header.transactionsRoot(),
                        header.resultsRoot(),
                        header.stateRoot(),
                        header.validators(),
                        header.nextValidators()),
                block.transactions());
    }

    /**
     * Puts a body into an empty block. The header gets the right hash and size of the body, but its execution results
     * stay those of an empty block. The transaction count is the given one, right or wrong.
     */
    static Block holding(Block empty, List<Transaction> body, int count) {
        return holding(empty, body, count, Block.operationCount(body));
    }

    /** The same with any number of operations in the header. */
    static Block holding(Block empty, List<Transaction> body, int count, int operations) {
        BlockHeader header = empty.header();
        return Block.of(
                new BlockHeader(
                        header.version(),
                        header.chain(),
                        header.epoch(),
                        header.height(),
                        header.parent(),
                        header.proposer(),
                        header.time(),
                        count,
                        operations,
                        Block.bodySize(body),
                        MerkleTree.root(body.stream().map(Transaction::bytes).toList()),
                        header.resultsRoot(),
                        header.stateRoot(),
                        header.validators(),
                        header.nextValidators()),
                body);
    }
}
