/** Runs a user's modules in the simulator: their workload, and the check of their determinism. */
@org.jspecify.annotations.NullMarked
package io.quorate.simulator.module;
