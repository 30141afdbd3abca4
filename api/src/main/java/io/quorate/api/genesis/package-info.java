/**
 * Genesis files, which specify a chain, and the member files of its founders. A genesis file is validated completely
 * when it is read. May depend on ledger and below, and Jackson.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.api.genesis;
