package io.quorate.chain;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.chain.BlockExecutor.Exclusion;
import io.quorate.chain.governance.Configuration;
import io.quorate.chain.governance.ProposalTrial;
import io.quorate.chain.members.Balances;
import io.quorate.chain.members.KeySchemes;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Sender;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.RejectedException;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.slashing.EvidenceRules;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.ChainRules;
import io.quorate.chain.staking.PastSets;
import io.quorate.chain.staking.StakingRules;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.window.OpenPeriod;
import io.quorate.chain.work.Price;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Checks;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.Application.Link;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.port.ExecutionTimer;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.types.BlockDefect;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Executes blocks: replay protection, members, governance, staking and slashing, and the calls of the modules in force.
 * All data is in the states passed to it. Thread-safe, but blocks must be executed by one thread at a time.
 */
public final class Chain implements Application {
    /** Maximum number of modules. Each may add the work of a transaction to a block, as upkeep. */
    public static final int MAX_MODULES = 16;

    /**
     * Maximum work of the transactions of a block, in the units of {@link Price}. The limits in the header do not bound
     * it: a vote of 20 bytes may rewrite a decision of 4 KiB, and return its value.
     */
    public static final long MAX_BLOCK_WORK = 200_000_000;

    /** Maximum work of a transaction. It is below a block's, so that every transaction can begin any block. */
    public static final long MAX_TRANSACTION_WORK = MAX_BLOCK_WORK / 4;

    private final ChainRules rules;
    private final ModuleVersions modules;
    private final InclusionRules inclusion;
    private final AdmissionRules admission;
    private final ExecutionTimer timer;
    private final OpenPeriod openPeriod = new OpenPeriod();

    /** The outcome of a query. */
    public sealed interface Answer {
        record Found(Message message) implements Answer {}

        record Rejected(Rejection rejection) implements Answer {}
    }

    /**
     * The chain of a genesis.
     *
     * @param modules the loaded modules, of which it runs the versions that genesis and upgrades name
     * @param votes the scheme of consensus votes
     * @param transactions the scheme of transactions
     * @throws IllegalArgumentException if a module is missing, has a reserved name or code, or its settings are
     *     malformed
     */
    public Chain(
            Genesis genesis,
            List<? extends ChainModule<?, ?, ?, ?>> modules,
            SignatureScheme votes,
            SignatureScheme transactions,
            ModuleErrors errors) {
        this(genesis, ModuleSource.of(modules), votes, transactions, errors);
    }

    /** As the other constructor, with modules that are found when the chain names them. */
    public Chain(
            Genesis genesis,
            ModuleSource modules,
            SignatureScheme votes,
            SignatureScheme transactions,
            ModuleErrors errors) {
        this.rules =
                new ChainRules(genesis, new KeySchemes(votes, transactions), Verifier.of(genesis, votes, transactions));
        this.modules = new ModuleVersions(rules, modules, errors);
        this.inclusion = new InclusionRules(rules, this.modules, this::balances);
        this.admission = new AdmissionRules(rules, this.modules, inclusion);
        this.timer = ExecutionTimer.NONE;
    }

    private Chain(Chain chain, ExecutionTimer timer) {
        this.rules = chain.rules;
        this.modules = chain.modules;
        this.inclusion = chain.inclusion;
        this.admission = chain.admission;
        this.timer = timer;
    }

    /** The same chain, which tells a timer whenever it runs modules. */
    public Chain timedBy(ExecutionTimer timer) {
        return new Chain(this, timer);
    }

    /** The schemas of the newest modules that this object has run, to present calls and results. */
    public ModuleSchemas schemas() {
        return modules.newest().schemas();
    }

    /** The parameters, modules and protocol version on a state. */
    public Configuration configuration(ReadableState state) {
        return new Configuration(rules.genesis(), state);
    }

    @Override
    public Optional<Parameters> parameters(ReadableState state) {
        return Optional.of(configuration(state).parameters());
    }

    @Override
    public Optional<Parameters> parameters(ReadableState state, Epoch epoch) {
        return Optional.of(configuration(state).parametersOf(epoch));
    }

    @Override
    public Optional<Rejection> unsupported(ReadableState state) {
        return modules.unsupported(state);
    }

    /**
     * Why this node is not ready for an upgrade, as a line that says what to do: it lacks code, it {@link #declines},
     * or the latest call of {@link #tryUpgrade} has failed. Empty if none is the case.
     */
    public Optional<Rejection> unsupported(ReadableState state, GovernanceProto.Upgrade upgrade) {
        return modules.unsupported(state, upgrade);
    }

    /**
     * Whether this node has all code for an upgrade, but is not ready because that installs an unmetered jar. If the
     * upgrade takes effect all the same, this node executes it.
     */
    public boolean declines(ReadableState state, GovernanceProto.Upgrade upgrade) {
        return modules.declined(state, upgrade).isPresent();
    }

    /** The modules in force that this node runs without a check or a meter. */
    public List<ModuleSpec> unmeteredModules(ReadableState state) {
        return modules.unmetered(configuration(state).modules());
    }

    /**
     * Runs the migrations of an upgrade on a state, and discards their changes. This can take as long as a full block,
     * and a faulty module may never return.
     *
     * @param state a state that does not change meanwhile
     * @return whether this node has the code, does not decline, and the migrations succeeded
     */
    public boolean tryUpgrade(ReadableState state, GovernanceProto.Upgrade upgrade) {
        try (var _ = timer.begin(Tasks.migration(Optional.empty(), upgrade))) {
            return modules.tryUpgrade(state, upgrade);
        }
    }

    /**
     * {@inheritDoc}
     *
     * @throws IllegalArgumentException if a module fails to initialize
     */
    @Override
    public Execution genesis(Genesis genesis) {
        Optional<Genesis.Restart> restart = genesis.restart();
        if (restart.isPresent()) {
            return new Execution(
                    restart.get().stateRoot(), StateChanges.NONE, List.of(), List.of(), genesis.validators(), 0);
        }
        Overlay state = StakingRules.firstEntries(genesis);
        modules.forBlock(state).orElseThrow().hosts().forEach(host -> host.initialize(state));
        StateChanges changes = StateChanges.of(MerkleState.empty(), state.changes());
        return new Execution(
                changes.over(MerkleState.empty()).root(), changes, List.of(), List.of(), genesis.validators(), 0);
    }

    /**
     * Passes a query to a module. A {@link VirtualMachineError} and a failed read pass through.
     *
     * @param state a final state that does not change meanwhile, with the height and the time of its block
     * @param request a message of the module's query type
     */
    public Answer query(ReadableState state, Height height, BlockTime time, String module, ByteString request) {
        Optional<Router> router = modules.of(state);
        if (router.isEmpty()) {
            return new Answer.Rejected(modules.missingModule(state));
        }
        try {
            return router.get()
                    .host(module)
                    .map(host -> {
                        try (var _ = timer.begin(Tasks.query(module))) {
                            return host.query(new ExecutionScope(state), height, time, request);
                        }
                    })
                    .orElseGet(() -> new Answer.Rejected(new Rejection(
                            ChainFailures.UNKNOWN_MODULE.code(), "no module of this name answers queries")));
        } catch (RejectedException e) {
            return new Answer.Rejected(rejection(e));
        }
    }

    @Override
    public Outcome execute(MerkleState parent, BlockContext context, List<Transaction> transactions) {
        return execute(Optional.empty(), parent, context, transactions);
    }

    @Override
    public Outcome propose(
            MerkleState parent, BlockContext context, List<Transaction> transactions, LongSupplier workPerSource) {
        return execute(Optional.of(workPerSource), parent, context, transactions);
    }

    /** @param workPerSource present if the block is being proposed */
    private Outcome execute(
            Optional<LongSupplier> workPerSource,
            MerkleState parent,
            BlockContext context,
            List<Transaction> transactions) {
        unsupported(parent).ifPresent(reason -> {
            throw new IllegalStateException("cannot execute block " + context.height() + ": " + reason.message());
        });
        Senders senders = new Senders(parent, modules.forBlock(parent));
        Optional<Rejection> invalid = inclusion
                .checkTransactions(senders, context.time(), transactions)
                .or(() -> InclusionRules.checkReplays(parent, transactions));
        if (invalid.isPresent()) {
            return new Outcome.Invalid(invalid.get());
        }
        BlockExecutor block =
                new BlockExecutor(parent, senders, modules, context, inclusion.spending(parent, context.time()), timer);
        if (workPerSource.isPresent()) {
            fill(block, senders, transactions, workPerSource.get());
            return block.finish(rules.genesis(), openPeriod);
        }
        for (Transaction transaction : transactions) {
            Optional<Exclusion> exclusion = block.tryInclude(transaction);
            if (exclusion.isPresent()) {
                return new Outcome.Invalid(
                        switch (exclusion.get()) {
                            case Exclusion.OverBudget unpaid -> unpaid.rejection();
                            case Exclusion.Early _ ->
                                new Rejection(
                                        BlockDefect.EARLY_TRANSACTION,
                                        transaction + " comes before one that it must follow");
                            case Exclusion.BlockFull _ ->
                                new Rejection(
                                        BlockDefect.BLOCK_WORK_EXCEEDED,
                                        transaction + " takes the block over its limit of " + MAX_BLOCK_WORK
                                                + " units of work");
                        });
            }
        }
        return block.finish(rules.genesis(), openPeriod);
    }

    /** Fills a leader's block. It omits what is early, what cannot be paid for, and what exceeds its member's share of the work. */
    private static void fill(
            BlockExecutor block, Senders senders, List<Transaction> offered, LongSupplier workPerSource) {
        WorkShares shares = new WorkShares(offered, workPerSource, senders::share);
        for (Transaction transaction : offered) {
            if (shares.isUsedUp(transaction)) {
                continue;
            }
            long before = block.limitedWork();
            if (block.tryInclude(transaction)
                    .filter(Exclusion.BlockFull.class::isInstance)
                    .isPresent()) {
                return;
            }
            shares.add(transaction, block.limitedWork() - before);
        }
    }

    // ledger.md, Transactions: at most once, and only up to its expiry, at most 1 h of block time ahead
    @Override
    public Optional<Rejection> checkInclusion(ReadableState parent, BlockTime time, Transaction transaction) {
        return inclusion.checkInclusion(inclusion.senders(parent), time, transaction);
    }

    @Override
    public Checks checks(ReadableState state) {
        Senders senders = inclusion.senders(state);
        return new Checks() {
            @Override
            public Optional<Rejection> checkInclusion(BlockTime time, Transaction transaction) {
                return inclusion.checkInclusion(senders, time, transaction);
            }

            @Override
            public Optional<Share> share(Transaction transaction) {
                return senders.share(transaction);
            }

            @Override
            public Optional<Rejection> checkAdmission(BlockTime time, Transaction transaction) {
                return admit(senders, time, transaction);
            }

            @Override
            public Optional<Link> link(Transaction transaction) {
                return senders.modules().flatMap(router -> router.link(transaction, senders.get(transaction.sender())));
            }
        };
    }

    @Override
    public Optional<Rejection> checkSender(ReadableState state, Transaction transaction) {
        return inclusion.denial(new Members(state).sender(transaction.sender()), transaction);
    }

    /** The members' balances on a state, under the budget of the block that follows it. */
    public Balances balances(ReadableState state) {
        return new Balances(state, configuration(state).parameters().storageBudget());
    }

    @Override
    public Optional<Rejection> checkBudget(ReadableState state, BlockTime time, Transaction transaction) {
        return admission.checkBudget(state, time, transaction);
    }

    /**
     * Why a transaction would fail if it were the next to execute; empty if it would succeed. Its changes are
     * discarded. This takes as long as its execution, and does not check its signature, its expiry or its member's
     * budget.
     *
     * @param state a state that does not change meanwhile
     */
    public Optional<Rejection> tryTransaction(ReadableState state, BlockTime time, Transaction transaction) {
        Optional<Router> router = modules.of(state);
        if (router.isEmpty()) {
            return Optional.of(modules.missingModule(state));
        }
        Sender sender = new Members(state).sender(transaction.sender());
        TransactionResult result;
        try (var _ = timer.begin(Tasks.call(Optional.empty(), router.get(), transaction, sender))) {
            result = AdmissionRules.trial(router.get(), new ExecutionScope(state), state, time, transaction, sender);
        }
        return result instanceof TransactionResult.Failed failed
                ? Optional.of(new Rejection(failed.code(), schemas().message(failed)))
                : Optional.empty();
    }

    /** Tries proposals on a state, at the time of the next block; empty if this node lacks one of its modules. */
    public Optional<ProposalTrial> proposalTrial(ReadableState state, BlockTime time) {
        BlockContext block = PastSets.trialBlock(state, PastSets.of(state).current(), time, false);
        return modules.of(state).map(router -> new ProposalTrial(state, rules, router, block, MAX_TRANSACTION_WORK));
    }

    /**
     * Why a well-formed owner request is not authentic on a state, so that no node should carry it; empty if it is. Its
     * actions may still fail.
     */
    public Optional<Rejection> checkOwnerRequest(
            ReadableState state, BlockTime time, GovernanceProto.SignedOwnerRequest signed) {
        return admission.checkOwnerRequest(state, time, signed);
    }

    @Override
    public Optional<Share> share(ReadableState state, Transaction transaction) {
        return inclusion.senders(state).share(transaction);
    }

    @Override
    public List<String> modulesCalledBy(Transaction transaction) {
        return transaction.operations().stream()
                .map(operation -> Operation.envelope(operation).getModule())
                .distinct()
                .toList();
    }

    @Override
    public Optional<Rejection> checkAdmission(ReadableState last, BlockTime time, Transaction transaction) {
        return admit(inclusion.senders(last), time, transaction);
    }

    private Optional<Rejection> admit(Senders senders, BlockTime time, Transaction transaction) {
        try (var _ = timer.begin(Tasks.admission(senders, transaction))) {
            return admission.checkAdmission(senders, time, transaction);
        }
    }

    /**
     * Encodes the operation that submits evidence. It must be alone in its transaction; any key that may send
     * transactions may send it.
     */
    @Override
    public byte[] evidenceOperation(Evidence evidence) {
        return new SubmitEvidence(evidence).encode();
    }

    @Override
    public boolean isEvidence(Transaction transaction) {
        return SubmitEvidence.isAloneIn(transaction);
    }

    /**
     * Refuses evidence that is useless on this state: of a future epoch, too old, or of a fault that was already
     * punished.
     */
    @Override
    public Optional<Rejection> checkEvidence(ReadableState state, BlockTime time, Evidence evidence) {
        try {
            EvidenceRules.check(state, time, evidence);
            return Optional.empty();
        } catch (RejectedException e) {
            return Optional.of(rejection(e));
        }
    }

    static Rejection rejection(RejectedException rejection) {
        return new Rejection(rejection.failure().code(), rejection.getMessage());
    }
}
