package io.quorate.network.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** rpc-access.md, TLS: plain HTTP at a port with TLS. */
class TlsDetectorTest {
    private static final String REQUEST = "POST / HTTP/1.1\r\nHost: localhost\r\n\r\n";

    @TempDir
    Path directory;

    private EmbeddedChannel afterAPlainRequest(boolean loopback) throws Exception {
        TlsPaths files = new TestAuthority(directory, "ca").issue("EC");
        ServerCertificate certificate =
                ServerCertificate.parse(Files.readString(files.certificate()), Files.readString(files.key()));
        EmbeddedChannel channel = new EmbeddedChannel(new TlsDetector(certificate.context(), loopback));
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

    @Test
    void theLoopbackIsServed() throws Exception {
        assertThat(afterAPlainRequest(true).<ByteBuf>readInbound().toString(US_ASCII))
                .isEqualTo(REQUEST);
    }
}
