/** Key derivation and encryption, as the JDK and BouncyCastle implement them. */
@org.jspecify.annotations.NullMarked
package io.quorate.crypto.encryption;
