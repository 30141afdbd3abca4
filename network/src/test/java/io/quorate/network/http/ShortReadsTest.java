package io.quorate.network.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpServerCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShortReadsTest {
    private static final String REQUEST = "GET %s HTTP/1.1\r\nHost: localhost\r\n\r\n";

    @Test
    void aPausedConnectionDecodesOneShortPartOfARecordAndLosesNoRequest() {
        List<String> sent =
                IntStream.range(100, 200).mapToObj(number -> "/" + number).toList();
        List<String> decoded = new ArrayList<>();
        EmbeddedChannel channel = new EmbeddedChannel();
        ShortReads.addTo(channel.pipeline());
        channel.pipeline().addLast(new HttpServerCodec(), new SimpleChannelInboundHandler<Object>() {
            @Override
            protected void channelRead0(ChannelHandlerContext context, Object message) {
                if (message instanceof HttpRequest request) {
                    decoded.add(request.uri());
                    if (decoded.size() == 1) {
                        context.channel().config().setAutoRead(false);
                    }
                }
            }
        });

        channel.writeInbound(
                Unpooled.copiedBuffer(sent.stream().map(REQUEST::formatted).collect(Collectors.joining()), US_ASCII));
        assertThat(decoded).hasSize(ShortReads.BYTES / REQUEST.formatted("/100").length());

        channel.config().setAutoRead(true);
        assertThat(decoded).isEqualTo(sent);
    }
}
