/**
 * Reads Protobuf from untrusted sources. The shape of a message comes from its descriptor, and is checked before memory
 * is allocated for its content. May depend on Protobuf only.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.protocol.protobuf;
