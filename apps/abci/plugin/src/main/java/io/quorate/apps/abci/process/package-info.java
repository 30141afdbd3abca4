/**
 * Runs the application for {@code --run}, as a session of Linux. Processes are identified by their id and their start
 * time, never by their name.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.apps.abci.process;
