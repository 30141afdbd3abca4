package io.quorate.crypto.signature;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/** A public key, as its scheme encodes it: 1 to 4096 bytes. Immutable; ordered as unsigned bytes. */
public final class PublicKey implements Comparable<PublicKey> {
    /** Maximum length for all schemes, in bytes. */
    public static final int MAX_BYTES = 4096;

    /** Length of the {@link #address} of a key that is longer than this, in bytes. */
    public static final int ADDRESS_BYTES = Short.BYTES + Hash.SIZE;

    private static final byte[] ADDRESS_DOMAIN = "quorate.address.v1".getBytes(StandardCharsets.US_ASCII);
    private static final int BRIEF_DIGITS = 64;

    private final byte[] bytes;

    /** The hash code, as keys are looked up many times; 0 until it is computed, by any thread. */
    private int hash;

    private PublicKey(byte[] bytes) {
        this.bytes = bytes;
    }

    /**
     * Copies the bytes.
     *
     * @throws IllegalArgumentException if there are none or more than {@link #MAX_BYTES}
     */
    public static PublicKey of(byte[] bytes) {
        if (bytes.length == 0 || bytes.length > MAX_BYTES) {
            throw new IllegalArgumentException("a public key has 1 to " + MAX_BYTES + " bytes, not " + bytes.length);
        }
        return new PublicKey(Arrays.copyOf(bytes, bytes.length));
    }

    /**
     * Reads hexadecimal digits.
     *
     * @throws IllegalArgumentException if {@code hex} is anything else, empty or too long
     */
    public static PublicKey fromHex(String hex) {
        return of(HexFormat.of().parseHex(hex));
    }

    public byte[] toBytes() {
        return Arrays.copyOf(bytes, bytes.length);
    }

    public String toHex() {
        return HexFormat.of().formatHex(bytes);
    }

    /** The first digits, by which people recognize the key: all of an Ed25519 key or of an address. */
    public String brief() {
        String hex = toHex();
        return bytes.length <= ADDRESS_BYTES ? hex : hex.substring(0, BRIEF_DIGITS) + "...";
    }

    /**
     * The name of this key as the owner of an account, an instance or a value. An Ed25519 key is its own address, and
     * so is an address. A long key has its length and its hash. The hash alone might be an Ed25519 key, for which a
     * quantum computer could sign.
     */
    public PublicKey address() {
        if (bytes.length <= ADDRESS_BYTES) {
            return this;
        }
        return new PublicKey(ByteBuffer.allocate(ADDRESS_BYTES)
                .putShort((short) bytes.length)
                .put(Sha256.hash(ADDRESS_DOMAIN, bytes).toBytes())
                .array());
    }

    /** Whether this is the hashed {@link #address} of a key of one of a scheme's members. */
    public boolean isHashedAddressIn(SignatureScheme scheme) {
        int named = bytes.length == ADDRESS_BYTES ? ByteBuffer.wrap(bytes).getShort() : 0;
        return named > ADDRESS_BYTES && scheme.members().stream().anyMatch(member -> member.publicKeyLength() == named);
    }

    public int length() {
        return bytes.length;
    }

    @Override
    public int compareTo(PublicKey other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PublicKey that && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        if (hash == 0) {
            hash = Arrays.hashCode(bytes);
        }
        return hash;
    }

    @Override
    public String toString() {
        return toHex();
    }
}
