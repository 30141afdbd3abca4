/**
 * The standard streams of a command, the files that it writes, and output as text, as JSON or as a screen that is
 * redrawn.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.cli.terminal;
