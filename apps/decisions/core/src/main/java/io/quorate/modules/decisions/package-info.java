/**
 * The state of the module "quorum": instances, decisions with their rules and counts, and their tables. Other modules
 * read it through {@link io.quorate.modules.decisions.Decisions}. Depends on {@code ballots}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.modules.decisions;
