package io.quorate.testkit;

import com.google.protobuf.Message;
import io.quorate.api.application.Applications;
import io.quorate.chain.Chain;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.memory.MemoryState;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.StorageBudget;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.simulator.check.Divergence;
import io.quorate.simulator.scheme.SimulatedScheme;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The real chain on a state in memory, without consensus. It executes every block twice. Not thread-safe. */
final class MemoryChain {
    static final ChainId ID = new ChainId(Hash.ZERO);
    static final Duration SECOND = Duration.ofSeconds(1);

    private final SimulatedScheme scheme;
    private final MemoryState state = new MemoryState();
    private final Genesis genesis;

    /** The unexpected exceptions in the latest block or query, by method. */
    private final Map<String, Throwable> exceptions = new TreeMap<>();

    private List<ChainModule<?, ?, ?, ?>> code;
    private Chain chain;
    private ValidatorSet validators;
    private Epoch epoch = new Epoch(1);
    private Height height = Height.ZERO;
    private BlockTime time = new BlockTime(Instant.parse("2030-01-01T00:00:00Z").toEpochMilli());
    private List<Event> events = List.of();
    private long salt;

    MemoryChain(
            SimulatedScheme scheme, List<Genesis.Member> founders, ChainModule<?, ?, ?, ?> module, ModuleSpec spec) {
        this.scheme = scheme;
        this.genesis = new Genesis(
                        ID,
                        "test",
                        false,
                        time,
                        scheme.id(),
                        SECOND,
                        SECOND,
                        Duration.ofDays(1),
                        new BlockLimits(1 << 20, 5_000),
                        founders)
                .withStorageBudget(StorageBudget.UNLIMITED)
                .withModules(Stream.concat(Applications.modules().specs().stream(), Stream.of(spec))
                        .toList());
        this.validators = genesis.validators();
        install(Stream.concat(Applications.modules().all().stream(), Stream.of(module))
                .toList());
        commit(height, () -> chain.genesis(genesis));
    }

    /** Restarts the node with these modules.  */
    void install(List<ChainModule<?, ?, ?, ?>> modules) {
        code = modules;
        chain = new Chain(
                genesis, code, scheme, scheme, (name, method, exception) -> exceptions.put(method, exception));
    }

    /** The modules that the node has, whether or not they are in force. */
    List<ChainModule<?, ?, ?, ?>> code() {
        return code;
    }

    /** The key of a name. */
    Signer key(String name) {
        return scheme.signerOf(name);
    }

    Transaction transaction(String sender, Operation... operations) {
        Signer key = key(sender);
        Transaction.Draft draft = new Transaction.Draft(
                ID,
                key.publicKey(),
                new Transaction.Salt(0, salt++),
                time.plus(Duration.ofHours(1)),
                Stream.of(operations).map(Operation::encode).toList());
        return draft.signed(key.sign(draft.signingBytes()));
    }

    /** Executes a block with one transaction, which must succeed. */
    TransactionResult.Ok send(String sender, Operation... operations) {
        Transaction transaction = transaction(sender, operations);
        TransactionResult result = block(SECOND, List.of(transaction)).getFirst();
        if (result instanceof TransactionResult.Failed failed) {
            // Admission has the reason why a call is malformed, which the result lacks.
            throw failure(chain.checkAdmission(state, time, transaction)
                    .filter(rejection -> rejection.code().equals(failed.code()))
                    .orElse(new Rejection(failed.code(), chain.schemas().message(failed))));
        }
        return (TransactionResult.Ok) result;
    }

    List<TransactionResult> block(Duration later, List<Transaction> transactions) {
        return block(later, transactions, false);
    }

    /** Executes a block that ends the epoch. */
    List<TransactionResult> lastBlockOfEpoch(List<Transaction> transactions) {
        return block(SECOND, transactions, true);
    }

    private List<TransactionResult> block(Duration later, List<Transaction> transactions, boolean endsEpoch) {
        // The validators propose in turn, because one that never proposes loses effective weight.
        ValidatorIndex proposer = new ValidatorIndex((int) (height.number() % validators.size()));
        BlockContext block = new BlockContext(height.next(), epoch, time.plus(later), validators, proposer, endsEpoch);
        Execution execution = commit(block.height(), () -> chain.execute(state, block, transactions));
        height = block.height();
        time = block.time();
        validators = execution.next();
        epoch = endsEpoch ? epoch.next() : epoch;
        return execution.results();
    }

    private Execution commit(Height at, Supplier<Application.Outcome> block) {
        exceptions.clear();
        Execution first = valid(block.get());
        Divergence.between(at, first, valid(block.get()), chain.schemas()).ifPresent(violation -> {
            throw new AssertionError("a module is not deterministic: " + violation.getMessage());
        });
        if (exceptions.containsKey("beginBlock")) {
            throw new AssertionError("beginBlock failed in block " + at, exceptions.get("beginBlock"));
        }
        state.apply(first.changes());
        events = first.events();
        return first;
    }

    private Execution valid(Application.Outcome outcome) {
        if (outcome instanceof Application.Outcome.Invalid invalid) {
            throw failure(invalid.rejection());
        }
        return (Execution) outcome;
    }

    Chain.Answer query(String module, Message request) {
        exceptions.clear();
        return chain.query(state, height, time, module, Encoding.embed(request));
    }

    /** The error that fails the test. Its cause is the module's exception in the latest block or query, if any. */
    AssertionError failure(Rejection rejection) {
        return exceptions.values().stream()
                .findFirst()
                .map(cause -> new AssertionError(rejection.code() + ": " + cause, cause))
                .orElseGet(() -> new AssertionError(rejection.code() + ": " + rejection.message()));
    }

    ReadableState state() {
        return state;
    }

    ValidatorSet validators() {
        return validators;
    }

    List<Event> events() {
        return events;
    }

    BlockTime time() {
        return time;
    }
}
