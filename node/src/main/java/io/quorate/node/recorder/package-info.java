/**
 * The flight recorder: records the inputs of a running node's replica, and replays them with the same code. A recording
 * is a bounded number of segments. Each segment begins with a checkpoint of the database and an image of the
 * replica, so it can be replayed alone. May depend on {@code protocol}, {@code ledger}, {@code storage} and the node's
 * {@code config}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.recorder;
