/**
 * The finalized chain: {@code RocksBlockStore} appends each block in one write batch, and {@code BlockPruner} prunes
 * old ones.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.storage.blocks;
