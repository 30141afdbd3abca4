package io.quorate.node.errors;

import io.quorate.crypto.file.FilePresence;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Optional;

/** Explains to the operator why a file could not be used. */
public final class FileErrors {
    private FileErrors() {}

    @FunctionalInterface
    public interface FileWork<T> {
        T run() throws IOException;
    }

    /**
     * Runs a file operation.
     *
     * @param failure what to tell the operator if the work fails, such as "cannot read FILE"; the reason is added
     * @throws OperatorException if the work fails
     */
    public static <T> T explain(String failure, FileWork<T> work) {
        try {
            return work.run();
        } catch (IOException e) {
            throw OperatorException.failure(failure + ": " + reason(e) + advice(e), e);
        }
    }

    /**
     * Whether a file or directory exists.
     *
     * @throws OperatorException if that is unknown; see {@link FilePresence}
     */
    public static boolean exists(Path path) {
        return explain("cannot reach " + path, () -> FilePresence.exists(path));
    }

    private static String advice(IOException failure) {
        if (failure instanceof AccessDeniedException) {
            return ": give this user access, or name another path";
        }
        return failure instanceof CharacterCodingException ? ": save it as UTF-8" : "";
    }

    /**
     * The first line of a text in UTF-8.
     *
     * @throws OperatorException if the text cannot be read; see {@link #explain}
     */
    public static String firstLine(String failure, FileWork<byte[]> bytes) {
        return explain(
                        failure,
                        () -> StandardCharsets.UTF_8
                                .newDecoder()
                                .decode(ByteBuffer.wrap(bytes.run()))
                                .toString())
                .lines()
                .findFirst()
                .orElse("");
    }

    /** The reason, without the path. */
    public static String reason(IOException failure) {
        if (failure instanceof AccessDeniedException) {
            return "permission denied";
        }
        if (failure instanceof NoSuchFileException) {
            return "no such file or directory";
        }
        if (failure instanceof NotDirectoryException) {
            return "it is not a directory";
        }
        if (failure instanceof FileAlreadyExistsException) {
            return "it exists already";
        }
        if (failure instanceof CharacterCodingException) {
            return "it is not valid UTF-8";
        }
        if (failure instanceof FileSystemException system) {
            return Optional.ofNullable(system.getReason())
                    .orElse(failure.getClass().getSimpleName());
        }
        return Optional.ofNullable(failure.getMessage())
                .orElse(failure.getClass().getSimpleName());
    }
}
