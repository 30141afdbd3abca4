package io.quorate.testkit;

import com.google.protobuf.Message;
import io.quorate.chain.Chain;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Failure;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.Ledger;
import io.quorate.protocol.memory.MemoryState;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.port.Application.Execution;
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
import io.quorate.protocol.types.VotingPower;
import io.quorate.simulator.module.Divergence;
import io.quorate.simulator.scheme.SimulatedScheme;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs a module on the real chain, with the built-in modules beside it, on a state in memory and without consensus.
 *
 * <pre>{@code
 * var counter = ModuleTester.of(new Counter(), "alice");
 * assertEquals(1, counter.call("alice", StringValue.of("visits")).getValue());
 * }</pre>
 *
 * <p>Each transaction is a block, one second after the last. Every block is executed twice, in different milliseconds of the
 * real clock; a difference fails the test and names the first key that differs. So does an exception in {@code beginBlock}.
 * Run the test with assertions enabled, as Maven and Gradle do by default, because nodes enable them in modules.
 *
 * <p>The chain is a production chain of the members that the test names. A sender is the name of a member, for its operator
 * key, or the full name of a {@linkplain #registerInstance registered instance}, for that instance's key. Not thread-safe.
 */
public final class ModuleTester<C extends Message, R extends Message, Q extends Message> {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final SimulatedScheme scheme = new SimulatedScheme(0);
    private final MemoryState state = new MemoryState();
    private final ModuleSchema<?, C, R, Q> schema;
    private final Genesis genesis;
    private final Chain chain;

    /** The unexpected exceptions in the latest block or query, by method. */
    private final Map<String, Throwable> exceptions = new TreeMap<>();

    private Height height = Height.ZERO;
    private BlockTime time = new BlockTime(Instant.parse("2030-01-01T00:00:00Z").toEpochMilli());
    private List<Event> events = List.of();
    private long salt;

    private ModuleTester(ChainModule<?, C, R, Q> module, ModuleSpec spec, List<String> members) {
        if (members.isEmpty()) {
            throw new IllegalArgumentException(
                    "a chain needs at least one member: name those that send the test's calls");
        }
        this.schema = module.schema();
        this.genesis = new Genesis(
                        new ChainId(Hash.ZERO),
                        "test",
                        false,
                        time,
                        scheme.id(),
                        SECOND,
                        SECOND,
                        Duration.ofDays(1),
                        new BlockLimits(1 << 20, 5_000),
                        members.stream()
                                .map(name -> new Genesis.Member(
                                        name, account("consensus key of " + name), account(name), new VotingPower(100)))
                                .toList())
                .withStorageBudget(StorageBudget.UNLIMITED)
                .withModules(
                        Stream.concat(Ledger.SPECS.stream(), Stream.of(spec)).toList());
        this.chain = new Chain(
                genesis,
                Stream.concat(Ledger.MODULES.stream(), Stream.of(module)).toList(),
                scheme,
                scheme,
                (name, method, exception) -> exceptions.put(method, exception));
        commit(() -> chain.genesis(genesis));
    }

    /** Starts a chain of these members, each with a stake of 100, with the module's default settings. */
    public static <S extends Message, C extends Message, R extends Message, Q extends Message> ModuleTester<C, R, Q> of(
            ChainModule<S, C, R, Q> module, String... members) {
        return of(module, module.schema().settings(), members);
    }

    /**
     * Starts a chain of these members, each with a stake of 100, with these settings.
     *
     * @throws IllegalArgumentException if the module rejects the settings, or no member is named
     */
    public static <S extends Message, C extends Message, R extends Message, Q extends Message> ModuleTester<C, R, Q> of(
            ChainModule<S, C, R, Q> module, S settings, String... members) {
        return new ModuleTester<>(module, module.schema().spec(settings), List.of(members));
    }

    /**
     * Registers {@code member/name}, which is then the sender for that instance's key.
     *
     * @param prefixes of the names that it may write, without the member
     */
    public void registerInstance(String instance, String... prefixes) {
        String member = Names.member(Names.requireFull("an instance", instance)).orElseThrow();
        send(
                member,
                KeyPossession.registerInstance(
                        instance, scheme.signerOf(instance), account(member), List.of(prefixes)));
    }

    /** The account of a sender's name, here and in a {@link ModuleCluster}. */
    public static PublicKey account(String name) {
        return SimulatedScheme.account(name);
    }

    /** Executes a call that must succeed, and returns its result. */
    public R call(String sender, C call) {
        return Result.decode(
                schema.result(),
                send(sender, Operation.of(schema.name(), call)).results().get(0));
    }

    /** Executes a call that must fail, and returns its code and details. */
    public Failure fails(String sender, C call) {
        if (block(transaction(sender, Operation.of(schema.name(), call))).get(0)
                instanceof TransactionResult.Failed failed) {
            return Failure.of(failed);
        }
        throw new AssertionError("the call was expected to fail, but succeeded");
    }

    /** Executes operations of any modules, such as votes, in one transaction that must succeed. */
    public TransactionResult.Ok send(String sender, Operation... operations) {
        Transaction transaction = transaction(sender, operations);
        TransactionResult result = block(transaction).get(0);
        if (result instanceof TransactionResult.Failed failed) {
            // Admission has the reason why a call is malformed, which the result lacks.
            throw failure(chain.checkAdmission(state, time, transaction)
                    .filter(rejection -> rejection.code().equals(failed.code()))
                    .orElse(new Rejection(failed.code(), chain.schemas().message(failed))));
        }
        return (TransactionResult.Ok) result;
    }

    /** A transaction for the next {@link #block}. */
    public Transaction transaction(String sender, Operation... operations) {
        Transaction.Draft draft = new Transaction.Draft(
                genesis.chain(),
                account(sender),
                new Transaction.Salt(0, salt++),
                time.plus(Duration.ofHours(1)),
                Stream.of(operations).map(Operation::encode).toList());
        return draft.signed(scheme.signerOf(sender).sign(draft.signingBytes()));
    }

    /** Executes a block, whose transactions may fail, and returns their results. */
    public List<TransactionResult> block(Transaction... transactions) {
        return block(SECOND, List.of(transactions));
    }

    /** Executes an empty block, this much later than the last. */
    public void advance(Duration duration) {
        block(duration, List.of());
    }

    /** Runs a query that must succeed, and returns its answer. */
    public <A extends Message> A query(Q request, Class<A> type) {
        Chain.Answer answer = answer(request);
        if (answer instanceof Chain.Answer.Rejected refused) {
            throw failure(refused.rejection());
        }
        return type.cast(((Chain.Answer.Found) answer).message());
    }

    /** Runs a query that must fail, and returns its code. */
    public String queryFails(Q request) {
        if (answer(request) instanceof Chain.Answer.Rejected refused) {
            return refused.rejection().code();
        }
        throw new AssertionError("the query was expected to fail, but succeeded");
    }

    /** The tables of all modules. */
    public StateReader state() {
        return new TableReader(state);
    }

    /** The events of the latest block. */
    public List<Event> events() {
        return events;
    }

    /** The time of the latest block. */
    public BlockTime time() {
        return time;
    }

    private Chain.Answer answer(Q request) {
        exceptions.clear();
        return chain.query(state, height, time, schema.name(), Encoding.embed(request));
    }

    private List<TransactionResult> block(Duration later, List<Transaction> transactions) {
        time = time.plus(later);
        height = height.next();
        BlockContext block =
                new BlockContext(height, new Epoch(1), time, genesis.validators(), new ValidatorIndex(0), false);
        return commit(() -> chain.execute(state, block, transactions));
    }

    private List<TransactionResult> commit(Supplier<Application.Outcome> block) {
        exceptions.clear();
        Execution first = valid(block.get());
        for (long millis = System.currentTimeMillis(); System.currentTimeMillis() == millis; ) {
            Thread.onSpinWait();
        }
        Divergence.between(first, valid(block.get()), chain.schemas()).ifPresent(difference -> {
            throw new AssertionError("a module is not deterministic: in block " + height + " " + difference);
        });
        if (exceptions.containsKey("beginBlock")) {
            throw new AssertionError("beginBlock failed in block " + height, exceptions.get("beginBlock"));
        }
        state.apply(first.changes());
        events = first.events();
        return first.results();
    }

    private Execution valid(Application.Outcome outcome) {
        if (outcome instanceof Application.Outcome.Invalid invalid) {
            throw failure(invalid.rejection());
        }
        return (Execution) outcome;
    }

    private AssertionError failure(Rejection rejection) {
        return exceptions.values().stream()
                .findFirst()
                .map(cause -> new AssertionError(rejection.code() + ": " + cause, cause))
                .orElseGet(() -> new AssertionError(rejection.code() + ": " + rejection.message()));
    }
}
