/**
 * The stores of blocks and state in memory, for the simulator, for tests of all modules, and for a node's rehearsal.
 * They are on a disk that can fail at any call. Synced data is never lost; of the rest any prefix may survive. May
 * depend on {@code port}, {@code checkpoint} and {@code types}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.protocol.memory;
