/**
 * The command {@code validator}: stake and membership.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.cli.validators;
