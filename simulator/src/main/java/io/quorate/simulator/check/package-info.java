/**
 * The invariants and their checks. They observe the messages that nodes send and the blocks that they finalize, not the
 * inner state of the code under test. May depend on {@code scenario}, {@code scheme}, {@code time}, {@code protocol}
 * and {@code chain}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.simulator.check;
