/** The command {@code instance}, which registers and revokes the named keys of a member. */
@org.jspecify.annotations.NullMarked
package io.quorate.cli.instances;
