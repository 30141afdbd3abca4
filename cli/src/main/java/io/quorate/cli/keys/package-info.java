/**
 * The command {@code key}: keystores, key rotation and slashing protection.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.cli.keys;
