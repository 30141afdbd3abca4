package io.quorate.simulator.check;

import io.quorate.chain.module.StateReader;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Checks that honest nodes finalize the same valid chain, with the same results. */
final class ChainCheck {
    /** The finalized chain, by height; genesis is not in it. */
    private final List<Finalized> chain = new ArrayList<>();

    private final Function<Epoch, Parameters> parameters;
    private final EpochCheck epochCheck;
    private final List<BlockCheck> applications;
    private final Map<TransactionId, Transaction> submitted = new LinkedHashMap<>();
    private final Set<TransactionId> executed = new LinkedHashSet<>();
    private final Predicate<Transaction> validSignature;
    /** Transactions that nodes create themselves, without a client. */
    private final Predicate<Transaction> createdByNode;

    private record Finalized(Block block, List<TransactionResult> results) {}

    ChainCheck(
            Genesis genesis,
            Function<Epoch, Parameters> parameters,
            Predicate<Transaction> validSignature,
            Predicate<Transaction> createdByNode,
            List<BlockCheck> applications) {
        this.parameters = parameters;
        this.epochCheck = new EpochCheck(genesis, parameters);
        this.applications = applications;
        this.validSignature = validSignature;
        this.createdByNode = createdByNode;
    }

    /** A client submitted a transaction. */
    void submitted(Transaction transaction) {
        submitted.put(transaction.id(), transaction);
    }

    /** A node finalized a block: the next of the chain, or one that others have finalized before. */
    void finalized(int node, Block block, List<TransactionResult> results, boolean agreementLost) {
        if (block.height().number() > chain.size()) {
            extend(block, results, agreementLost);
            return;
        }
        Finalized other = chain.get((int) block.height().number() - 1);
        if (!other.block().id().equals(block.id())) {
            if (agreementLost) {
                return;
            }
            throw new Violation(
                    Invariant.AGREEMENT,
                    "at height " + block.height() + " node " + node + " finalized " + block + ", another "
                            + other.block());
        }
        if (!results.equals(other.results()) && !sameBytes(results, other.results())) {
            throw new Violation(Invariant.EQUAL_STATES, "node " + node + " has other results for " + block);
        }
    }

    private static boolean sameBytes(List<TransactionResult> some, List<TransactionResult> others) {
        if (some.size() != others.size()) {
            return false;
        }
        for (int i = 0; i < some.size(); i++) {
            if (!Arrays.equals(some.get(i).toBytes(), others.get(i).toBytes())) {
                return false;
            }
        }
        return true;
    }

    /** The next block of the chain is final. */
    void extend(Block block, List<TransactionResult> results, boolean agreementLost) {
        if (!chain.isEmpty()) {
            Block parent = chain.getLast().block();
            if (!block.header().parent().equals(parent.id())
                    || parent.header().time().isAfter(block.header().time())) {
                if (agreementLost) {
                    return;
                }
                throw new Violation(Invariant.VALIDITY, block + " does not follow " + parent);
            }
        }
        Epoch epoch = epochCheck.next(block.header());
        if (!block.header().epoch().equals(epoch)) {
            throw new Violation(
                    Invariant.VALIDITY,
                    block + " is of epoch " + block.header().epoch() + ", its position in the chain is in epoch "
                            + epoch);
        }
        if (parameters.apply(epoch).limits().areExceededBy(block.header())) {
            throw new Violation(Invariant.VALIDITY, block + " exceeds the limits of its epoch");
        }
        if (!block.bodyMatchesHeader()) {
            throw new Violation(Invariant.VALIDITY, "the body of " + block + " does not match its header");
        }
        for (Transaction transaction : block.transactions()) {
            boolean known = Optional.ofNullable(submitted.get(transaction.id()))
                            .filter(transaction::equals)
                            .isPresent()
                    || createdByNode.test(transaction);
            if (!known
                    || !validSignature.test(transaction)
                    || block.header().time().isAfter(transaction.expiry())
                    || !executed.add(transaction.id())) {
                throw new Violation(
                        Invariant.VALIDITY,
                        transaction + " in " + block
                                + " was not submitted, has an invalid signature, has expired or was finalized before");
            }
        }
        chain.add(new Finalized(block, results));
        applications.forEach(check -> check.add(block, results));
    }

    /** Shows the applications the state after a block, if that is the last of the chain. */
    void checkState(BlockId after, StateReader state) {
        if (block(chain.size()).equals(Optional.of(after))) {
            applications.forEach(check -> check.checkState(state));
        }
    }

    /** The finalized block at a height, if there is one. */
    Optional<BlockId> block(long height) {
        return height < 1 || height > chain.size()
                ? Optional.empty()
                : Optional.of(chain.get((int) height - 1).block().id());
    }

    boolean isFinal(TransactionId id) {
        return executed.contains(id);
    }

    long height() {
        return chain.size();
    }

    /** Number of finalized transactions. */
    long transactions() {
        return executed.size();
    }
}
