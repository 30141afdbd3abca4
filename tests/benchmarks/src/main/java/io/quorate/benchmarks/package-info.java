/**
 * Benchmarks of ledger operations, measured with JMH and run by {@code scripts/benchmark}. May depend on every module;
 * no module depends on this one.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.benchmarks;
