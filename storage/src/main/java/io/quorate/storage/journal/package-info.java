/**
 * The signing journal: append-only segment files of checksummed sectors. It does not use RocksDB, and reaches the disk
 * only through {@code FileDirectory}, so that tests can simulate crashes.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.storage.journal;
