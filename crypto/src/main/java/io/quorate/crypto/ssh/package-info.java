/**
 * OpenSSH's public keys and signatures ({@code ssh-keygen -Y sign}), as far as Quorate accepts them.
 *
 * <p>Invariant: encodings.md, SSH keys and signatures, decides what is valid. SSH libraries disagree about unusual
 * signatures, and validators must not, so this package reads the formats itself and leaves only the primitives to
 * libraries.
 *
 * <p>Depends only on {@code hash} and {@code signature}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.crypto.ssh;
