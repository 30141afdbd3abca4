/**
 * The signature scheme and the keys of simulated runs. May depend on {@code crypto} and {@code chain}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.simulator.scheme;
