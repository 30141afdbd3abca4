package io.quorate.network.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.MessageToMessageDecoder;
import io.netty.handler.flow.FlowControlHandler;
import java.util.List;

/**
 * Keeps reads short behind TLS, which passes on a whole record of up to 16 KiB however little was read last. The rest of a record
 * waits undecoded while the connection is paused.
 */
final class ShortReads extends MessageToMessageDecoder<ByteBuf> {
    /**
     * A connection can pause only between two reads. All requests or messages of one read are decoded, and may then
     * take thirty times their length. So reads are short.
     */
    static final int BYTES = 2_048;

    private ShortReads() {}

    static void addTo(ChannelPipeline pipeline) {
        pipeline.addLast(new ShortReads(), new FlowControlHandler());
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf record, List<Object> out) {
        while (record.isReadable()) {
            out.add(record.readRetainedSlice(Math.min(BYTES, record.readableBytes())));
        }
    }
}
