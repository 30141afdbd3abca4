/** Collections of bounded size. */
@org.jspecify.annotations.NullMarked
package io.quorate.network.memory;
