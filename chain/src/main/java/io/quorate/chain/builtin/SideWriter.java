package io.quorate.chain.builtin;

/** Takes entries of side tables. */
@FunctionalInterface
public interface SideWriter {
    /** Sets the value of a key. The array is not copied: do not change it afterwards. */
    void put(SideTable table, byte[] key, byte[] value);
}
