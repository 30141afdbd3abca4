package io.quorate.simulator.cluster;

import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Transaction;
import java.util.List;
import java.util.Optional;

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

    /** The application of a Byzantine validator: never withholds a transaction from a proposal. */
    Application withholdingNothing() {
        return new SharedGenesis(application, genesis) {
            @Override
            public Optional<Refusal> withhold(ReadableState last, BlockTime time, Transaction transaction) {
                return Optional.empty();
            }
        };
    }

    @Override
    public Execution genesis(Genesis of) {
        return genesis;
    }

    @Override
    public Outcome propose(MerkleState parent, BlockContext context, List<Transaction> transactions) {
        return application.propose(parent, context, transactions);
    }

    @Override
    public Outcome execute(MerkleState parent, BlockContext context, List<Transaction> transactions) {
        return application.execute(parent, context, transactions);
    }

    @Override
    public Optional<Refusal> refuse(ReadableState parent, BlockTime time, Transaction transaction) {
        return application.refuse(parent, time, transaction);
    }

    @Override
    public Optional<Refusal> withhold(ReadableState last, BlockTime time, Transaction transaction) {
        return application.withhold(last, time, transaction);
    }

    @Override
    public Optional<Refusal> refuseSender(ReadableState state, Transaction transaction) {
        return application.refuseSender(state, transaction);
    }

    @Override
    public Optional<Refusal> refuseOverBudget(ReadableState state, BlockTime time, Transaction transaction) {
        return application.refuseOverBudget(state, time, transaction);
    }

    @Override
    public Share share(ReadableState state, Transaction transaction) {
        return application.share(state, transaction);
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
    public Optional<String> unsupported(ReadableState state) {
        return application.unsupported(state);
    }

    @Override
    public byte[] accusation(Evidence evidence) {
        return application.accusation(evidence);
    }

    @Override
    public boolean isAccusation(Transaction transaction) {
        return application.isAccusation(transaction);
    }

    @Override
    public Optional<Refusal> refuse(ReadableState state, BlockTime time, Evidence evidence) {
        return application.refuse(state, time, evidence);
    }
}
