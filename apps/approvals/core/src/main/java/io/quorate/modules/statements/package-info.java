/**
 * What people sign: the text of statements, and their signatures and keys. See approvals.md.
 *
 * <p>Invariant: a signature covers the exact bytes of one statement, and is valid for no other purpose.
 *
 * <p>Depends on no other package of the modules.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.modules.statements;
