/** A node's memory: how much the machine has, and how that is divided. May depend on {@code protocol}. */
@org.jspecify.annotations.NullMarked
package io.quorate.node.memory;
