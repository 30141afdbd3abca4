/** Reads decisions from a whole state, for nodes and verifiers. It has no rules. */
@org.jspecify.annotations.NullMarked
package io.quorate.modules.decisions.queries;
