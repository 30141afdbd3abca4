package io.quorate.testkit;

import com.google.protobuf.Message;
import io.quorate.api.module.ClassPathModules;
import io.quorate.chain.Chain;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Failure;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.simulator.scheme.SimulatedScheme;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs a module on the real chain, with the built-in modules beside it, on a state in memory and without consensus.
 *
 * <pre>{@code
 * var counter = ModuleTester.of(new Counter(), "alice");
 * assertEquals(1, counter.call("alice", StringValue.of("visits")).getValue());
 * }</pre>
 *
 * <p>The tester checks and meters the module's classes as a node does its jar, and runs a new instance of them. So the
 * module needs a constructor without parameters, and only its messages are the test's own classes.
 *
 * <p>Each transaction is a block, one second after the last. Every block is executed twice; a difference fails the test
 * and names the first key that differs. So does an exception or an exhausted limit in {@code beginBlock}.
 *
 * <p>The chain is a production chain of the members that the test names. A sender is the name of a key: a member's name
 * for its first operator key, the name of an {@linkplain #addOperatorKey added operator key}, or the full name of a
 * {@linkplain #registerInstance registered instance}. The chain refuses a transaction of an unknown or revoked key, or
 * of an expelled member, before any module sees it, and the test then fails. Not thread-safe.
 *
 * <p>Transactions go directly into blocks, so {@link ChainModule#admit} cannot refuse them. To test that method, call
 * it with {@link #state} and {@link #time}.
 */
public final class ModuleTester<C extends Message, R extends Message, Q extends Message> {
    private final ModuleSchema<?, C, R, Q> schema;
    private final MemoryChain chain;
    private final Consortium members;

    private ModuleTester(ModuleSchema<?, C, R, Q> schema, MemoryChain chain, Consortium members) {
        this.schema = schema;
        this.chain = chain;
        this.members = members;
    }

    /** Starts a chain of these members, each a validator with a stake of 100, with the module's default settings. */
    public static <S extends Message, C extends Message, R extends Message, Q extends Message> ModuleTester<C, R, Q> of(
            ChainModule<S, C, R, Q> module, String... members) {
        return of(module, module.schema().settings(), members);
    }

    /**
     * Starts a chain of these members, each a validator with a stake of 100, with these settings.
     *
     * @throws IllegalArgumentException if the module breaks the rules for modules or rejects the settings, or no member is named
     */
    public static <S extends Message, C extends Message, R extends Message, Q extends Message> ModuleTester<C, R, Q> of(
            ChainModule<S, C, R, Q> module, S settings, String... members) {
        if (members.length == 0) {
            throw new IllegalArgumentException(
                    "a chain needs at least one member: name those that send the test's calls");
        }
        SimulatedScheme scheme = new SimulatedScheme(0);
        MemoryChain chain = new MemoryChain(
                scheme,
                Stream.of(members)
                        .map(member -> Consortium.founder(scheme, member))
                        .toList(),
                ClassPathModules.metered(module),
                module.schema().spec(settings));
        return new ModuleTester<>(module.schema(), chain, new Consortium(chain));
    }

    /**
     * Registers {@code member/name}, which is then the sender for that instance's key.
     *
     * @param prefixes of the names that it may write, without the member
     */
    public void registerInstance(String instance, String... prefixes) {
        members.registerInstance(instance, List.of(prefixes));
    }

    /** Gives a member another operator key. The name of the key is then a sender, and may be any that is not in use. */
    public void addOperatorKey(String member, String key) {
        members.addOperatorKey(member, key);
    }

    /** Revokes the operator key or instance key of a sender. */
    public void revokeKey(String sender) {
        members.revokeKey(sender);
    }

    /**
     * Admits a member without stake. The validators approve the proposal in one block, which ends the epoch. The
     * member's name is then a sender.
     */
    public void admitMember(String member) {
        members.admit(member);
    }

    /** Expels a member, by a proposal as in {@link #admitMember}. At least one of the founders must remain. */
    public void expelMember(String member) {
        members.expel(member);
    }

    /**
     * Executes an upgrade that must succeed. It replaces the module of the same name, which keeps its settings, or adds
     * the module with its default settings. The latest block is then the one in which the migration ran.
     *
     * @return a tester of the new module on the same chain. This one remains usable, as a client that was not updated
     */
    public <C2 extends Message, R2 extends Message, Q2 extends Message> ModuleTester<C2, R2, Q2> upgrade(
            ChainModule<?, C2, R2, Q2> module) {
        members.require(members.upgrade(module, Optional.empty()));
        return new ModuleTester<>(module.schema(), chain, members);
    }

    /** As {@link #upgrade(ChainModule)}, with new settings. */
    public <S extends Message, C2 extends Message, R2 extends Message, Q2 extends Message>
            ModuleTester<C2, R2, Q2> upgrade(ChainModule<S, C2, R2, Q2> module, S settings) {
        members.require(members.upgrade(module, Optional.of(Encoding.embed(settings))));
        return new ModuleTester<>(module.schema(), chain, members);
    }

    /** Executes an upgrade that must be refused or cancelled, and returns the code. The old modules stay in force. */
    public String upgradeFails(ChainModule<?, ?, ?, ?> module) {
        return members.upgrade(module, Optional.empty())
                .orElseThrow(() -> new AssertionError("the upgrade was expected to fail, but succeeded"))
                .code();
    }

    /** The public key of a sender's name, here and in a {@link ModuleCluster}. */
    public static PublicKey account(String name) {
        return SimulatedScheme.account(name);
    }

    /** Executes a call that must succeed, and returns its result. */
    public R call(String sender, C call) {
        return Result.decode(
                schema.result(),
                send(sender, Operation.of(schema.name(), call)).results().getFirst());
    }

    /** Executes a call that must fail, and returns its code and details. */
    public Failure fails(String sender, C call) {
        if (block(transaction(sender, Operation.of(schema.name(), call))).getFirst()
                instanceof TransactionResult.Failed failed) {
            return Failure.of(failed);
        }
        throw new AssertionError("the call was expected to fail, but succeeded");
    }

    /** Executes operations of any modules, such as votes, in one transaction that must succeed. */
    public TransactionResult.Ok send(String sender, Operation... operations) {
        return chain.send(sender, operations);
    }

    /** Signs a transaction for the next {@link #block}. */
    public Transaction transaction(String sender, Operation... operations) {
        return chain.transaction(sender, operations);
    }

    /** Executes a block, whose transactions may fail, and returns their results. */
    public List<TransactionResult> block(Transaction... transactions) {
        return chain.block(MemoryChain.SECOND, List.of(transactions));
    }

    /** Executes an empty block, this much later than the last. */
    public void advance(Duration duration) {
        chain.block(duration, List.of());
    }

    /** Runs a query that must succeed, and returns its answer. */
    public <A extends Message> A query(Q request, Class<A> type) {
        Chain.Answer answer = chain.query(schema.name(), request);
        if (answer instanceof Chain.Answer.Rejected refused) {
            throw chain.failure(refused.rejection());
        }
        return type.cast(((Chain.Answer.Found) answer).message());
    }

    /** Runs a query that must fail, and returns its code. */
    public String queryFails(Q request) {
        if (chain.query(schema.name(), request) instanceof Chain.Answer.Rejected refused) {
            return refused.rejection().code();
        }
        throw new AssertionError("the query was expected to fail, but succeeded");
    }

    /** The tables of all modules. */
    public StateReader state() {
        return new TableReader(chain.state());
    }

    /** The events of the latest block. */
    public List<Event> events() {
        return chain.events();
    }

    /** The time of the latest block. */
    public BlockTime time() {
        return chain.time();
    }
}
