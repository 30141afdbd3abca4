/**
 * Attacks as data (attack-plans.md): a {@code Plan} is a {@code Setting} and a few {@code Rule}s, which are read from text and printed in words.
 * The package {@code byzantine} carries the rules out. May depend on {@code scenario} and {@code scheme}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.simulator.plan;
