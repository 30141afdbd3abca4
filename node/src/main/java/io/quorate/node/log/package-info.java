/**
 * Writes events to the log, and calls to the access log. Lines that untrusted peers or callers can cause are rate-limited.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.node.log;
