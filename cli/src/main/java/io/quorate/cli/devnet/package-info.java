/**
 * The commands for trying Quorate out: {@code devnet} runs validators as child processes, and {@code equivocate} has
 * one slashed.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.cli.devnet;
