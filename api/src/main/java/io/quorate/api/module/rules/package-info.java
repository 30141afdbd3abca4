/**
 * Reads the class files of a module's jar: which classes it sees, whether it keeps the rules for metered jars, and how its code is
 * rewritten to charge for itself. Start at {@link io.quorate.api.module.rules.MeteredCode}, and see metering.md.
 *
 * <p>The verdict on a jar and the rewritten code depend on the jar alone. Nothing here runs a jar's code. This package uses only
 * {@code io.quorate.api.module.runtime} of {@code api}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.api.module.rules;
