/**
 * The pool of pending transactions, limited in total and for each sender, and shared among members. It holds verified
 * transactions only. Whoever takes a transaction out must ask the application whether it may still be in a block. The
 * package does no I/O. It may depend on {@code types}, {@code port}, {@code ingress} and {@code crypto}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.protocol.mempool;
