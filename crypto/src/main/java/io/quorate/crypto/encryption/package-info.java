/** Key derivation and encryption, as the JDK and BouncyCastle implement them. Depends on no other package. */
@org.jspecify.annotations.NullMarked
package io.quorate.crypto.encryption;
