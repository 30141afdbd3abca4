/**
 * The public interface for applications. Start at {@link io.quorate.chain.module.ChainModule}.
 *
 * <pre>
 *   ChainModule, ModuleSchema                 what a module implements, and what it declares
 *   Table, StateReader, Store                 its state
 *   ReadContext, WriteContext, CallContext    what the chain passes to it
 *   FailureReason, RejectedException          how it rejects a call
 *   Operation, Result, Failure                what a client sends and receives
 *   Names, Identifiers, Encoding              helpers for names and canonical bytes
 * </pre>
 *
 * <p>{@code Store} and {@code ReadContext} extend {@code StateReader}, {@code WriteContext} extends both, and
 * {@code CallContext} extends {@code WriteContext}. Do not keep any of them after the method that received it has
 * returned. Their reads, writes and events cost work. Beyond the limit they throw an exception, and the transaction
 * fails with {@code WORK_LIMIT_EXCEEDED} even if the module catches it.
 *
 * <p>A method that is given an invalid argument throws an {@link IllegalArgumentException}, unless its comment says
 * otherwise.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.chain.module;
