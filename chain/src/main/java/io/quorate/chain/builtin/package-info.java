/**
 * What the chain offers to built-in modules beyond the module interface, which is frozen because jars see it. See ledger.md, State and
 * Series.
 *
 * <p>May depend on {@code module}, protocol's types, and crypto.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.chain.builtin;
