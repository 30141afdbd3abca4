package io.quorate.simulator.byzantine;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Makes forged blocks from the honest ones of a Byzantine validator's replica. */
final class Forgery {
    private static final int OVER_ANY_LIMIT = Integer.MAX_VALUE;
    private static final int SIGNATURE_BYTES = 64;
    private static final Duration LIFETIME = Duration.ofMinutes(1);

    private Forgery() {}

    /** The contents of a block, to be changed. */
    private static final class Draft {
        private final BlockHeader honest;
        private Epoch epoch;
        private Height height;
        private ValidatorIndex proposer;
        private BlockTime time;
        private int transactionCount;
        private int operationCount;
        private int bodySize;
        private Hash transactionsRoot;
        private Hash stateRoot;
        private Hash nextValidators;
        private List<Transaction> transactions;

        Draft(Block block) {
            this.honest = block.header();
            this.epoch = honest.epoch();
            this.height = honest.height();
            this.proposer = honest.proposer();
            this.time = honest.time();
            this.transactionCount = honest.transactionCount();
            this.operationCount = honest.operationCount();
            this.bodySize = honest.bodySize();
            this.transactionsRoot = honest.transactionsRoot();
            this.stateRoot = honest.stateRoot();
            this.nextValidators = honest.nextValidators();
            this.transactions = block.transactions();
        }

        Block block() {
            return Block.of(
                    new BlockHeader(
                            honest.version(),
                            honest.chain(),
                            epoch,
                            height,
                            honest.parent(),
                            proposer,
                            time,
                            transactionCount,
                            operationCount,
                            bodySize,
                            transactionsRoot,
                            honest.resultsRoot(),
                            stateRoot,
                            honest.validators(),
                            nextValidators),
                    transactions);
        }
    }

    private static Block changed(Block block, Consumer<Draft> change) {
        Draft draft = new Draft(block);
        change.accept(draft);
        return draft.block();
    }

    /** An equally valid block that differs only in its time. */
    static Block twin(Block block) {
        return changed(block, draft -> draft.time = new BlockTime(draft.time.millis() + 1));
    }

    /** The block at another position. */
    static Block at(Block block, Epoch epoch, Height height) {
        return changed(block, draft -> {
            draft.epoch = epoch;
            draft.height = height;
        });
    }

    /** The block with a wrong state root. */
    static Block wrongRoot(Block block) {
        return changed(block, draft -> draft.stateRoot = Sha256.hash(draft.stateRoot.toBytes()));
    }

    /** The block with the next proposer. After the last one, that is nobody in the set. */
    static Block wrongProposer(Block block) {
        return changed(block, draft -> draft.proposer = new ValidatorIndex(draft.proposer.number() + 1));
    }

    /** The block with a time before its parent's. */
    static Block early(Block block) {
        return changed(block, draft -> draft.time = new BlockTime(0));
    }

    /** The block with a wrong hash of the next validator set. */
    static Block wrongSet(Block block) {
        return changed(block, draft -> draft.nextValidators = Sha256.hash(new byte[] {1}));
    }

    /**
     * The block with a header that exceeds every possible limit of a genesis: of transactions, operations or bytes,
     * depending on the view.
     */
    static Block overLimit(Block block, long view) {
        return changed(block, draft -> {
            switch ((int) (view % 3)) {
                case 0 -> draft.transactionCount = OVER_ANY_LIMIT;
                case 1 -> draft.operationCount = OVER_ANY_LIMIT;
                default -> draft.bodySize = OVER_ANY_LIMIT;
            }
        });
    }

    /** The block with one more transaction, whose signature is invalid. */
    static Block withBadTransaction(Block block, long salt) {
        Transaction.Draft bad = new Transaction.Draft(
                block.header().chain(),
                PublicKey.of(Sha256.hash(new byte[] {1}).toBytes()),
                new Transaction.Salt(0, salt),
                block.header().time().plus(LIFETIME),
                List.of(new byte[] {6}));
        List<Transaction> body = new ArrayList<>(block.transactions());
        body.add(bad.signed(Signature.of(new byte[SIGNATURE_BYTES])));
        return withBody(block, body);
    }

    /** The block with another body, which matches its header. */
    static Block withBody(Block block, List<Transaction> body) {
        return changed(block, draft -> {
            draft.transactions = body;
            draft.transactionCount = draft.transactions.size();
            draft.operationCount = Block.operationCount(draft.transactions);
            draft.bodySize = Block.bodySize(draft.transactions);
            draft.transactionsRoot = MerkleTree.root(
                    draft.transactions.stream().map(Transaction::bytes).toList());
        });
    }

    /**
     * An empty block on an older parent. If the Byzantine validator can execute it, everything but its position in the
     * chain is valid.
     */
    static Block empty(AdversaryContext self, Block instead, BlockHeader parent) {
        return childOf(parent, instead, self.execute(parent, instead.header().proposer(), List.of()));
    }

    /** A valid block with this body, if the Byzantine validator can execute it on the parent. */
    static Optional<Block> valid(AdversaryContext self, Block instead, BlockHeader parent, List<Transaction> body) {
        return self.execute(parent, instead.header().proposer(), body)
                .map(execution -> withBody(childOf(parent, instead, Optional.of(execution)), body));
    }

    private static Block childOf(BlockHeader parent, Block instead, Optional<Execution> execution) {
        BlockHeader header = instead.header();
        return Block.of(
                new BlockHeader(
                        header.version(),
                        header.chain(),
                        header.epoch(),
                        parent.height().next(),
                        parent.id(),
                        header.proposer(),
                        parent.time(),
                        0,
                        0,
                        0,
                        MerkleTree.root(List.of()),
                        TransactionResult.root(execution.map(Execution::results).orElse(List.of())),
                        execution.map(Execution::stateRoot).orElse(parent.stateRoot()),
                        header.validators(),
                        execution.map(result -> result.next().hash()).orElse(header.validators())),
                List.of());
    }

    /** The id of a block that does not exist. */
    static BlockId unknownBlock(BlockId id) {
        return new BlockId(Sha256.hash(id.hash().toBytes()));
    }

    /** A proposal for another block, with the same round and parent view. */
    static Message proposal(AdversaryContext self, Message.ProposalMessage instead, Block block) {
        VoteSubject original = instead.proposal().vote().subject();
        VoteSubject subject = VoteSubject.notarize(original.round(), original.parentView(), block.id());
        return new Message.ProposalMessage(new BlockProposal(block, self.sign(subject)), instead.entry());
    }

    /** The honest header with a wrong body: empty, or the first transaction twice. */
    static Block mangled(Block block) {
        return Block.of(
                block.header(),
                block.transactions().isEmpty()
                        ? List.of()
                        : List.of(
                                block.transactions().get(0),
                                block.transactions().get(0)));
    }
}
