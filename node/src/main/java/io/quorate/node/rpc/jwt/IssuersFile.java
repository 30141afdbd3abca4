package io.quorate.node.rpc.jwt;

import io.quorate.api.http.TrustedNetwork;
import io.quorate.api.text.Nearest;
import io.quorate.api.text.Syntax;
import io.quorate.crypto.file.TextFile;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.errors.Problems;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.toml.TomlMapper;

/** Reads the operator's file of issuers (sign-in.md, Issuers). It opens none of the files that this one names. */
public final class IssuersFile {
    private static final int MAX_BYTES = 64 << 10;
    private static final int MAX_ISSUERS = 16;
    private static final int MAX_PORT = 65_535;
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,31}");
    private static final List<String> KEYS = List.of("url", "audience", "keys", "ca-file", "token-file");

    private IssuersFile() {}

    /** Reads the issuers, or throws an {@link OperatorException} with all errors of the file. */
    public static List<Issuer> read(Path file) {
        byte[] content = FileErrors.explain("cannot read issuers file " + file, () -> TextFile.read(file, MAX_BYTES));
        String origin = "issuers file " + file + ": ";
        JsonNode sections;
        try {
            sections = new TomlMapper().readTree(content);
        } catch (JacksonException e) {
            throw OperatorException.usage(origin + "it is not valid TOML: " + Syntax.problem(e));
        }
        Problems problems = new Problems();
        if (sections.size() > MAX_ISSUERS) {
            problems.add(origin + "name " + MAX_ISSUERS + " issuers at most");
        }
        List<Issuer> issuers = new ArrayList<>();
        for (Map.Entry<String, JsonNode> section : sections.properties()) {
            try {
                Issuer issuer = issuer(section.getKey(), section.getValue(), file.toAbsolutePath());
                require(
                        issuers.stream().noneMatch(other -> other.url().equals(issuer.url())),
                        "another issuer has this url: keep only one of them");
                issuers.add(issuer);
            } catch (IllegalArgumentException e) {
                problems.add(origin + Nearest.shortened(section.getKey()) + ": " + e.getMessage());
            }
        }
        problems.requireNone();
        return List.copyOf(issuers);
    }

    private static Issuer issuer(String name, JsonNode section, Path file) {
        require(
                section.isObject() && NAME.matcher(name).matches(),
                "begin each issuer with a line [NAME], with up to 32 lower-case letters, digits and hyphens");
        for (String key : section.propertyNames()) {
            require(KEYS.contains(key), "unknown key \"" + Nearest.shortened(key) + "\"; " + Nearest.hint(key, KEYS));
            require(!section.path(key).stringValue("").isBlank(), "set " + key + " to one text in quotes");
        }
        require(section.has("url"), "set url to the claim iss of the issuer's JWTs");
        require(section.has("audience"), "set audience to a name that only your member uses, such as \"quorate:acme\"");
        String url = section.path("url").stringValue();
        Optional<URI> keys = text(section, "keys").map(place -> keys(place, file));
        require(
                keys.isPresent() || secure(url).isPresent(),
                "the keys can be discovered only from an https:// url, or an http:// one on loopback: correct url, or set keys");
        return new Issuer(
                name,
                url,
                section.path("audience").stringValue(),
                keys,
                text(section, "ca-file").map(file::resolveSibling),
                text(section, "token-file").map(file::resolveSibling));
    }

    private static URI keys(String place, Path file) {
        return place.contains("://")
                ? secure(place)
                        .orElseThrow(() -> new IllegalArgumentException(
                                "set keys to a file, an https:// URL, or an http:// one on loopback"))
                : file.resolveSibling(place).toUri();
    }

    private static Optional<String> text(JsonNode section, String key) {
        return section.path(key).stringValueOpt();
    }

    /** The URL, if nobody on the way could replace the keys that come from it. */
    static Optional<URI> secure(String text) {
        try {
            return Optional.of(new URI(text))
                    .filter(url -> text.matches("https?://.+") && url.getHost() != null)
                    .filter(url -> url.getRawUserInfo() == null && url.getPort() <= MAX_PORT)
                    .filter(url -> !TrustedNetwork.isNeededFor(url, Map.of()));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    private static void require(boolean condition, String remedy) {
        if (!condition) {
            throw new IllegalArgumentException(remedy);
        }
    }
}
