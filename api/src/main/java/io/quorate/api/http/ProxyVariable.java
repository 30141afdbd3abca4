package io.quorate.api.http;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An environment variable that names a proxy. Its value may contain a password, so no text repeats it. */
final class ProxyVariable {
    /** Unlike {@link URI}, this accepts an underscore in the host and any character in the password. */
    private static final Pattern VALUE = Pattern.compile(
            "(?i)(?:http://|(?!\\w+://))(?:(?<user>.*)@)?(?<host>[\\w.-]+|\\[[0-9a-f:.]+])(?::(?<port>\\d{1,5}))?/?");

    /** The same as curl's. */
    private static final int DEFAULT_PORT = 1080;

    private final String name;
    private final Optional<Address> address;

    /** Where the proxy listens, and the value of the header {@code Proxy-Authorization}. */
    record Address(String host, int port, Optional<String> authorization) {
        @Override
        public String toString() {
            return host + ":" + port;
        }
    }

    private ProxyVariable(String name, String value) {
        this.name = name;
        this.address = parse(value);
    }

    /** The variable that applies to a URL; empty if the connection is direct. */
    static Optional<ProxyVariable> of(URI url, Map<String, String> environment) {
        Optional<String> name = nameOf(url.getScheme() + "_proxy", environment);
        if (name.isEmpty()) {
            return Optional.empty();
        }
        String exceptions =
                environment.getOrDefault(nameOf("no_proxy", environment).orElse("no_proxy"), "");
        return NoProxy.covers(exceptions, url.getHost())
                ? Optional.empty()
                : Optional.of(new ProxyVariable(name.get(), environment.getOrDefault(name.get(), "")));
    }

    /** The lower-case form takes precedence, and an empty variable counts as unset. */
    private static Optional<String> nameOf(String variable, Map<String, String> environment) {
        for (String name : new String[] {variable.toLowerCase(Locale.ROOT), variable.toUpperCase(Locale.ROOT)}) {
            if (!environment.getOrDefault(name, "").isBlank()) {
                return Optional.of(name);
            }
        }
        return Optional.empty();
    }

    private static Optional<Address> parse(String value) {
        Matcher parts = VALUE.matcher(value.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        int port = parts.group("port") == null ? DEFAULT_PORT : Integer.parseInt(parts.group("port"));
        try {
            Optional<String> authorization =
                    Optional.ofNullable(parts.group("user")).map(ProxyVariable::basic);
            return port > 65_535
                    ? Optional.empty()
                    : Optional.of(new Address(parts.group("host"), port, authorization));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // a percent sign that begins no escape
        }
    }

    private static String basic(String user) {
        // The decoder is made for forms, in which a plus sign stands for a space.
        String text = URLDecoder.decode(user.replace("+", "%2B"), StandardCharsets.UTF_8);
        String pair = user.contains(":") ? text : text + ":";
        return "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
    }

    /** A value that cannot be used is an error, because a direct connection might break the site's rules. */
    Address address() throws ProxyException {
        if (address.isEmpty()) {
            throw new ProxyException(name + " does not have the form http://[USER:PASSWORD@]HOST:PORT", true);
        }
        return address.get();
    }

    @Override
    public String toString() {
        return "the proxy " + address.map(known -> known + " ").orElse("") + "(" + name + ")";
    }
}
