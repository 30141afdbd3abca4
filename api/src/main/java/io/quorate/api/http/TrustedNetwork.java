package io.quorate.api.http;

import java.net.URI;
import java.util.Map;

/** The user's word that a token may travel unencrypted (rpc-access.md, Commands and clients). */
public final class TrustedNetwork {
    /** The name of the option, and its key in a profile. */
    public static final String SETTING = "trusted-network";

    /** The environment variable, which the commands and the clients of all languages read. */
    public static final String VARIABLE = "QUORATE_CLIENT_TRUSTED_NETWORK";

    private TrustedNetwork() {}

    /** Whether the variable is {@code true}. */
    public static boolean isDeclared(Map<String, String> environment) {
        return Boolean.parseBoolean(environment.getOrDefault(VARIABLE, "").strip());
    }

    /** Whether a token for this URL would leave the machine unencrypted, and the variable does not allow that. */
    public static boolean isNeededFor(URI url, Map<String, String> environment) {
        return !url.getScheme().equalsIgnoreCase("https")
                && !HostText.isLoopback(url.getHost())
                && !isDeclared(environment);
    }

    /**
     * The message for such a URL.
     *
     * @param remedy how to declare the network trusted, up to the name of the variable
     */
    public static String refusal(URI url, String remedy) {
        return "refusing to send a token unencrypted to http://" + url.getRawAuthority()
                + ": use https://, or, if you trust the network, " + remedy + " " + VARIABLE + "=true";
    }
}
