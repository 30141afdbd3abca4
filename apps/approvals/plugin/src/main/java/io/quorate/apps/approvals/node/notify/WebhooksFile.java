package io.quorate.apps.approvals.node.notify;

import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.errors.Problems;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.toml.TomlMapper;

/**
 * Reads the receivers from the operator's private file (notifications.md, Setting up). No error quotes the file or has
 * a parser's exception as its cause, since any part of the file may be a secret.
 */
public final class WebhooksFile {
    private static final int MAX_BYTES = 64 * 1024;
    private static final int MAX_RECEIVERS = 16;
    private static final int MAX_PORT = 65_535;
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,31}");
    private static final Set<String> KEYS = Set.of("format", "url", "secret");
    private static final String SECRET_PREFIX = "whsec_";
    private static final int MIN_SECRET_BYTES = 24;
    private static final int MAX_SECRET_BYTES = 64;

    private WebhooksFile() {}

    /**
     * Reads the receivers, in the order of the file.
     *
     * @throws OperatorException if the file cannot be read, is open to other users, or has an error
     */
    public static List<Receiver> read(Path file) {
        byte[] content =
                FileErrors.explain("cannot read webhooks file " + file, () -> PrivateFile.read(file, MAX_BYTES));
        String origin = "webhooks file " + file + ": ";
        JsonNode sections = OperatorException.check(origin, () -> parse(content));
        Problems problems = new Problems();
        List<Receiver> receivers = receivers(sections, problem -> problems.add(origin + problem));
        problems.requireNone();
        return receivers;
    }

    private static JsonNode parse(byte[] content) {
        String where = "";
        try {
            return new TomlMapper().readTree(content);
        } catch (JacksonException e) {
            if (e.getLocation() != null) {
                where = " near line " + e.getLocation().getLineNr();
            }
        }
        throw new IllegalArgumentException("it is not valid TOML" + where + ": check the quotes and the section names");
    }

    private static List<Receiver> receivers(JsonNode sections, Consumer<String> problems) {
        if (sections.isEmpty() || sections.size() > MAX_RECEIVERS) {
            problems.accept("give it 1 to " + MAX_RECEIVERS + " sections, one for each receiver");
        }
        List<Receiver> receivers = new ArrayList<>();
        for (Map.Entry<String, JsonNode> section : sections.properties()) {
            String name = section.getKey();
            if (section.getValue().isObject() && NAME.matcher(name).matches()) {
                receiver(name, section.getValue(), problem -> problems.accept("receiver " + name + ": " + problem))
                        .ifPresent(receivers::add);
            } else {
                problems.accept(
                        "begin each receiver with a line [NAME], with up to 32 lower-case letters, digits and hyphens");
            }
        }
        return List.copyOf(receivers);
    }

    /** The result may be used only if no problem was reported. */
    private static Optional<Receiver> receiver(String name, JsonNode section, Consumer<String> problems) {
        if (!section.properties().stream().allMatch(property -> KEYS.contains(property.getKey()))) {
            problems.accept("use only the keys format, url and secret");
        }
        Optional<URI> url = url(section.path("url").asString(""));
        if (url.isEmpty()) {
            problems.accept("set url to an https:// or http:// URL without a user name or password");
        }
        Optional<SecretKey> key = key(section.path("secret").asString(""));
        switch (section.path("format").asString("")) {
            case "slack" -> {
                if (section.has("secret")) {
                    problems.accept("the format \"slack\" is not signed: remove the secret");
                }
            }
            case "standard" -> {
                if (key.isEmpty()) {
                    problems.accept("set secret to " + SECRET_PREFIX + " followed by " + MIN_SECRET_BYTES + " to "
                            + MAX_SECRET_BYTES + " random bytes in Base64");
                }
            }
            default -> problems.accept("set format to \"standard\" or \"slack\"");
        }
        return url.map(target -> new Receiver(name, target, key));
    }

    private static Optional<URI> url(String text) {
        try {
            return Optional.of(new URI(text))
                    .filter(url -> text.matches("https?://.+")
                            && url.getHost() != null
                            && url.getPort() <= MAX_PORT
                            && url.getRawUserInfo() == null);
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    private static Optional<SecretKey> key(String secret) {
        if (!secret.startsWith(SECRET_PREFIX)) {
            return Optional.empty();
        }
        try {
            byte[] bytes = Base64.getDecoder().decode(secret.substring(SECRET_PREFIX.length()));
            return bytes.length < MIN_SECRET_BYTES || bytes.length > MAX_SECRET_BYTES
                    ? Optional.empty()
                    : Optional.of(new SecretKeySpec(bytes, "HmacSHA256"));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
