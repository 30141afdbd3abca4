/**
 * Metering: what each step of execution costs, and a counter with a limit. See ledger.md, Work.
 *
 * <p>Work depends only on the block and on the state that the root commits to. This package knows no operation.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.chain.work;
