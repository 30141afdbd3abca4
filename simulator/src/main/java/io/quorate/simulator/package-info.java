/**
 * Entry point of the simulator. A run depends on its scenario alone: one thread, virtual time and seeded randomness
 * make it the same on every machine. May depend on {@code cluster}, {@code module} and {@code scenario}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.simulator;
