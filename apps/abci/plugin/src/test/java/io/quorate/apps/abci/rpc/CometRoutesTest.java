package io.quorate.apps.abci.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.util.NetUtil;
import io.quorate.network.http.HttpHead;
import io.quorate.network.transport.Origin;
import io.quorate.protocol.limits.ResourceScope;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;

/** What an adapter that listens on all addresses decides by a request's head alone. */
class CometRoutesTest {
    private static final Origin USER = Origin.of(NetUtil.createInetAddressFromIpAddressString("203.0.113.7"));

    private final CometRoutes routes = new CometRoutes(false, null, null, null, null);

    @Test
    void eachUserBehindALocalProxyHasTheLimitsOfItsOwnAddress() {
        assertThat(routes.scope(head(Origin.LOOPBACK, "X-Forwarded-For", "127.0.0.1, 203.0.113.7")))
                .isEqualTo(USER.publicScope());
        assertThat(routes.scope(head(USER, "X-Forwarded-For", "127.0.0.1"))).isEqualTo(USER.publicScope());
        assertThat(routes.scope(head(Origin.LOOPBACK, "Host", "localhost"))).isEqualTo(ResourceScope.LOCAL);
    }

    @Test
    void anyHostNameIsServedButNoForeignPage() {
        assertThat(routes.refuse(head(USER, "Host", "shop.example"))).isEmpty();
        assertThat(routes.refuse(head(USER, "Origin", "https://evil.example"))).isPresent();
    }

    private static HttpHead head(Origin from, String header, String value) {
        return new HttpHead(
                HttpMethod.GET,
                "/status",
                "",
                new DefaultHttpHeaders().add(header, value),
                InetAddress.getLoopbackAddress(),
                from);
    }
}
