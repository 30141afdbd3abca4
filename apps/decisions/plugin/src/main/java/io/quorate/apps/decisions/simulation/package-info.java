/**
 * The voters of simulated runs, and the check that each vote counts once. Deterministic, like the simulator. May depend
 * on {@code simulator} and on the application's core.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.apps.decisions.simulation;
