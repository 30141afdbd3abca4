package io.quorate.network.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** rpc-access.md, TLS: plain HTTP at a port with TLS, and the end of TLS. */
class TlsDetectorTest {
    private static final String REQUEST = "POST / HTTP/1.1\r\nHost: localhost\r\n\r\n";

    @TempDir
    Path directory;

    private EmbeddedChannel server(boolean loopback) throws Exception {
        TlsPaths files = new TestAuthority(directory, "ca").issue("EC");
        ServerCertificate certificate =
                ServerCertificate.parse(Files.readString(files.certificate()), Files.readString(files.key()));
        return new EmbeddedChannel(new TlsDetector(certificate.context(), loopback));
    }

    private EmbeddedChannel afterAPlainRequest(boolean loopback) throws Exception {
        EmbeddedChannel channel = server(loopback);
        channel.writeInbound(Unpooled.copiedBuffer(REQUEST, US_ASCII));
        return channel;
    }

    @Test
    void anotherMachineIsToldToUseTlsAndItsRequestIsNotServed() throws Exception {
        EmbeddedChannel channel = afterAPlainRequest(false);

        assertThat(channel.inboundMessages()).isEmpty();
        assertThat(channel.<ByteBuf>readOutbound().toString(US_ASCII))
                .startsWith("HTTP/1.1 400")
                .contains("use https://");
        assertThat(channel.isOpen()).isFalse();
    }

    /** TLS takes no bytes after that, so all that the caller sends from then on would pile up in front of it. */
    @Test
    void aCallerThatEndsTlsButNotTcpIsDisconnectedAtOnce() throws Exception {
        EmbeddedChannel server = server(false);
        SslHandler tls = SslContextBuilder.forClient()
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .endpointIdentificationAlgorithm(null)
                .build()
                .newHandler(server.alloc());
        EmbeddedChannel client = new EmbeddedChannel(tls);
        while (!client.outboundMessages().isEmpty()) {
            deliver(client, server);
            deliver(server, client);
        }
        assertThat(tls.handshakeFuture().isSuccess()).isTrue();
        assertThat(server.isOpen()).isTrue();

        var _ = tls.closeOutbound();
        deliver(client, server);

        assertThat(server.isOpen()).isFalse();
    }

    private static void deliver(EmbeddedChannel from, EmbeddedChannel to) {
        for (ByteBuf bytes = from.readOutbound(); bytes != null && to.isOpen(); bytes = from.readOutbound()) {
            to.writeInbound(bytes);
        }
    }

    @Test
    void theLoopbackIsServed() throws Exception {
        assertThat(afterAPlainRequest(true).<ByteBuf>readInbound().toString(US_ASCII))
                .isEqualTo(REQUEST);
    }
}
