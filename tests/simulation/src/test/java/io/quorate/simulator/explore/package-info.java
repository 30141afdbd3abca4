/**
 * Explores runs of real replicas in which the test controls every event: message arrivals, their order, timeouts and
 * crashes. Small instances are explored completely.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.simulator.explore;
