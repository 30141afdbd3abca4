package io.quorate.network.p2p.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.quorate.network.p2p.TestPeer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** network.md, Transport: the length of a TLS handshake, and the end of TLS. */
@Tag("full")
class HandshakeLimitTest {
    private static final String PROVIDERS = "io.quorate.network.p2p.identity.TlsTest#providers";
    private static final String TOO_LONG = "the handshake is longer than 4096 bytes";
    private static final NodeCertificate HONEST = NodeCertificate.of(TestPeer.key(1));
    private static final NodeCertificate LONG = NodeCertificate.of(NodeCertificate.newPair(), incompressible());

    private static byte[] incompressible() {
        byte[] bytes = new byte[HandshakeLimit.MAX_BYTES];
        new Random(1).nextBytes(bytes);
        return bytes;
    }

    /** One end of a connection. */
    private static final class End extends SimpleChannelInboundHandler<ByteBuf> {
        final EmbeddedChannel channel = new EmbeddedChannel();
        final List<String> errors = new ArrayList<>();
        int received;

        End(SslContext side) {
            Tls.addTo(channel.pipeline(), side);
            channel.pipeline().addLast(this);
        }

        /** Delivers all that the other end has written in one read, and tells whether there was anything. */
        boolean readFrom(End other) {
            ByteBuf all = Unpooled.buffer();
            for (ByteBuf part = other.channel.readOutbound(); part != null; part = other.channel.readOutbound()) {
                all.writeBytes(part);
                part.release();
            }
            boolean any = all.isReadable() && channel.isOpen();
            if (any) {
                channel.writeInbound(all);
            }
            return any;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
            received += bytes.readableBytes();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            errors.add(cause.getMessage());
        }
    }

    private static void exchange(End client, End server) {
        boolean moved = true;
        while (moved) {
            moved = server.readFrom(client);
            moved |= client.readFrom(server);
        }
    }

    @ParameterizedTest
    @MethodSource(PROVIDERS)
    void dataThatArrivesWithTheEndOfTheHandshakeDoesNotCount(SslProvider clientBy, SslProvider serverBy) {
        End client = new End(Tls.of(HONEST, clientBy).client());
        End server = new End(Tls.of(HONEST, serverBy).server());
        for (End end : List.of(client, server)) {
            var _ = end.channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[100_000]));
        }

        exchange(client, server);

        assertThat(List.of(client, server)).allSatisfy(end -> {
            assertThat(end.errors).isEmpty();
            assertThat(end.received).isEqualTo(100_000);
        });
    }

    @ParameterizedTest
    @MethodSource(PROVIDERS)
    void aConnectionHasThePeerProtocolOnlyIfBothEndsOfferIt(SslProvider clientBy, SslProvider serverBy) {
        for (int offers = 0; offers < 4; offers++) {
            End client =
                    new End(((offers & 1) == 0 ? Tls.of(HONEST, clientBy) : Tls.forPeers(HONEST, clientBy)).client());
            End server =
                    new End(((offers & 2) == 0 ? Tls.of(HONEST, serverBy) : Tls.forPeers(HONEST, serverBy)).server());
            var _ = client.channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[1]));

            exchange(client, server);

            assertThat(server.received).isOne();
            assertThat(Tls.hasPeerProtocol(client.channel.pipeline())).isEqualTo(offers == 3);
            assertThat(Tls.hasPeerProtocol(server.channel.pipeline())).isEqualTo(offers == 3);
        }
    }

    /** TLS takes no bytes after that, so all that the other end sends from then on would pile up in front of it. */
    @ParameterizedTest
    @MethodSource(PROVIDERS)
    void aConnectionIsClosedWhenTheOtherEndEndsTls(SslProvider clientBy, SslProvider serverBy) {
        End client = new End(Tls.of(HONEST, clientBy).client());
        End server = new End(Tls.of(HONEST, serverBy).server());
        exchange(client, server);

        var _ = client.channel.pipeline().get(SslHandler.class).closeOutbound();
        server.readFrom(client);

        assertThat(server.channel.isOpen()).isFalse();
    }

    @Test
    void aCompressedCertificateIsLimitedByItsFullLength() {
        assumeTrue(Tls.provider() == SslProvider.OPENSSL, "only BoringSSL compresses certificates");
        NodeCertificate zeros = NodeCertificate.of(NodeCertificate.newPair(), new byte[20_000]);
        End client = new End(Tls.of(HONEST).client());

        exchange(client, new End(Tls.of(zeros).server()));

        assertThat(client.errors).singleElement().asString().contains("UNCOMPRESSED_CERT_TOO_LARGE");
    }

    /** Had TLS parsed the certificate, the error would be that of the trust manager. */
    @ParameterizedTest
    @MethodSource(PROVIDERS)
    void aLongCertificateOfAClientIsRefusedUnread(SslProvider clientBy, SslProvider serverBy) {
        End server = new End(Tls.of(HONEST, serverBy).server());

        exchange(new End(Tls.of(LONG, clientBy).client()), server);

        assertThat(server.errors).containsExactly(TOO_LONG);
        assertThat(server.channel.isOpen()).isFalse();
    }

    @ParameterizedTest
    @MethodSource(PROVIDERS)
    void aLongCertificateOfAServerIsRefusedUnread(SslProvider clientBy, SslProvider serverBy) {
        End client = new End(Tls.of(HONEST, clientBy).client());

        exchange(client, new End(Tls.of(LONG, serverBy).server()));

        assertThat(client.errors).containsExactly(TOO_LONG);
        assertThat(client.channel.isOpen()).isFalse();
    }
}
