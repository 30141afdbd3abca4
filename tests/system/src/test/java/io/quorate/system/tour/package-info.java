/** The tour of start.md, with the processes that a newcomer starts. It belongs to the default tier. */
@org.jspecify.annotations.NullMarked
package io.quorate.system.tour;
