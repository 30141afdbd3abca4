/**
 * The {@link io.quorate.junit.DevnetExtension} for the tests of a service. No process that it starts outlives the process of the tests.
 *
 * <p>It uses only {@code io.quorate.sdk} and JUnit, so that it works with both {@code sdk} and {@code sdk-shaded}.
 */
@NullMarked
package io.quorate.junit;

import org.jspecify.annotations.NullMarked;
