/**
 * Keeps the adapter's blocks, their indexes and the records of entries in RocksDB. A block and its index entries are
 * written and deleted together. Start with {@link RocksAdapterStore}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.apps.abci.store;
