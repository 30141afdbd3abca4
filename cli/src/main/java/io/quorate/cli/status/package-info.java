/**
 * The commands that show a running node: {@code status}, {@code peers} and {@code diagnose}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.cli.status;
