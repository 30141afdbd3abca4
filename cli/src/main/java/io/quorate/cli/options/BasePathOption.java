package io.quorate.cli.options;

import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.port.StorageException;
import io.quorate.storage.BasePath;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The option that names a node's base path, for commands that read or fill it. */
public final class BasePathOption {
    @Option(names = "--base-path", required = true, paramLabel = "DIR", description = "The node's base path.")
    private Path path = Path.of("");

    public Path path() {
        return path;
    }

    /** The base path, in which a node must have run. */
    public Path existing() {
        return existing(path);
    }

    /** Returns a base path in which a node has run. */
    public static Path existing(Path path) {
        if (!BasePath.isIn(path)) {
            throw OperatorException.failure("no node data in " + path + ": check --base-path");
        }
        return path;
    }

    /** Refuses a base path of another format, for commands that write into it without locking it. */
    public static void checkFormat(Path path) {
        try {
            if (BasePath.isIn(path)) {
                BasePath.checkFormat(path);
            }
        } catch (StorageException e) {
            throw OperatorException.failure(String.valueOf(e.getMessage()), e);
        }
    }
}
