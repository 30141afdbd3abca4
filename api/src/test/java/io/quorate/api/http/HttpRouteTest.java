package io.quorate.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** rpc-access.md, Outgoing proxy. */
class HttpRouteTest {
    private static HttpRoute route(String url, Map<String, String> environment) {
        return new HttpRoute(URI.create(url), environment);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https | HTTPS_PROXY=http://a:1/ HTTP_PROXY=b:2 | the proxy a:1 (HTTPS_PROXY)
            http  | HTTPS_PROXY=a:1 HTTP_PROXY=b:2         | the proxy b:2 (HTTP_PROXY)
            http  | HTTPS_PROXY=a:1                        | none
            https | HTTPS_PROXY=a:1 https_proxy=my_proxy   | the proxy my_proxy:1080 (https_proxy)
            https | HTTPS_PROXY=a:1 https_proxy=           | the proxy a:1 (HTTPS_PROXY)
            https | HTTPS_PROXY=http://me:p@ss@[::1]:1     | the proxy [::1]:1 (HTTPS_PROXY)
            https | HTTPS_PROXY=a:1 NO_PROXY=* no_proxy=b  | the proxy a:1 (HTTPS_PROXY)
            https | HTTPS_PROXY=a:1 no_proxy=*             | none
            """)
    void theSchemeChoosesTheVariable(String scheme, String variables, String expected) {
        Map<String, String> environment = new HashMap<>();
        for (String each : variables.split(" ", -1)) {
            environment.put(each.split("=", 2)[0], each.split("=", 2)[1]);
        }

        assertThat(route(scheme + "://node.example.org", environment).proxy().orElse("none"))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            localhost             | ''                  | true
            127.8.9.10            | ''                  | true
            [::1]                 | ''                  | true
            0.0.0.0               | ''                  | true
            127.0.0.1.example.org | ''                  | false
            node.example.org      | 'a, EXAMPLE.org'    | true
            example.org.          | .example.org        | true
            node.example.org      | *.example.org       | true
            badexample.org        | example.org,,       | false
            10.1.2.3              | 10.1.2.3            | true
            10.1.2.3              | 2.3                 | false
            10.1.255.3            | 10.1.128.0/17       | true
            10.1.127.3            | 10.1.128.0/17       | false
            10.1.2.3              | 10.1.2.3/33,::/0,1/ | false
            [fd00::5]             | fd00::/8            | true
            [fe00::5]             | fd00::/8,host:80    | false
            """)
    void thisMachineAndTheHostsOfNoProxyAreReachedDirectly(String host, String list, boolean direct) {
        HttpRoute route = route("https://" + host + ":9944", Map.of("HTTPS_PROXY", "a:1", "NO_PROXY", list));

        assertThat(route.proxy().isEmpty()).isEqualTo(direct);
    }

    @ParameterizedTest
    @ValueSource(strings = {"socks5://me:secret@a:1", "https://a:1", "me:secret%@a:1", "a:70000", "me:secret"})
    void anUnusableValueIsAnErrorThatDoesNotRepeatIt(String value) throws IOException {
        HttpRoute route = route("https://node.example.org", Map.of("HTTPS_PROXY", value));

        try (Socket socket = new Socket()) {
            assertThatThrownBy(() -> route.connect(socket, 1))
                    .hasMessage("HTTPS_PROXY does not have the form http://[USER:PASSWORD@]HOST:PORT");
        }
        assertThat(route.proxy()).contains("the proxy (HTTPS_PROXY)");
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
