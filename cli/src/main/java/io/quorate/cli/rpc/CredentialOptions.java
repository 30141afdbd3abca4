package io.quorate.cli.rpc;

import io.quorate.api.http.TrustedNetwork;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options for the token and the certificate authority. */
public final class CredentialOptions {
    /** The help of {@code --rpc-ca-file}. */
    public static final String CA_FILE =
            "PEM file of the certificate authorities to trust for https URLs. Default: Java's.";

    @Option(
            names = "--rpc-token-file",
            paramLabel = "FILE",
            description = "File with the bearer token on its first line; sent to every URL. Default: the variable"
                    + " QUORATE_RPC_TOKEN, or else the operator token of your local node.")
    private Optional<Path> tokenFile = Optional.empty();

    @Option(names = "--rpc-ca-file", paramLabel = "FILE", description = CA_FILE)
    private Optional<Path> caFile = Optional.empty();

    @Option(
            names = "--" + TrustedNetwork.SETTING,
            description = "Send the token even to http:// URLs outside loopback, unencrypted. The variable "
                    + TrustedNetwork.VARIABLE + "=true does the same.")
    private boolean trustedNetwork;

    public Credentials credentials() {
        return Credentials.of(tokenFile, caFile, System.getenv()).withOption(trustedNetwork);
    }
}
