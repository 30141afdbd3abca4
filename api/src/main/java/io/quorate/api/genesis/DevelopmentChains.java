package io.quorate.api.genesis;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;

/** The built-in chains, all for development. Their genesis files are in {@code config/chains}. */
public final class DevelopmentChains {
    /**
     * {@code dev} has the validator alice; {@code local} alice, bob and charlie; {@code local4} also dave. {@code
     * local4-pq} is the same with signatures that a quantum computer cannot forge.
     */
    public static final List<String> NAMES = List.of("dev", "local", "local4", "local4-pq");

    private DevelopmentChains() {}

    /** The genesis file of a built-in chain. In a program with other applications, it has other modules. */
    public static byte[] bytes(String name) {
        try (InputStream in = DevelopmentChains.class.getResourceAsStream("chains/" + name + ".json")) {
            if (in == null) {
                throw new IllegalStateException("the built-in chain " + name + " is missing from the jar");
            }
            return GenesisFormat.withBuiltInModules(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
