/**
 * Encodes and decodes messages, stored objects and signed bytes, and limits their sizes. Messages and stored objects
 * are protobuf; signed bytes of votes have a fixed width.
 *
 * <p>For malformed bytes, decoders throw {@code IllegalArgumentException} with a reason, and no other exception. They
 * never allocate more than the size of their input. May depend on {@code types}, {@code port}, {@code protobuf} and
 * {@code crypto}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.protocol.codec;
