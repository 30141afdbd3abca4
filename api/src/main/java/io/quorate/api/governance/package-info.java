/**
 * Owner requests, proposals and upgrades in words, and the settings that a proposal is built on.
 *
 * <p>Invariant: the text of a request or proposal is derived from the signed bytes alone, leaves out nothing that has
 * an effect, and has no control characters.
 *
 * <p>Depends on the chain's messages, and on this module's JSON and text.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.api.governance;
