/**
 * The commands {@code quorate abci} and {@code quorate devnet --abci}. They check what the operator has given, and put
 * an adapter together from the other packages, none of which depends on this one.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.apps.abci.cli;
