/**
 * Builds and verifies receipts, which anybody can check offline: see {@link io.quorate.protocol.types.Receipt} and
 * docs/spec/receipts.md.
 *
 * <pre>
 *   genesis (or a checkpoint) -> its set -> step -> ... -> step: certified header
 *                             -> parent -> ... -> header -> the claim
 * </pre>
 *
 * <p>Let S be a trusted validator set. A block that is finalized by its own set becomes trusted if the last trusted
 * header names this set, or if the signers are also a quorum of S, by the keys and powers of S. In both cases at least
 * one honest validator signed that the block is final, so its header is correct, including the hashes of its set and
 * the next one.
 *
 * <p>{@link io.quorate.protocol.receipt.ReceiptVerifier} is pure, never throws, checks in a fixed order, and trusts
 * nothing but the genesis and, if one is given, the trusted block. May depend on {@code types}, {@code codec}, {@code
 * verify} and {@code port}, and on crypto.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.protocol.receipt;
