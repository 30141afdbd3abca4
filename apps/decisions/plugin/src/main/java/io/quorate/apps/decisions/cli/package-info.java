/** The commands {@code instance}, {@code decision}, {@code vote} and {@code gate}. */
@org.jspecify.annotations.NullMarked
package io.quorate.apps.decisions.cli;
