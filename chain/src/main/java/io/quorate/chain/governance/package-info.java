/**
 * Owner requests, proposals, parameters and upgrades: see membership.md.
 *
 * <p>Invariant: only its owner or a quorum changes a member, and parameters and modules change only between epochs.
 *
 * <p>Depends on members and staking. It reaches the code of modules only through {@link
 * io.quorate.chain.governance.ModuleChecks}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.chain.governance;
