/**
 * Reads the settings that a node, the commands and the Java client have in common: paths as people write them, and tokens from
 * files and functions. A wrong value is an {@link java.lang.IllegalArgumentException} whose message says what to do. May depend on crypto, and on the
 * package text.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.api.settings;
