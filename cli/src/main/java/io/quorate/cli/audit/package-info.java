/**
 * The commands that fetch and verify proofs: {@code receipt}, {@code verify}, {@code gate} and {@code forensics}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.cli.audit;
