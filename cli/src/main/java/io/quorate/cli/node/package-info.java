/**
 * The command {@code node}, and the logging configuration of the process.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.cli.node;
