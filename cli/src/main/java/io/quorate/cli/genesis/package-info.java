/**
 * The commands that create a chain: {@code genesis} and {@code testnet}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.cli.genesis;
