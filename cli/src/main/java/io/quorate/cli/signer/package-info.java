/** {@code quorate signer}: the daemon that holds consensus keys, and the commands that only its own host can give. */
@org.jspecify.annotations.NullMarked
package io.quorate.cli.signer;
