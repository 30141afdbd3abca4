/**
 * The kinds of Byzantine behavior. An {@code Adversary} sees the messages that its validator is about to send and may
 * send others instead. It signs with that validator's keys only. May depend on {@code time}, {@code scenario}, {@code
 * protocol} and {@code chain}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.simulator.byzantine;
