/**
 * The command line, with a package for each group of commands. Most commands are short-lived clients of a node's RPC or
 * work on files; only {@code node} and {@code devnet} keep running.
 *
 * <p>Invariants: a wrong option is reported in one line that names the fix, with exit status 2; a failure in one line
 * with exit status 1, with its stack trace only if {@code -v} is given; results for programs are available as
 * {@code --json}. Only {@code Main}, in {@code dist}, ends the process.
 *
 * <p>May depend on everything in {@code node}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.cli;
