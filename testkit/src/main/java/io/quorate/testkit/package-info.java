/**
 * Tests for modules: {@link io.quorate.testkit.ModuleTester} runs one alone, and
 * {@link io.quorate.testkit.ModuleCluster} on a simulated cluster. Both fail with an assertion error.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.testkit;
