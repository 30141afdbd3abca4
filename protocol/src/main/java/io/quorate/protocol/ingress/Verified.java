package io.quorate.protocol.ingress;

/**
 * A value whose signatures and structure were verified. Values from peers are wrapped by {@link Verifier} only. A
 * replica may wrap what it signed itself, or verified before it stored it.
 */
public final class Verified<T> {
    private final T value;

    private Verified(T value) {
        this.value = value;
    }

    /** Wraps a value without verifying it. Only ingress may do so, and a replica for its own or stored values. */
    public static <T> Verified<T> trusted(T value) {
        return new Verified<>(value);
    }

    public T value() {
        return value;
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
