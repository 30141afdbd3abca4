/** The entry point of the distribution. Nothing depends on it. */
@org.jspecify.annotations.NullMarked
package io.quorate.dist;
