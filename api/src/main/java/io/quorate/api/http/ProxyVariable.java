package io.quorate.api.http;

import io.quorate.api.text.QuotedName;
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

    /** What to say if there is no address. */
    private final String problem;

    /** Where the proxy listens, and the value of the header {@code Proxy-Authorization}. */
    record Address(String host, int port, Optional<String> authorization) {
        @Override
        public String toString() {
            return host + ":" + port;
        }
    }

    private ProxyVariable(String name, Optional<Address> address, String problem) {
        this.name = name;
        this.address = address;
        this.problem = problem;
    }

    /** The variable that applies to a URL; empty if the connection is direct. */
    static Optional<ProxyVariable> of(URI url, int port, Map<String, String> environment) {
        Optional<String> name = nameOf(url.getScheme() + "_proxy", environment);
        if (name.isEmpty()) {
            return Optional.empty();
        }
        String listName = nameOf("no_proxy", environment).orElse("no_proxy");
        NoProxy exceptions = new NoProxy(environment.getOrDefault(listName, ""));
        if (exceptions.covers(url.getHost(), port)) {
            return Optional.empty();
        }
        if (name.get().equals("HTTP_PROXY")
                && !environment.getOrDefault("REQUEST_METHOD", "").isEmpty()) {
            return Optional.of(new ProxyVariable(
                    name.get(), Optional.empty(), "a request can set HTTP_PROXY in a CGI program, so use http_proxy"));
        }
        // Such an entry may be meant for this server, whose token the proxy must then not see.
        return Optional.of(exceptions
                .unusableEntry()
                .map(entry -> new ProxyVariable(
                        name.get(),
                        Optional.empty(),
                        listName + " has the entry \"" + QuotedName.shown(entry)
                                + "\", which is not a name, an IP address or a range such as 10.0.0.0/8: correct or"
                                + " remove it"))
                .orElseGet(() -> withValue(
                        name.get(), environment.getOrDefault(name.get(), "").strip())));
    }

    private static ProxyVariable withValue(String name, String value) {
        String problem = value.matches("(?is)socks\\w*://.*")
                ? " names a SOCKS proxy, which is not supported: name an HTTP proxy, or add the server to NO_PROXY"
                : " does not have the form http://[USER:PASSWORD@]HOST:PORT";
        return new ProxyVariable(name, parse(value), name + problem);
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
        Matcher parts = VALUE.matcher(value);
        if (!parts.matches() || isMalformedIpv6(parts.group("host"))) {
            return Optional.empty();
        }
        int port = parts.group("port") == null ? DEFAULT_PORT : Integer.parseInt(parts.group("port"));
        try {
            Optional<String> authorization =
                    Optional.ofNullable(parts.group("user")).map(ProxyVariable::basic);
            return port < 1 || port > 65_535
                    ? Optional.empty()
                    : Optional.of(new Address(parts.group("host"), port, authorization));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // a percent sign that begins no escape
        }
    }

    private static boolean isMalformedIpv6(String host) {
        return host.startsWith("[")
                && (!host.contains(":") || HostText.address(host).isEmpty());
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
            throw new ProxyException(problem, true);
        }
        return address.get();
    }

    @Override
    public String toString() {
        return "the proxy " + address.map(known -> known + " ").orElse("") + "(" + name + ")";
    }
}
