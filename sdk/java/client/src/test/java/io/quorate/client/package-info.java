/** Tests of the client, with receipts of the real ledger. */
@org.jspecify.annotations.NullMarked
package io.quorate.client;
