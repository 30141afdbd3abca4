/** The tables of modules in the Merkle state. Depends on {@code module} and {@code state}. */
@org.jspecify.annotations.NullMarked
package io.quorate.chain.store;
