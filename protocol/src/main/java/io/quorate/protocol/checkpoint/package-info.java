/**
 * State checkpoints, their write-ahead log, and crash recovery. The node's store and the simulator's run this code,
 * each on a {@link io.quorate.protocol.checkpoint.StateDisk} of its own. May depend on {@code port}, {@code tree} and
 * {@code types}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.protocol.checkpoint;
