package io.quorate.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** rpc-access.md, Outgoing proxy. The choice of the route is tested with the cases of all clients, in sdk/java. */
class HttpRouteTest {
    private static HttpRoute route(String url, Map<String, String> environment) {
        return new HttpRoute(URI.create(url), environment);
    }

    /** The URL of a webhook may have such a host, although that of a node may not. */
    @ParameterizedTest
    @CsvSource({"010.1.2.3, 10.0.0.0/8", "[fe80::5%25lan7], fe80::/10"})
    void anUnusualAddressInARangeOfNoProxyIsReachedDirectly(String host, String list) {
        HttpRoute route = route("https://" + host + ":9944", Map.of("HTTPS_PROXY", "a:1", "NO_PROXY", list));

        assertThat(route.proxy()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"https://a:1", "me:secret%@a:1", "a:70000", "a:0", "me:secret", "::1:3128", "[:::]:1", "[1.2]"})
    void anUnusableValueIsAnErrorThatDoesNotRepeatIt(String value) throws IOException {
        HttpRoute route = route("https://node.example.org", Map.of("HTTPS_PROXY", value));

        assertThatThrownBy(route::firstHop)
                .hasMessage("HTTPS_PROXY does not have the form http://[USER:PASSWORD@]HOST:PORT");
        assertThat(route.proxy()).contains("the proxy (HTTPS_PROXY)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"socks5://me:secret@a:1", "SOCKS5H://[::1]:1", "socks://a"})
    void aSocksProxyIsNamedAsUnsupportedUnlessItIsBypassed(String value) {
        Map<String, String> environment = Map.of("HTTP_PROXY", value, "NO_PROXY", "10.0.0.0/8");

        assertThatThrownBy(route("http://node.example.org", environment)::firstHop)
                .isInstanceOfSatisfying(
                        ProxyException.class, e -> assertThat(e.isPermanent()).isTrue())
                .hasMessage("HTTP_PROXY names a SOCKS proxy, which is not supported: name an HTTP proxy, or add the"
                        + " server to NO_PROXY");
        assertThat(route("http://10.1.2.3", environment).proxy()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.1.2.3/33",
                "10.0.0.0/255.0.0.0",
                "10.1/16",
                "10.1.",
                "10.*",
                "fd00::/129",
                "fd00:::1",
                "ftp://10.1.2.3",
                "a;10.1.2.3",
                "10.1.2.3:"
            })
    void nothingGoesToTheProxyIfAnEntryOfNoProxyCannotBeUnderstood(String entry) {
        HttpRoute route = route("http://10.1.2.3", Map.of("HTTP_PROXY", "a:1", "no_proxy", "example.org," + entry));

        assertThatThrownBy(route::firstHop)
                .isInstanceOfSatisfying(
                        ProxyException.class, e -> assertThat(e.isPermanent()).isTrue())
                .hasMessageStartingWith("no_proxy has the entry \"" + entry + "\", which is not a name");
        assertThatThrownBy(() -> route.post(new byte[0])).isInstanceOf(ProxyException.class);
    }

    @Test
    void aProxyAtAnIpv6AddressIsAskedForAnIpv6Server() throws Exception {
        Map<String, String> environment = Map.of("HTTPS_PROXY", "http://[::1]:3128", "HTTP_PROXY", "http://[::1]:3128");
        HttpRoute route = route("https://[2001:db8::5]:9944", environment);

        assertThat(InetAddress.getByName(route.firstHop().getHostString())).isEqualTo(InetAddress.getByName("::1"));
        assertThat(route.tunnelRequest().getRequestUri()).isEqualTo("[2001:db8::5]:9944");
        assertThat(route("http://[2001:db8::5]:9944", environment)
                        .post(new byte[0])
                        .getRequestUri())
                .isEqualTo("http://[2001:db8::5]:9944/");
    }

    @Test
    void thePasswordGoesToTheProxyAndNeverThroughATunnel() throws IOException {
        Map<String, String> environment = Map.of("HTTP_PROXY", "me:a+b%2F@a:1", "HTTPS_PROXY", "me:secret@a:1");

        assertThat(route("http://node", environment)
                        .post(new byte[0])
                        .getFirstHeader("Proxy-Authorization")
                        .getValue())
                .isEqualTo("Basic " + Base64.getEncoder().encodeToString("me:a+b/".getBytes(StandardCharsets.UTF_8)));
        assertThat(route("https://node", environment).post(new byte[0]).containsHeader("Proxy-Authorization"))
                .isFalse();
    }
}
