/**
 * The commands that work on a node's base path: {@code snapshot}, {@code restart} and {@code inspect}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.cli.store;
