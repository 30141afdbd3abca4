/**
 * Measures the tests of every module, and checks their budget. It depends only on JUnit, and no code depends on it:
 * Surefire loads the listener as a service, and {@code .ci/run} starts the command.
 */
@NullMarked
package io.quorate.cputime;

import org.jspecify.annotations.NullMarked;
