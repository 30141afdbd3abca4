package io.quorate.node.rpc.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.quorate.node.http.HttpHead;
import io.quorate.node.rpc.RpcConfig;
import io.quorate.node.transport.Origin;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** operations.md, HTTP: which callers may run unsafe methods. */
class AccessPolicyTest {
    private static final RpcConfig.Access DEVELOPMENT = RpcConfig.Access.LOCAL;
    private static final RpcConfig.Access REAL = DEVELOPMENT.withOperator("secret");

    private static boolean trusts(RpcConfig.Access access, String local, String... headers) {
        HttpHeaders all = new DefaultHttpHeaders().add("Host", "localhost:9944");
        for (int i = 0; i < headers.length; i += 2) {
            all.set(headers[i], headers[i + 1]);
        }
        try {
            HttpHead head = new HttpHead(HttpMethod.POST, "/", all, InetAddress.getByName(local), Origin.LOOPBACK);
            return new AccessPolicy(access).denialReason(head).isEmpty();
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(e);
        }
    }

    @Test
    void onADevelopmentChainCallersOnThisMachineAreTrusted() {
        assertThat(trusts(DEVELOPMENT, "127.0.0.1")).isTrue();
        assertThat(trusts(DEVELOPMENT, "::1", "Host", "[::1]:9944")).isTrue();
        assertThat(trusts(DEVELOPMENT, "::ffff:127.0.0.1")).isTrue();
    }

    @Test
    void remoteCallersAreTrustedOnlyIfConfigured() {
        assertThat(trusts(DEVELOPMENT, "192.0.2.1")).isFalse();
        assertThat(trusts(DEVELOPMENT.withUnsafe(true), "192.0.2.1")).isTrue();
    }

    /** With DNS rebinding, a web page calls over the loopback, and its origin matches the Host header. */
    @Test
    void aPageThatUsesDnsRebindingIsNeverTrusted() {
        RpcConfig.Access any =
                new RpcConfig.Access(Set.of("*"), Set.of("*"), DEVELOPMENT.token(), DEVELOPMENT.operator(), false);
        assertThat(trusts(any, "127.0.0.1")).isTrue();
        assertThat(trusts(any, "127.0.0.1", "Host", "evil.example")).isFalse();
        assertThat(trusts(any, "127.0.0.1", "Host", "evil.example", "Origin", "http://evil.example"))
                .isFalse();
    }

    @Test
    void onOtherChainsTheOperatorTokenIsRequired() {
        for (RpcConfig.Access access : List.of(REAL, REAL.withUnsafe(true))) {
            assertThat(trusts(access, "127.0.0.1")).isFalse();
            assertThat(trusts(access, "127.0.0.1", "Authorization", "Bearer wrong"))
                    .isFalse();
            assertThat(trusts(access, "127.0.0.1", "Authorization", "Bearer secret"))
                    .isTrue();
        }
        assertThat(trusts(REAL, "192.0.2.1", "Authorization", "Bearer secret")).isFalse();
        assertThat(trusts(REAL.withUnsafe(true), "192.0.2.1", "Authorization", "Bearer secret"))
                .isTrue();
    }

    /** A proxy on this machine connects over the loopback, even for remote callers. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Forwarded",
                "X-Forwarded-For",
                "x-forwarded-proto",
                "X-Forwarded-Host",
                "X-Real-IP",
                "X-REAL-IP",
                "Via"
            })
    void callsThroughAProxyAreNotTrusted(String header) {
        assertThat(trusts(DEVELOPMENT, "127.0.0.1", header, "198.51.100.7")).isFalse();
        assertThat(trusts(DEVELOPMENT.withUnsafe(true), "127.0.0.1", header, "198.51.100.7"))
                .isTrue();
    }

    @Test
    void aWrongTokenIsCalledWrong() {
        HttpHeaders headers = new DefaultHttpHeaders().add("Host", "localhost").add("Authorization", "Bearer old");
        HttpHead head = new HttpHead(HttpMethod.POST, "/", headers, InetAddress.getLoopbackAddress(), Origin.LOOPBACK);

        assertThat(new AccessPolicy(REAL).denialReason(head).orElseThrow())
                .contains("invalid token", "--rpc-token-file");
    }
}
