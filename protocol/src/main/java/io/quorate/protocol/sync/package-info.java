/**
 * Snapshot sync and retention, as step machines that the node and the simulator both run: {@code SnapshotSync} fetches
 * a snapshot, {@code SnapshotServer} serves those that {@code SnapshotPolicy} chooses, and {@code Retention} decides
 * which blocks are pruned. Nothing here writes to a node's block store or signing journal. May depend on {@code codec},
 * {@code gossip}, {@code ingress}, {@code port}, {@code receipt} and {@code types}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.protocol.sync;
