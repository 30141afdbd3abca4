/** Unit tests of what a node sends next. */
@org.jspecify.annotations.NullMarked
package io.quorate.protocol.sending;
