/**
 * What decisions add to a node: the methods {@code system.quorum.*}, {@code system.batch.process} and {@code
 * system.get_state}, the rate limit of votes, and the gate that keeps secret ballots secret. May depend on
 * {@code node}, and on the client and the core of decisions.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.apps.decisions.node;
