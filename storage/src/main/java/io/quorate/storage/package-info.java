/**
 * Implements the storage ports of protocol: the base path and its lock, the finalized chain with its state (RocksDB),
 * and the signing journal (an append-only file).
 *
 * <p>Invariants: only one process uses a base path at a time. A block's changes are written atomically. Synced data
 * survives any crash; if it is missing, the node stops and says what to do. After a failed write or sync nothing more
 * is written. May depend on protocol's ports, types and codec, on crypto, and on RocksDB.
 *
 * <pre>
 *   BasePath --- lock, format, subdirectories
 *      |-- db/       RocksBlockStore   one write batch per block
 *      |                 |-- RecentState -> StateLayer   the newest state in memory, written in checkpoints
 *      |                 '-- TreeStore                   the state tree, in mapped files
 *      '-- journal/  FileSigningJournal -> Segment (sectors) -> FileDirectory (simulated in tests)
 * </pre>
 */
@org.jspecify.annotations.NullMarked
package io.quorate.storage;
