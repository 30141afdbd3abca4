/**
 * The command {@code devnet}, which runs validators as child processes.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.cli.devnet;
