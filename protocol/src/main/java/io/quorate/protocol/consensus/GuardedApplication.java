package io.quorate.protocol.consensus;

import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Checks;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.Application.Link;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Wraps the application, and turns its unexpected exceptions and errors, such as a stack overflow, into a rejection. A
 * bug that one transaction triggers would otherwise stop every validator at once. If the block becomes final
 * nevertheless, {@link Finalizer} stops the node. A storage failure passes through, because it says nothing about the
 * block.
 */
public record GuardedApplication(Application application) implements Application {

    @Override
    public Execution genesis(Genesis genesis) {
        return application.genesis(genesis);
    }

    @Override
    public Outcome execute(MerkleState parent, BlockContext context, List<Transaction> transactions) {
        return executed(() -> application.execute(parent, context, transactions));
    }

    @Override
    public Outcome propose(
            MerkleState parent, BlockContext context, List<Transaction> transactions, LongSupplier workPerSource) {
        return executed(() -> application.propose(parent, context, transactions, workPerSource));
    }

    private static Outcome executed(Supplier<Outcome> execution) {
        // consensus.md, Blocks and execution: an internal failure while a proposal is executed makes that proposal
        // invalid.
        try {
            return execution.get();
        } catch (StorageException e) {
            throw e;
        } catch (RuntimeException | Error e) {
            return new Outcome.Invalid(new Rejection(RejectionCode.INTERNAL, "executing it failed: " + e));
        }
    }

    @Override
    public Optional<Rejection> checkInclusion(ReadableState parent, BlockTime time, Transaction transaction) {
        return guarded(() -> application.checkInclusion(parent, time, transaction));
    }

    @Override
    public Optional<Rejection> checkAdmission(ReadableState last, BlockTime time, Transaction transaction) {
        return guarded(() -> application.checkAdmission(last, time, transaction));
    }

    private static Optional<Rejection> guarded(Supplier<Optional<Rejection>> check) {
        try {
            return check.get();
        } catch (StorageException e) {
            throw e;
        } catch (RuntimeException | Error e) {
            return Optional.of(new Rejection(RejectionCode.INTERNAL, "checking it failed: " + e));
        }
    }

    @Override
    public Optional<Rejection> checkSender(ReadableState state, Transaction transaction) {
        return guarded(() -> application.checkSender(state, transaction));
    }

    @Override
    public Optional<Rejection> checkBudget(ReadableState state, BlockTime time, Transaction transaction) {
        return guarded(() -> application.checkBudget(state, time, transaction));
    }

    @Override
    public Optional<Share> share(ReadableState state, Transaction transaction) {
        return application.share(state, transaction);
    }

    @Override
    public Checks checks(ReadableState state) {
        Checks checks = application.checks(state);
        return new Checks() {
            @Override
            public Optional<Rejection> checkInclusion(BlockTime time, Transaction transaction) {
                return guarded(() -> checks.checkInclusion(time, transaction));
            }

            @Override
            public Optional<Share> share(Transaction transaction) {
                return checks.share(transaction);
            }

            @Override
            public Optional<Rejection> checkAdmission(BlockTime time, Transaction transaction) {
                return guarded(() -> checks.checkAdmission(time, transaction));
            }

            @Override
            public Optional<Link> link(Transaction transaction) {
                return checks.link(transaction);
            }
        };
    }

    @Override
    public List<String> modulesCalledBy(Transaction transaction) {
        return application.modulesCalledBy(transaction);
    }

    @Override
    public Optional<Parameters> parameters(ReadableState state) {
        return application.parameters(state);
    }

    @Override
    public Optional<Parameters> parameters(ReadableState state, Epoch epoch) {
        return application.parameters(state, epoch);
    }

    @Override
    public Optional<Rejection> unsupported(ReadableState state) {
        return application.unsupported(state);
    }

    @Override
    public byte[] evidenceOperation(Evidence evidence) {
        return application.evidenceOperation(evidence);
    }

    @Override
    public boolean isEvidence(Transaction transaction) {
        return application.isEvidence(transaction);
    }

    @Override
    public Optional<Rejection> checkEvidence(ReadableState state, BlockTime time, Evidence evidence) {
        return guarded(() -> application.checkEvidence(state, time, evidence));
    }
}
