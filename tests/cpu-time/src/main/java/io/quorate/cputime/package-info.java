/** Measures the tests of every module. It depends only on JUnit, and no code depends on it: Surefire loads it as a service. */
@NullMarked
package io.quorate.cputime;

import org.jspecify.annotations.NullMarked;
