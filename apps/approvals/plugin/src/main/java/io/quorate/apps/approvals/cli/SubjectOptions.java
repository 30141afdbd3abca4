package io.quorate.apps.approvals.cli;

import io.quorate.api.text.Quoted;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.approvals.Openings;
import io.quorate.modules.approvals.Subjects;
import io.quorate.modules.proto.ApprovalsProto.Subject;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that name the artifacts of a request: files, which are hashed here, and digests of other things. */
final class SubjectOptions {
    private static final Pattern GIVEN = Pattern.compile("(.+)[=@]sha256:([0-9a-fA-F]{64})");

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description =
                    "An artifact. Its subject is its name without directories, and its SHA-256 digest. May be repeated.")
    private List<Path> files = List.of();

    @Option(
            names = "--path",
            paramLabel = "PATH",
            description =
                    "Like --file, but the name is this relative path with its directories. A directory stands for all files below it. May be repeated.")
    private List<Path> paths = List.of();

    @Option(
            names = "--subject",
            paramLabel = "NAME=sha256:HEX",
            description =
                    "An artifact that is not a file here, such as an image, by name and digest. IMAGE@sha256:HEX works too. May be repeated.")
    private List<String> digests = List.of();

    boolean isGiven() {
        return !files.isEmpty() || !paths.isEmpty() || !digests.isEmpty();
    }

    /**
     * Hashes the files, and returns all subjects in the order of their names.
     *
     * @throws OperatorException if a file cannot be read, a name or digest is malformed, or a name has two digests
     */
    List<Subject> read() {
        @SuppressWarnings("HashKeys") // the user names the subjects
        List<Subject> subjects = Stream.of(
                        files.stream().map(SubjectOptions::ofFile),
                        paths.stream()
                                .flatMap(path -> below(path).stream())
                                .map(file -> hash("--path", file, file.toString())),
                        digests.stream().map(SubjectOptions::parse))
                .flatMap(Function.identity())
                .distinct()
                .sorted(Comparator.comparing(Subject::getName))
                .toList();
        for (int at = 1; at < subjects.size(); at++) {
            if (subjects.get(at).getName().equals(subjects.get(at - 1).getName())) {
                throw OperatorException.usage("two different artifacts are named "
                        + Quoted.of(subjects.get(at).getName())
                        + ": give files of one name with --path, which keeps their directories in their names");
            }
        }
        return subjects;
    }

    private static Subject ofFile(Path file) {
        if (Files.isDirectory(file)) {
            throw OperatorException.usage(
                    "--file " + file + ": this is a directory: use --path for all files below it");
        }
        return hash("--file", file, String.valueOf(file.getFileName()));
    }

    /** Links are followed, so that no file that a reader of the directory would find is left out. */
    private static List<Path> below(Path path) {
        if (path.isAbsolute() || Stream.of(path.toString().split("/", -1)).anyMatch(".."::equals)) {
            throw OperatorException.usage(
                    "--path " + path
                            + ": expected a relative path without '..': the path becomes the subject's name, so change to the directory from which the names start");
        }
        List<Path> found;
        try (Stream<Path> all = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
            found = all.filter(file -> !Files.isDirectory(file))
                    .limit(Openings.MAX_SUBJECTS + 1)
                    .map(Path::normalize)
                    .toList();
        } catch (IOException e) {
            throw cannotRead("--path", path, e);
        } catch (UncheckedIOException e) {
            throw cannotRead("--path", path, Objects.requireNonNull(e.getCause()));
        }
        if (found.isEmpty() || found.size() > Openings.MAX_SUBJECTS) {
            throw OperatorException.usage("--path " + path
                    + (found.isEmpty()
                            ? ": the directory has no files"
                            : ": a request has at most " + Openings.MAX_SUBJECTS
                                    + " subjects: approve an archive of these files, or a list of their digests"));
        }
        for (Path file : found) {
            if (!Files.isRegularFile(file)) {
                throw OperatorException.usage(
                        "--path: " + Quoted.of(file.toString()) + " is neither a file nor a link to one: remove it");
            }
        }
        return found;
    }

    private static Subject hash(String option, Path file, String name) {
        Hash digest;
        try (InputStream in = Files.newInputStream(file)) {
            digest = Sha256.hash(in);
        } catch (IOException e) {
            throw cannotRead(option, file, e);
        }
        return OperatorException.check(
                option + " " + Quoted.of(file.toString()) + ": ", () -> Subjects.of(name, digest));
    }

    private static OperatorException cannotRead(String option, Path file, IOException cause) {
        return OperatorException.usage(option + ": cannot read " + file + ": " + FileErrors.reason(cause));
    }

    private static Subject parse(String text) {
        Matcher parts = GIVEN.matcher(text);
        if (!parts.matches()) {
            throw OperatorException.usage(
                    "--subject " + Quoted.of(text) + ": expected NAME=sha256:HEX with 64 hexadecimal digits");
        }
        return OperatorException.check(
                "--subject: ",
                () -> Subjects.of(parts.group(1), Hash.of(HexFormat.of().parseHex(parts.group(2)))));
    }
}
