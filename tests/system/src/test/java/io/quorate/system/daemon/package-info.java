/** What an operator sees of a running node: its start, ports, logs, health, signals and errors. */
@org.jspecify.annotations.NullMarked
package io.quorate.system.daemon;
