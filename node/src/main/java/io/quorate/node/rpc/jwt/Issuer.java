package io.quorate.node.rpc.jwt;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * An identity provider that the operator trusts.
 *
 * @param name by which tokens name it
 * @param url the exact claim {@code iss} of its JWTs
 * @param audience what their claim {@code aud} must contain
 * @param keys the URL or file of its key set; empty for OpenID discovery
 * @param caFile the authorities to trust in place of Java's
 * @param tokenFile has the bearer token that it demands for its keys
 */
public record Issuer(
        String name,
        String url,
        String audience,
        Optional<URI> keys,
        Optional<Path> caFile,
        Optional<Path> tokenFile) {}
