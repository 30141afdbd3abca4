/** Formats runs as text, traces and diagrams. May depend on {@code cluster}, {@code scenario} and {@code chain}. */
@org.jspecify.annotations.NullMarked
package io.quorate.simulator.report;
