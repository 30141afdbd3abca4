/** A node's memory: how much it has, how that is divided, and collections of bounded size. */
@org.jspecify.annotations.NullMarked
package io.quorate.network.memory;
