/**
 * The commands {@code call}, {@code query}, {@code send}, {@code tx} and {@code kv}, and the signing and submission of
 * transactions.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.cli.transactions;
