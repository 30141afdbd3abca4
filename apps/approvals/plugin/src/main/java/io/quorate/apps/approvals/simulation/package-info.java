/**
 * The users of a policy in simulated runs, and the check that a name stands for one artifact. Deterministic, like the
 * simulator. May depend on {@code simulator} and on the application's core.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.apps.approvals.simulation;
