/**
 * Snapshots on real disks and sockets. See docs/spec/network.md, Snapshots. The rules are in {@code protocol.sync}:
 * {@code SnapshotService} runs them on a thread, and {@code SnapshotFile} carries the same offer and parts in a file.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.snapshot;
