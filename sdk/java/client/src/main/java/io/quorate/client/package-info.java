/**
 * The client library for programs that use a Quorate network: builds, signs and submits transactions, and verifies
 * their outcome. The node does not have to be trusted: it never sees a private key, and {@link
 * io.quorate.client.OfflineVerifier} verifies its receipts against the chain's genesis file.
 *
 * <pre>
 *   GenesisFormat, TransactionBuilder -> QuorateClient: submit, await, receipt -> OfflineVerifier -> ReceiptSummary
 * </pre>
 *
 * <p>See docs/build/java.md. May depend on crypto, protocol, ledger, Jackson and Apache's HTTP library.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.client;
