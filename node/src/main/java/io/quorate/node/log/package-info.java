/**
 * Writes events to the log. Lines that untrusted peers can cause are rate-limited.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.log;
