/**
 * The commands {@code simulate} and {@code replay}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.cli.simulate;
