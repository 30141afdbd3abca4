/** Receipts and verified reads, from honest nodes and from nodes that lie. */
@org.jspecify.annotations.NullMarked
package io.quorate.system.verification;
