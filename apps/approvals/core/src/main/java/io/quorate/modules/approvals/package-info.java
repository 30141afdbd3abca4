/**
 * The module "approvals": policies that live on the chain, and the attempts that they judge. See approvals.md.
 *
 * <p>Invariant: no status is stored. {@code Verdicts} computes it, for the module's own rules and for every reader.
 *
 * <p>Depends on {@code statements} for keys and signatures.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.modules.approvals;
