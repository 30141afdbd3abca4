/**
 * The module "quorum": its calls, and one class of rules for each group of them, with the checks in order. Depends on
 * {@code decisions} and {@code ballots}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.modules.decisions.execution;
