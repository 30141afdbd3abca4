/**
 * RocksDB: its native library, column families, memory limits, and the detection of corruption.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.storage.rocks;
