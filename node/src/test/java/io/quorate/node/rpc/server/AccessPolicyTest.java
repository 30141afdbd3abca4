package io.quorate.node.rpc.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.quorate.network.http.HttpHead;
import io.quorate.network.transport.Origin;
import io.quorate.node.metrics.RpcMetrics;
import io.quorate.node.rpc.RpcConfig;
import io.quorate.node.rpc.RpcHarness;
import io.quorate.node.rpc.access.Rights;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.access.Tokens;
import io.quorate.protocol.limits.ResourceScope;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** rpc-access.md, Who may call. */
class AccessPolicyTest {
    private static final RpcConfig.Access DEVELOPMENT = RpcConfig.Access.development();
    private static final RpcConfig.Access REAL =
            RpcHarness.requiring(Tokens.inMemory().withOperator("secret"));

    private static boolean trusts(RpcConfig.Access access, String local, String... headers) {
        return rights(access, local, headers)
                .filter(rights -> rights.has(Scope.ADMIN))
                .isPresent();
    }

    private static Optional<Rights> rights(RpcConfig.Access access, String local, String... headers) {
        HttpHeaders all = new DefaultHttpHeaders().add("Host", "localhost:9944");
        for (int i = 0; i < headers.length; i += 2) {
            all.set(headers[i], headers[i + 1]);
        }
        try {
            HttpHead head = new HttpHead(HttpMethod.POST, "/", "", all, InetAddress.getByName(local), Origin.LOOPBACK);
            return new AccessPolicy(access, InstantSource.system(), RpcMetrics.NONE)
                    .identify(head)
                    .map(AccessPolicy.Identity::rights);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private static ResourceScope scope(RpcConfig.Access access, Origin from, String header, String value) {
        HttpHeaders headers =
                new DefaultHttpHeaders().add("Host", "localhost:9944").add(header, value);
        return new AccessPolicy(access, InstantSource.system(), RpcMetrics.NONE)
                .scope(new HttpHead(HttpMethod.POST, "/", "", headers, InetAddress.getLoopbackAddress(), from));
    }

    /** A proxy on this machine that adds no header must not hand the operator's share to everybody. */
    @Test
    void tokenHasTheSameResourceScopeFromEveryAddressAndNoAddressGetsTheOperatorScope() {
        RpcConfig.Access open = REAL.asPublic();

        assertThat(scope(open, Origin.named("far"), "Authorization", "Bearer secret"))
                .isEqualTo(scope(open, Origin.LOOPBACK, "Authorization", "Bearer secret"))
                .matches(ResourceScope::isReserved);
        assertThat(scope(open, Origin.LOOPBACK, "Accept", "text/plain")).isEqualTo(Origin.LOOPBACK.publicScope());
        assertThat(scope(DEVELOPMENT, Origin.LOOPBACK, "Accept", "text/plain")).isEqualTo(ResourceScope.LOCAL);
    }

    @Test
    void onADevelopmentChainCallersOnThisMachineAreTrusted() {
        assertThat(trusts(DEVELOPMENT, "127.0.0.1")).isTrue();
        assertThat(trusts(DEVELOPMENT, "::1", "Host", "[::1]:9944")).isTrue();
        assertThat(trusts(DEVELOPMENT, "::ffff:127.0.0.1")).isTrue();
    }

    @Test
    void remoteCallersAreNotTrusted() {
        assertThat(trusts(DEVELOPMENT, "192.0.2.1")).isFalse();
    }

    /** With DNS rebinding, a web page calls over the loopback, and its origin matches the Host header. */
    @Test
    void aPageThatUsesDnsRebindingIsNeverTrusted() {
        RpcConfig.Access any = DEVELOPMENT.allowing(Set.of("*"), Set.of("*"));
        assertThat(trusts(any, "127.0.0.1")).isTrue();
        assertThat(trusts(any, "127.0.0.1", "Host", "evil.example")).isFalse();
        assertThat(trusts(any, "127.0.0.1", "Host", "evil.example", "Origin", "http://evil.example"))
                .isFalse();
    }

    @Test
    void onOtherChainsOnlyATokenGivesARightWhereverItComesFrom() {
        for (String address : List.of("127.0.0.1", "::1", "192.0.2.1")) {
            assertThat(rights(REAL, address)).isEmpty();
            assertThat(rights(REAL, address, "X-Forwarded-For", "127.0.0.1")).isEmpty();
            assertThat(rights(REAL, address, "Authorization", "Bearer wrong")).isEmpty();
            assertThat(rights(REAL, address, "Authorization", "Basic secret")).isEmpty();
            assertThat(trusts(REAL, address, "Authorization", "Bearer secret")).isTrue();
            assertThat(trusts(REAL, address, "Authorization", "bearer secret", "Via", "proxy"))
                    .isTrue();
        }
    }

    @Test
    void aPublicNodeLetsCallersWithoutATokenReadAndSubmitAndRefusesAWrongToken() {
        assertThat(rights(REAL.asPublic(), "127.0.0.1")).contains(Rights.PUBLIC);
        assertThat(rights(REAL.asPublic(), "192.0.2.1")).contains(Rights.PUBLIC);
        assertThat(rights(REAL.asPublic(), "127.0.0.1", "Authorization", "Bearer wrong"))
                .isEmpty();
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
    }
}
