/**
 * End-to-end tests. They run whole nodes as processes, with the command line that an operator uses.
 *
 * <p>The tests use only a node's ports, output and files. They wait for events with long timeouts, and never measure
 * time.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.e2e;
