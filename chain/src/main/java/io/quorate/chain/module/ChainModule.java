package io.quorate.chain.module;

import com.google.protobuf.Message;
import io.quorate.protocol.types.BlockTime;
import java.util.List;

/**
 * The rules of an application. The chain orders and authenticates calls, and provides persistence, crash recovery,
 * snapshots and receipts for the module's {@linkplain Table tables}.
 *
 * <pre>{@code
 * public final class Counter implements ChainModule<Empty, StringValue, Int64Value, StringValue> {
 *     static final Table<Int64Value> COUNTS = Table.of("counter", "counts", Int64Value.getDefaultInstance());
 *
 *     public ModuleSchema<Empty, StringValue, Int64Value, StringValue> schema() {
 *         return ModuleSchema.of("counter", 1, Empty.getDefaultInstance(), StringValue.getDefaultInstance(),
 *                 Int64Value.getDefaultInstance(), StringValue.getDefaultInstance()).withTables(COUNTS);
 *     }
 *
 *     public Int64Value execute(CallContext context, StringValue name) {
 *         Int64Value count = Int64Value.of(context.getOrDefault(COUNTS, name.getValue()).getValue() + 1);
 *         context.put(COUNTS, name.getValue(), count);
 *         return count;
 *     }
 *
 *     public Message query(ReadContext context, StringValue name) {
 *         return context.getOrDefault(COUNTS, name.getValue());
 *     }
 * }
 * }</pre>
 *
 * <p><b>Loading.</b> The class is compiled for Java 25, has a constructor without parameters, and is named in its jar's
 * {@code META-INF/services/io.quorate.chain.module.ChainModule}. It sees the classes of its jar, a listed part of the JDK,
 * Protobuf, this package and the built-in modules, and no other class of the node. A node may load it several times.
 * Assertions are enabled. Members must trust its author: the rules below guard against mistakes only.
 *
 * <p><b>Determinism.</b> Each method depends on its arguments only. A jar is refused if its modules can reach a clock,
 * randomness, I/O, threads, reflection, a locale, an identity hash, an unordered collection, a handler of errors, or state
 * that outlasts a call. One instance is called from several threads. A call may be executed many times, also in blocks that
 * are discarded.
 *
 * <p><b>Failures.</b> A transaction is applied whole or not at all. Throw {@link FailureReason#reject} to fail it with
 * a code of your own. Any other exception, a failed assertion, and calls that are nested more than 512 deep fail it with
 * {@code MODULE_ERROR}.
 *
 * <p><b>Work.</b> Reads, writes, events, instructions and allocations are metered; a transaction can afford about 3,000
 * small writes. Above the limit it fails with {@code WORK_LIMIT_EXCEEDED}, and no handler of the module runs. The size of a
 * module's state is not limited, so bound it.
 *
 * @param <S> the settings in genesis; {@code Empty} if there are none
 * @param <C> a call, usually a message with a {@code oneof}
 * @param <R> the result of a call
 * @param <Q> a query
 */
public interface ChainModule<S extends Message, C extends Message, R extends Message, Q extends Message> {
    /** The module's name, version, message types, tables and failure codes. Always the same. */
    ModuleSchema<S, C, R, Q> schema();

    /**
     * Checks the settings and writes the first entries, at genesis or when an upgrade adds the module. When a
     * proposal replaces the settings, it runs on an empty store that is discarded, only to check them.
     *
     * @throws IllegalArgumentException if the settings are invalid; the operator sees the message
     */
    default void initialize(Store store, S settings) {}

    /**
     * Converts the entries of an earlier version, at the start of the first block after an upgrade. All modules of the
     * upgrade share the work limit of one block. An exception or an exhausted limit cancels the whole upgrade. Each
     * validator also runs it on its latest state before it declares itself ready, and discards the changes.
     */
    default void migrate(Store store, int fromVersion) {}

    /**
     * Checks a call without state. It runs when a node admits a transaction, and again before {@link #execute}, which
     * therefore sees checked calls only. Keep it cheap.
     *
     * @throws IllegalArgumentException to refuse the call as {@code MALFORMED_OPERATION}; the submitter sees the
     *     message
     * @throws RejectedException to refuse it with a code of the module
     */
    default void check(C call) {}

    /**
     * The calls that must work even when a member's storage budget is used up, by their field numbers in the call's
     * message. Always the same. Such a call costs no budget if it succeeds, and takes its member's reserved lane,
     * provided that an operator key sends it alone, with no other field set. Earlier calls must have paid for it by
     * {@link CallContext#prepay}. The chain does not count: the module must let no more of these calls succeed than
     * were paid for.
     */
    default List<Integer> prepaidCalls() {
        return List.of();
    }

    /**
     * Decides whether this node may put a transaction into its pool and pass it on yet. Few modules need it. It is for
     * calls that do harm merely by becoming known too early, such as the reveal of a secret vote.
     *
     * <p><b>It is not a validity rule for blocks.</b> A faulty validator can include a transaction without calling it,
     * and the state may have changed since the call. {@link #execute} must check again whatever has to hold.
     *
     * <p>It runs beside consensus, and the node caches what it reads. So a module with large tables can speed up {@link
     * #execute} by reading a few of a transaction's entries here.
     *
     * @param state the latest final state
     * @param time the time of the latest final block
     * @param calls the transaction's checked calls of this module
     * @throws RejectedException to refuse the transaction for now. The submitter gets the code, and may submit the same
     *     transaction again later
     */
    default void admit(StateReader state, BlockTime time, List<C> calls) {}

    /**
     * Executes a call. Any operator or instance key of any member may have sent it: authorize it by {@link
     * CallContext#member} or {@link CallContext#mayWrite}.
     *
     * @return the result, which the block commits to; those of one transaction have at most 1,000,000 bytes in total
     * @throws RejectedException to fail the transaction, and undo its writes and events
     */
    R execute(CallContext context, C call);

    /**
     * Does bounded upkeep, such as expiring deadlines, before the transactions of each block. Modules run in the order
     * of genesis, each with the work limit of one transaction. An exception or an exhausted limit undoes this call
     * only, and the block continues. Leave what exceeds {@link WriteContext#workLeft} to the next block.
     */
    default void beginBlock(WriteContext context) {}

    /**
     * Answers a query on one node's final state, within the work limit of a transaction. The answer is not proven; the
     * receipt of an entry is.
     *
     * @return a message of any type
     * @throws IllegalArgumentException if the request is malformed
     * @throws RejectedException to answer with a code of the module
     */
    Message query(ReadContext context, Q request);
}
