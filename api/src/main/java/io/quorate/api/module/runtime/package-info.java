/**
 * What the rewritten code of a metered jar calls: its {@link io.quorate.api.module.runtime.Meter}, the prices that depend on arguments, and
 * the stand-ins for methods of the JDK. See metering.md.
 *
 * <p>Every result and every charge here is a rule of the chain, and belongs to version 1 of the rules for jars. None may depend on a cache,
 * on an identity hash, or on a class of the JDK that is not public. This package uses nothing else of {@code api}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.api.module.runtime;
