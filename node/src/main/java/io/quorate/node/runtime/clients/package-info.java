/**
 * The path of a client's transaction: TransactionIntake checks it and passes it to the replica, within the
 * limit of the backlog, which also counts the QueuedTransactions, and FinalityWaiters reports when it is final and durable. May depend on {@code protocol} and on
 * {@code runtime.core}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.runtime.clients;
