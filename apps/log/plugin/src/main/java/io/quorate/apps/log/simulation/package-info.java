/**
 * The writers of logs in simulated runs, and the check of their histories. Deterministic, like the simulator. May
 * depend on {@code simulator} and on the application's core.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.apps.log.simulation;
