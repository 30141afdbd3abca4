/**
 * What applications and a user's modules add to a run: their code, clients, faults and checks. May depend on {@code
 * check}, {@code scenario}, {@code scheme} and {@code time}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.simulator.module;
