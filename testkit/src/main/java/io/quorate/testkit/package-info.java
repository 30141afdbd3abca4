/**
 * Tests for modules: {@link io.quorate.testkit.ModuleTester} runs one alone, and
 * {@link io.quorate.testkit.ModuleCluster} on a simulated cluster. Both fail a test with an assertion error. If
 * the module threw an unexpected exception, that exception is the error's cause.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.testkit;
