/** Processes that are killed, stalled or short of memory, and the planted faults that test the checks of the test network. */
@org.jspecify.annotations.NullMarked
package io.quorate.system.nightly.faults;
