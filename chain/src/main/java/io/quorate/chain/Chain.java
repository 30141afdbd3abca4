package io.quorate.chain;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.chain.BlockExecutor.Exclusion;
import io.quorate.chain.governance.Configuration;
import io.quorate.chain.governance.Governance;
import io.quorate.chain.governance.OwnerAuthentication;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.members.Balances;
import io.quorate.chain.members.KeySchemes;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Payer;
import io.quorate.chain.members.Sender;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.RejectedException;
import io.quorate.chain.proto.ChainProto;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.slashing.EvidenceRules;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.ChainRules;
import io.quorate.chain.staking.PastSets;
import io.quorate.chain.staking.StakingRules;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.window.OpenPeriod;
import io.quorate.chain.window.TransactionWindow;
import io.quorate.chain.work.Price;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Checks;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.port.ExecutionTimer;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.BlockDefect;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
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
        this.timer = ExecutionTimer.NONE;
    }

    private Chain(Chain chain, ExecutionTimer timer) {
        this.rules = chain.rules;
        this.modules = chain.modules;
        this.timer = timer;
    }

    /** The same chain, which tells a timer of each transaction that it executes for a block. */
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
     * Why this node is not ready for an upgrade, as a line that says what to do: it lacks code, or the latest call of
     * {@link #tryUpgrade} has failed. Empty if neither is the case.
     */
    public Optional<Rejection> unsupported(ReadableState state, GovernanceProto.Upgrade upgrade) {
        return modules.unsupported(state, upgrade);
    }

    /**
     * Runs the migrations of an upgrade on a state, and discards their changes. This can take as long as a full block,
     * and a faulty module may never return.
     *
     * @param state a state that does not change meanwhile
     * @return whether this node has the code, and the migrations succeeded
     */
    public boolean tryUpgrade(ReadableState state, GovernanceProto.Upgrade upgrade) {
        return modules.tryUpgrade(state, upgrade);
    }

    private Rejection missingModule(ReadableState state) {
        return unsupported(state)
                .orElseGet(() -> new Rejection(RejectionCode.UPGRADE_REQUIRED, "this node lacks a module"));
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
            return new Answer.Rejected(missingModule(state));
        }
        try {
            return router.get()
                    .host(module)
                    .map(host -> host.query(new ExecutionScope(state), height, time, request))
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
        Optional<Rejection> invalid =
                checkTransactions(senders, context.time(), transactions).or(() -> checkReplays(parent, transactions));
        if (invalid.isPresent()) {
            return new Outcome.Invalid(invalid.get());
        }
        BlockExecutor block =
                new BlockExecutor(parent, senders, modules, context, spending(parent, context.time()), timer);
        if (workPerSource.isPresent()) {
            fill(block, senders, transactions, workPerSource.get());
            return block.finish(rules.genesis(), openPeriod);
        }
        for (Transaction transaction : transactions) {
            Optional<Exclusion> exclusion = block.tryInclude(transaction);
            if (exclusion.isPresent()) {
                return new Outcome.Invalid(
                        exclusion.get() instanceof Exclusion.OverBudget unpaid
                                ? unpaid.rejection()
                                : new Rejection(
                                        BlockDefect.BLOCK_WORK_EXCEEDED,
                                        transaction + " takes the block over its limit of " + MAX_BLOCK_WORK
                                                + " units of work"));
            }
        }
        return block.finish(rules.genesis(), openPeriod);
    }

    /** Checks the transactions of a block against every rule that needs neither their execution nor the index. */
    private Optional<Rejection> checkTransactions(Senders senders, BlockTime time, List<Transaction> transactions) {
        Set<TransactionId> ids = new LinkedHashSet<>();
        int evidenceCount = 0;
        for (Transaction transaction : transactions) {
            Optional<Rejection> rejection =
                    checkExpiryAndSize(time, transaction).or(() -> checkSenderAndBalance(senders, time, transaction));
            if (rejection.isPresent()) {
                return rejection;
            }
            if (!ids.add(transaction.id())) {
                return Rejection.because(
                        RejectionCode.ALREADY_EXECUTED, transaction + " is in the block more than once");
            }
            evidenceCount += isEvidence(transaction) ? 1 : 0;
            if (evidenceCount > MAX_EVIDENCE_PER_BLOCK) {
                return Rejection.because(
                        BlockDefect.TOO_MUCH_EVIDENCE,
                        "more than " + MAX_EVIDENCE_PER_BLOCK + " transactions of the block bring evidence");
            }
        }
        return Optional.empty();
    }

    /**
     * Checks that no transaction of a block has executed before. All nodes must agree on the result, so a node that
     * cannot read its index searches the state for those transactions instead. That is slow, and is done once for the
     * block.
     */
    private static Optional<Rejection> checkReplays(MerkleState parent, List<Transaction> transactions) {
        Set<TransactionId> unindexed = new LinkedHashSet<>();
        for (Transaction transaction : transactions) {
            try {
                Optional<Rejection> replay = checkReplay(parent, transaction);
                if (replay.isPresent()) {
                    return replay;
                }
            } catch (StorageException e) {
                unindexed.add(transaction.id());
            }
        }
        return TransactionWindow.findListed(parent, unindexed)
                .map(id -> new Rejection(RejectionCode.ALREADY_EXECUTED, "transaction " + id + " has executed before"));
    }

    /**
     * Checks in the transaction index that a transaction has not executed before.
     *
     * @throws StorageException if the index cannot be read
     */
    private static Optional<Rejection> checkReplay(ReadableState parent, Transaction transaction) {
        return parent.hasExecuted(transaction)
                ? Rejection.because(RejectionCode.ALREADY_EXECUTED, transaction + " has executed before")
                : Optional.empty();
    }

    /** Fills a leader's block. It omits what cannot be paid for, and what exceeds its member's share of the work. */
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
        return checkInclusion(senders(parent), time, transaction);
    }

    @Override
    public Checks checks(ReadableState state) {
        Senders senders = senders(state);
        return new Checks() {
            @Override
            public Optional<Rejection> checkInclusion(BlockTime time, Transaction transaction) {
                return Chain.this.checkInclusion(senders, time, transaction);
            }

            @Override
            public Optional<Share> share(Transaction transaction) {
                return senders.share(transaction);
            }

            @Override
            public Optional<Rejection> checkAdmission(BlockTime time, Transaction transaction) {
                return Chain.this.checkAdmission(senders, time, transaction);
            }
        };
    }

    private Optional<Rejection> checkInclusion(Senders senders, BlockTime time, Transaction transaction) {
        try {
            Optional<Rejection> rejection =
                    checkExpiryAndSize(time, transaction).or(() -> checkReplay(senders.state(), transaction));
            if (rejection.isPresent()) {
                return rejection;
            }
        } catch (StorageException e) {
            // Most of the index is history, whose damage must not stop the node. A single transaction is not worth a
            // search of the state, since another node can take it.
            return Rejection.because(
                    RejectionCode.INTERNAL,
                    "this node cannot read its transaction index: submit the transaction to another node");
        }
        return checkSenderAndBalance(senders, time, transaction);
    }

    private Optional<Rejection> checkExpiryAndSize(BlockTime time, Transaction transaction) {
        Optional<Rejection> untimely = transaction.checkExpiry(time);
        if (untimely.isPresent()) {
            return untimely;
        }
        if (transaction.size() > Transaction.MAX_BYTES
                && (transaction.size() > rules.verifier().maxEvidenceBytes()
                        // Only evidence passes, whatever the modules.
                        || check(modules.newest(), transaction, (module, call) -> {})
                                .isPresent())) {
            return Optional.of(tooLong(transaction));
        }
        return Optional.empty();
    }

    private Optional<Rejection> checkSenderAndBalance(Senders senders, BlockTime time, Transaction transaction) {
        Sender sender = senders.get(transaction.sender());
        return denial(sender, transaction)
                .or(() -> sender.active()
                        .flatMap(key -> checkBalance(
                                senders, time, Payer.general(key.member().getName())))
                        // A transaction of the reserved lane may be free, or be paid by an owner. Only executing it
                        // shows which, so a used-up balance does not exclude it here.
                        .filter(usedUp -> senders.kind(transaction) == Share.Kind.GENERAL));
    }

    @Override
    public Optional<Rejection> checkSender(ReadableState state, Transaction transaction) {
        return denial(new Members(state).sender(transaction.sender()), transaction);
    }

    private Optional<Rejection> denial(Sender sender, Transaction transaction) {
        return SenderRights.denial(sender, transaction).map(Chain::rejection);
    }

    /** The members' balances on a state, under the budget of the block that follows it. */
    public Balances balances(ReadableState state) {
        return new Balances(state, configuration(state).parameters().storageBudget());
    }

    private BlockSpending spending(ReadableState parent, BlockTime time) {
        return new BlockSpending(balances(parent), time);
    }

    private Optional<Rejection> checkBalance(Senders senders, BlockTime time, Payer payer) {
        // This runs for every transaction, so it reads the parameters only if they can matter.
        return senders.wasUsedUp(payer) ? spending(senders.state(), time).check(payer) : Optional.empty();
    }

    @Override
    public Optional<Rejection> checkBudget(ReadableState state, BlockTime time, Transaction transaction) {
        Senders senders = senders(state);
        Sender sender = senders.get(transaction.sender());
        Optional<Rejection> usedUp = sender.active().stream()
                .flatMap(key -> StorageCosts.possiblePayers(key, senders.kind(transaction), transaction).stream())
                .flatMap(payer -> checkBalance(senders, time, payer).stream())
                .findFirst();
        if (usedUp.isEmpty() || senders.kind(transaction) == Share.Kind.GENERAL) {
            return usedUp;
        }
        Optional<GovernanceProto.SignedOwnerRequest> signed =
                Governance.signedRequest(transaction.operations().get(0));
        if (signed.isPresent()) {
            GovernanceProto.OwnerRequest request =
                    OwnerRequests.decode(signed.get().getRequest());
            // The owner pays for an authentic request whether it succeeds or fails, so checking the owner's balance is
            // enough. This avoids a trial execution, which for the approval of a proposal can take all the work of a
            // transaction.
            if (!StorageCosts.onlyRevokes(request)
                    && checkOwnerRequest(state, time, signed.get()).isEmpty()) {
                return checkBalance(senders, time, Payer.governance(request.getMember()));
            }
        }
        return modules.of(state).flatMap(router -> {
            ExecutionScope scope = BlockExecutor.scope(state, transaction);
            TransactionResult result = trial(router, scope, state, time, transaction, sender);
            return spending(state, time).charge(state, sender, senders.kind(transaction), transaction, scope, result);
        });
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
            return Optional.of(missingModule(state));
        }
        Sender sender = new Members(state).sender(transaction.sender());
        TransactionResult result = trial(router.get(), new ExecutionScope(state), state, time, transaction, sender);
        return result instanceof TransactionResult.Failed failed
                ? Optional.of(new Rejection(failed.code(), schemas().message(failed)))
                : Optional.empty();
    }

    private static TransactionResult trial(
            Router router,
            ExecutionScope scope,
            ReadableState state,
            BlockTime time,
            Transaction transaction,
            Sender sender) {
        BlockContext block = PastSets.trialBlock(state, PastSets.of(state).current(), time, false);
        return new TransactionExecutor(router, scope, transaction).execute(block, sender);
    }

    /**
     * Why a well-formed owner request is not authentic on a state, so that no node should carry it; empty if it is. Its
     * actions may still fail.
     */
    public Optional<Rejection> checkOwnerRequest(
            ReadableState state, BlockTime time, GovernanceProto.SignedOwnerRequest signed) {
        try {
            OwnerAuthentication.requireSigned(
                    OwnerAuthentication.requireNext(
                            rules.chain(), new Members(state), time, OwnerRequests.decode(signed.getRequest())),
                    signed,
                    rules.schemes());
            return Optional.empty();
        } catch (RejectedException e) {
            return Optional.of(rejection(e));
        }
    }

    @Override
    public Optional<Share> share(ReadableState state, Transaction transaction) {
        return senders(state).share(transaction);
    }

    private Senders senders(ReadableState state) {
        return new Senders(state, modules.of(state));
    }

    @Override
    public List<String> modulesCalledBy(Transaction transaction) {
        return transaction.operations().stream()
                .map(operation -> Operation.envelope(operation).getModule())
                .distinct()
                .toList();
    }

    /** Checks the operations without state, and passes on those that are valid, with the names of their modules. */
    private Optional<Rejection> check(Router router, Transaction transaction, BiConsumer<String, Router.Call> valid) {
        if (transaction.size() > Transaction.MAX_BYTES && !isEvidence(transaction)) {
            return Optional.of(tooLong(transaction));
        }
        try {
            for (byte[] bytes : transaction.operations()) {
                ChainProto.Operation operation = Operation.envelope(bytes);
                valid.accept(
                        operation.getModule(),
                        router.decode(operation, transaction.operations().size() == 1));
            }
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(
                    new Rejection(ChainFailures.MALFORMED_OPERATION.code(), "malformed operation: " + e.getMessage()));
        } catch (RejectedException e) {
            return Optional.of(rejection(e));
        }
    }

    /**
     * Only evidence may exceed the normal length: it may contain the longest normal transaction, or two certificates.
     */
    private static Rejection tooLong(Transaction transaction) {
        return new Rejection(
                RejectionCode.TOO_LONG,
                transaction + " has " + transaction.size() + " bytes, at most " + Transaction.MAX_BYTES);
    }

    @Override
    public Optional<Rejection> checkAdmission(ReadableState last, BlockTime time, Transaction transaction) {
        return checkAdmission(senders(last), time, transaction);
    }

    private Optional<Rejection> checkAdmission(Senders senders, BlockTime time, Transaction transaction) {
        ReadableState last = senders.state();
        // Classes that a fault has left unusable are loaded anew.
        Optional<Router> found = senders.modules().filter(modules::isLoaded).or(() -> modules.of(last));
        if (found.isEmpty()) {
            return Optional.of(missingModule(last));
        }
        Router router = found.get();
        Map<String, List<Router.Call>> calls = new LinkedHashMap<>();
        Optional<Rejection> invalid = check(
                router,
                transaction,
                (module, call) ->
                        calls.computeIfAbsent(module, name -> new ArrayList<>()).add(call));
        if (invalid.isPresent()) {
            // A malformed transaction is refused here. In a block it would only fail, but every node would have to
            // store it.
            return invalid;
        }
        try {
            if (isEvidence(transaction)) {
                // consensus.md, Evidence: a node neither stores nor relays evidence that can punish nobody
                EvidenceRules.admit(
                        last,
                        time,
                        SubmitEvidence.decode(Operation.envelope(
                                                transaction.operations().get(0))
                                        .getCall())
                                .evidence());
            }
            ExecutionScope scope = new ExecutionScope(last);
            calls.forEach((name, own) -> router.host(name).ifPresent(host -> host.admit(scope, time, own)));
            // The caller has called checkInclusion for all other transactions, with a later time than that of the last
            // block.
            return senders.share(transaction).filter(Share::lane).isPresent()
                    ? checkBudget(last, time, transaction)
                    : Optional.empty();
        } catch (RejectedException e) {
            return Optional.of(rejection(e));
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

    private static Rejection rejection(RejectedException rejection) {
        return new Rejection(rejection.failure().code(), rejection.getMessage());
    }
}
