/** The commands {@code decision} and {@code vote}, and what decisions add to the commands of the platform. */
@org.jspecify.annotations.NullMarked
package io.quorate.apps.decisions.cli;
