/**
 * The protocol's data types: immutable values whose constructors validate them.
 *
 * <p>A data type that two packages need belongs here. May depend on {@code protobuf} and {@code crypto} only.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.protocol.types;
