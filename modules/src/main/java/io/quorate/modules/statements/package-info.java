/**
 * What approvers read and sign: requests, statements, and their signatures and keys. See approvals.md.
 *
 * <p>Invariant: a statement has one form, and no part of it can pass for another line. Chain, clients and verifiers all
 * build it with this package, and never take its text from each other.
 *
 * <p>Depends on no other package of the modules.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.modules.statements;
