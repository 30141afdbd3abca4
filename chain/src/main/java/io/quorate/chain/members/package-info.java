/**
 * The members of a chain and their keys: see membership.md.
 *
 * <p>Invariant: a key is added once, to one member, and a name is never reused.
 *
 * <p>Depends on the chain's state, tables and module interface. Staking and governance depend on it.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.chain.members;
