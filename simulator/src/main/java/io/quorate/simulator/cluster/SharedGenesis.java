package io.quorate.simulator.cluster;

import io.quorate.chain.Chain;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import io.quorate.simulator.check.DeterminismCheck;
import io.quorate.simulator.check.Violation;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** The application of all nodes. Computes the state of the genesis block once, since it is the same for all of them. */
public class SharedGenesis implements Application {
    private final Application application;
    private final Execution genesis;

    /** Computes the state of the genesis block. */
    public SharedGenesis(Application application, Genesis genesis) {
        this(application, application.genesis(genesis));
    }

    private SharedGenesis(Application application, Execution genesis) {
        this.application = application;
        this.genesis = genesis;
    }

    /** A chain that reports each execution of a block, that of genesis too, that differs from the first. */
    static Application checkingDeterminism(Chain chain, Genesis genesis, Consumer<Violation> report) {
        DeterminismCheck check = new DeterminismCheck(chain.schemas(), report);
        Execution first = chain.genesis(genesis);
        check.compare(Height.ZERO, first, chain.genesis(genesis));
        return new SharedGenesis(chain, first) {
            @Override
            public Outcome propose(
                    MerkleState parent, BlockContext block, List<Transaction> body, LongSupplier workPerSource) {
                return check.check(parent, block, body, super.propose(parent, block, body, workPerSource));
            }

            @Override
            public Outcome execute(MerkleState parent, BlockContext block, List<Transaction> body) {
                return check.check(parent, block, body, super.execute(parent, block, body));
            }
        };
    }

    /** The application of a Byzantine validator: never withholds a transaction from a proposal. */
    Application withholdingNothing() {
        return new SharedGenesis(application, genesis) {
            @Override
            public Optional<Rejection> checkAdmission(ReadableState last, BlockTime time, Transaction transaction) {
                return Optional.empty();
            }
        };
    }

    @Override
    public Execution genesis(Genesis of) {
        return genesis;
    }

    @Override
    public Outcome propose(
            MerkleState parent, BlockContext context, List<Transaction> transactions, LongSupplier workPerSource) {
        return application.propose(parent, context, transactions, workPerSource);
    }

    @Override
    public Outcome execute(MerkleState parent, BlockContext context, List<Transaction> transactions) {
        return application.execute(parent, context, transactions);
    }

    @Override
    public Optional<Rejection> checkInclusion(ReadableState parent, BlockTime time, Transaction transaction) {
        return application.checkInclusion(parent, time, transaction);
    }

    @Override
    public Optional<Rejection> checkAdmission(ReadableState last, BlockTime time, Transaction transaction) {
        return application.checkAdmission(last, time, transaction);
    }

    @Override
    public Optional<Rejection> checkSender(ReadableState state, Transaction transaction) {
        return application.checkSender(state, transaction);
    }

    @Override
    public Optional<Rejection> checkBudget(ReadableState state, BlockTime time, Transaction transaction) {
        return application.checkBudget(state, time, transaction);
    }

    @Override
    public Optional<Share> share(ReadableState state, Transaction transaction) {
        return application.share(state, transaction);
    }

    @Override
    public Checks checks(ReadableState state) {
        return application.checks(state);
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
        return application.checkEvidence(state, time, evidence);
    }
}
