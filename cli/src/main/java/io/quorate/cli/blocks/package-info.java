/**
 * Reads the chain: the commands {@code block} and {@code tx list}, and the text of blocks and transactions. What is
 * called verified comes from a checked proof or from the genesis, never from another answer of the node.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.cli.blocks;
