package io.quorate.node.config;

import io.quorate.api.genesis.DevelopmentChains;
import io.quorate.api.genesis.GenesisException;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Genesis;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Reads and writes genesis files, and reports their errors to the operator. {@link GenesisFormat} defines the format.
 */
public final class GenesisFile {
    private GenesisFile() {}

    /**
     * Reads a genesis file.
     *
     * @throws OperatorException if the file cannot be read, or with all errors in it
     */
    public static Genesis read(Path file) {
        try {
            return GenesisFormat.read(file);
        } catch (GenesisException e) {
            throw operatorException(e);
        } catch (NoSuchFileException e) {
            throw OperatorException.failure("there is no genesis file " + file
                    + ": get it from a member of the network, correct the path, or name a development chain: "
                    + String.join(", ", DevelopmentChains.NAMES));
        } catch (IOException e) {
            throw OperatorException.failure("cannot read genesis file " + file + ": " + FileErrors.reason(e));
        }
    }

    /**
     * Parses the bytes of a genesis file.
     *
     * @param source name of the source in error messages
     * @throws OperatorException with all errors in the file
     */
    public static Genesis parse(byte[] bytes, String source) {
        try {
            return GenesisFormat.parse(bytes, source);
        } catch (GenesisException e) {
            throw operatorException(e);
        }
    }

    private static OperatorException operatorException(GenesisException e) {
        return OperatorException.usage(String.valueOf(e.getMessage()));
    }

    /** Writes a genesis file. Ignores {@code genesis.chain()}, because the chain id is the hash of the content. */
    public static byte[] write(Genesis genesis) {
        return GenesisFormat.write(genesis);
    }
}
