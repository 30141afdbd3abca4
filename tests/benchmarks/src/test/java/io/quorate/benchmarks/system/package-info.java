/** Tests of the measurements, with networks that are made up. */
@org.jspecify.annotations.NullMarked
package io.quorate.benchmarks.system;
