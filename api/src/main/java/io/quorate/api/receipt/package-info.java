/** The names of the entries that receipts prove, and the decoding of a transaction's calls. */
@org.jspecify.annotations.NullMarked
package io.quorate.api.receipt;
