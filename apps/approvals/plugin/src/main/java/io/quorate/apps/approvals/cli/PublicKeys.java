package io.quorate.apps.approvals.cli;

import io.quorate.api.text.Quoted;
import io.quorate.cli.options.KeyFiles;
import io.quorate.crypto.file.TextFile;
import io.quorate.crypto.ssh.SshPublicKey;
import io.quorate.modules.statements.VoterKey;
import io.quorate.node.config.UserPath;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Reads public keys in the forms in which people have them: a {@code .pub} file, GitHub's {@code .keys}, lines of
 * {@code authorized_keys} or {@code allowed_signers}, a key file of Quorate, or one such line by itself.
 *
 * @param directory what relative paths start from
 * @param warnings told of each key of a file that is left out, and why
 */
record PublicKeys(Path directory, Consumer<String> warnings) {
    private static final int MAX_BYTES = 1 << 20;

    /** A word, in which spaces may occur between quotes, as in the options of a key. */
    private static final Pattern WORD = Pattern.compile("(?:[^\\s\"]++|\"(?:[^\"\\\\]++|\\\\.)*+\")++");

    private static final Pattern HEX = Pattern.compile("\\p{XDigit}{64,}");

    /** Options that restrict a key in a way that a policy cannot express, with the reason to refuse it. */
    private static final Map<String, String> REFUSED_OPTIONS = new TreeMap<>(Map.of(
            "cert-authority", "it is a certificate authority: list the keys of the people themselves",
            "no-touch-required", "it is a security key that signs without being touched: use one that needs a touch",
            "expiry-time", "a policy's keys have no period of validity: list the key without expiry-time",
            "valid-after", "a policy's keys have no period of validity: list the key without valid-after",
            "valid-before", "a policy's keys have no period of validity: list the key without valid-before"));

    /**
     * The keys of one person.
     *
     * @param source a line with a key, the path of a file, or {@code FILE#PRINCIPAL} for that principal's lines of an
     *     {@code allowed_signers} file
     * @throws OperatorException if it has no key that a policy accepts
     */
    List<VoterKey> read(String source) {
        if (source.contains("PRIVATE KEY") || HEX.matcher(source).matches() || keyAt(words(source)) >= 0) {
            return List.of(OperatorException.check("", () -> parse(source)));
        }
        int mark = Files.exists(directory.resolve(source)) ? -1 : source.lastIndexOf('#');
        Path file = UserPath.of(mark < 0 ? source : source.substring(0, mark), directory);
        if (file.toString().endsWith(".json")) {
            return List.of(VoterKey.of(KeyFiles.publicKey("the key file", file)));
        }
        String text;
        try {
            text = new String(TextFile.read(file, MAX_BYTES), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw OperatorException.usage("cannot read the keys in " + file + ": " + FileErrors.reason(e));
        }
        if (text.contains("PRIVATE KEY") || text.startsWith("PuTTY-User-Key-File")) {
            throw OperatorException.usage(
                    file + ": this is a private key: use the public key, whose file ends with .pub");
        }
        if (text.contains("BEGIN SSH2 PUBLIC KEY")) {
            throw OperatorException.usage(
                    file + ": this key is in the format of RFC 4716: convert it with ssh-keygen -i -f FILE");
        }
        return readLines(
                file, text.lines().toList(), mark < 0 ? Optional.empty() : Optional.of(source.substring(mark + 1)));
    }

    private List<VoterKey> readLines(Path file, List<String> lines, Optional<String> principal) {
        @SuppressWarnings("HashKeys") // the user has chosen the file
        Set<VoterKey> keys = new LinkedHashSet<>();
        @SuppressWarnings("HashKeys") // the user has chosen the file
        Set<List<String>> owners = new HashSet<>();
        List<String> refused = new ArrayList<>();
        for (int at = 0; at < lines.size(); at++) {
            String line = lines.get(at).strip();
            if (line.isEmpty()
                    || line.startsWith("#")
                    || (principal.isPresent() && !principals(line).contains(principal.get()))) {
                continue;
            }
            owners.add(principals(line));
            try {
                keys.add(parse(line));
            } catch (IllegalArgumentException e) {
                refused.add(file + ", line " + (at + 1) + ": " + e.getMessage());
            }
        }
        if (principal.isEmpty() && owners.size() > 1) {
            throw OperatorException.usage(
                    file + " has the keys of several principals: choose one with " + file.getFileName() + "#PRINCIPAL");
        }
        if (keys.isEmpty()) {
            throw refused.isEmpty()
                    ? OperatorException.usage(file + " has no key"
                            + principal.map(name -> " of " + Quoted.of(name)).orElse(""))
                    : OperatorException.usage(refused);
        }
        refused.forEach(cause -> warnings.accept("a key is left out: " + cause));
        return List.copyOf(keys);
    }

    /** The principals of a line of {@code allowed_signers}; none if the line begins with its key or with options. */
    private static List<String> principals(String line) {
        List<String> words = words(line);
        if (keyAt(words) < 1
                || words.getFirst()
                        .matches(
                                "(?i)(.*,)?([a-z-]+=.*|restrict|cert-authority|verify-required|(no-)?(pty|user-rc|touch-required|[a-z0-9]+-forwarding))(,.*)?")) {
            return List.of();
        }
        return List.of(words.getFirst().replace("\"", "").split(",", -1));
    }

    private static VoterKey parse(String line) {
        List<String> words = words(line);
        int start = keyAt(words);
        if (start < 0) {
            if (!HEX.matcher(line).matches() && !line.contains("PRIVATE KEY")) {
                throw new IllegalArgumentException(
                        "this is no public key: expected a line such as \"ssh-ed25519 AAAA...\"");
            }
            return VoterKey.parse(line);
        }
        for (String word : words.subList(0, start)) {
            for (String option : word.replaceAll("\"(?:[^\"\\\\]++|\\\\.)*+\"", "")
                    .toLowerCase(Locale.ROOT)
                    .split(",", -1)) {
                String reason = REFUSED_OPTIONS.get(option.replace("=", ""));
                if (reason != null) {
                    throw new IllegalArgumentException("the key is refused, because " + reason);
                }
            }
        }
        SshPublicKey key = SshPublicKey.parse(words.get(start) + " " + words.get(start + 1));
        if (!key.isValid()) {
            throw new IllegalArgumentException(
                    "the SSH key is damaged: its point is not on its curve, so it could never sign");
        }
        return new VoterKey.Ssh(key);
    }

    private static List<String> words(String line) {
        return WORD.matcher(line).results().map(MatchResult::group).toList();
    }

    /** The place of the key's type, which the base64 of a short length follows; -1 if there is none. */
    private static int keyAt(List<String> words) {
        for (int at = 0; at + 1 < words.size(); at++) {
            if (words.get(at).matches("(ssh|ecdsa|sk)-\\S+")
                    && words.get(at + 1).startsWith("AAAA")) {
                return at;
            }
        }
        return -1;
    }
}
