/**
 * The public interface for applications. Start at {@link io.quorate.chain.module.ChainModule}.
 *
 * <pre>
 *   ChainModule, ModuleSchema                 what a module implements, and what it declares
 *   Table, StateReader, Store                 its state
 *   ReadContext, WriteContext, CallContext    what the chain passes to it
 *   FailureReason, RejectedException          how it rejects a call
 *   Operation, Result, Failure                what a client sends and receives
 * </pre>
 */
@org.jspecify.annotations.NullMarked
package io.quorate.chain.module;
