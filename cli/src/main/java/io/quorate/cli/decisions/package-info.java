/**
 * The commands {@code register}, {@code open}, {@code vote}, {@code commit}, {@code reveal}, {@code decision} and
 * {@code gate}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.cli.decisions;
