/**
 * The commands of those who keep a policy, request an approval or give one, and what approvals add to the commands of
 * the platform. See approvals.md.
 *
 * <p>Invariant: a command signs only what it has built itself, from entries that it has verified against genesis and
 * the pin.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.apps.approvals.cli;
