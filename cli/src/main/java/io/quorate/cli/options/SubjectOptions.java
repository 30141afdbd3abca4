package io.quorate.cli.options;

import io.quorate.api.text.Quoted;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.statements.RequestSubject;
import io.quorate.node.config.FileErrors;
import io.quorate.node.config.OperatorException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that name the artifacts of a request: files, which are hashed here, and digests of other things. */
public final class SubjectOptions {
    private static final Pattern GIVEN = Pattern.compile("(.+)[=@]sha256:([0-9a-fA-F]{64})");

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description =
                    "An artifact. Its subject is its name without directories, and its SHA-256 digest. May be repeated.")
    private List<Path> files = List.of();

    @Option(
            names = "--subject",
            paramLabel = "NAME=sha256:HEX",
            description = "An artifact that is not a file here, such as an image, by name and digest. IMAGE@sha256:HEX"
                    + " works too. May be repeated.")
    private List<String> digests = List.of();

    public boolean isGiven() {
        return !files.isEmpty() || !digests.isEmpty();
    }

    /**
     * Hashes the files, and returns their subjects followed by the given ones.
     *
     * @throws OperatorException if a file cannot be read, or a name or digest is malformed
     */
    public List<RequestSubject> read() {
        return Stream.concat(
                        files.stream().map(SubjectOptions::ofFile),
                        digests.stream().map(SubjectOptions::parse))
                .toList();
    }

    private static RequestSubject ofFile(Path file) {
        Hash digest;
        try (InputStream in = Files.newInputStream(file)) {
            digest = Sha256.hash(in);
        } catch (IOException e) {
            throw OperatorException.usage("--file: cannot read " + file + ": " + FileErrors.reason(e));
        }
        return OperatorException.check(
                "--file: ", () -> new RequestSubject(String.valueOf(file.getFileName()), digest));
    }

    private static RequestSubject parse(String text) {
        Matcher parts = GIVEN.matcher(text);
        if (!parts.matches()) {
            throw OperatorException.usage(
                    "--subject " + Quoted.of(text) + ": expected NAME=sha256:HEX with 64 hexadecimal digits");
        }
        return OperatorException.check(
                "--subject: ",
                () -> new RequestSubject(parts.group(1), Hash.of(HexFormat.of().parseHex(parts.group(2)))));
    }
}
