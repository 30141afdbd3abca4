/**
 * The commands {@code member} and {@code proposal}: what owners sign.
 *
 * <p>Invariant: what a command shows of a request or proposal is derived from the bytes that are signed, never from a
 * node's words.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.cli.members;
