/**
 * The built-in modules. See ledger.md.
 *
 * <pre>
 *   quorum, decisions, ballots    the module "quorum": its rules, its state, and its votes
 *   values                        the module "kv"
 * </pre>
 *
 * <p>Of the chain, these packages use only its public interface, {@code io.quorate.chain.module}. This package has no rules:
 * it lists the modules, and reads their state for nodes and tests.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.modules;
