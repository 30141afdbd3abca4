/** The state as a whole: its layout in snapshots, its derived entries, and what a chain restart keeps. */
@org.jspecify.annotations.NullMarked
package io.quorate.chain.snapshot;
