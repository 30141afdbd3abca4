package io.quorate.apps.abci.runtime;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.quorate.api.text.Quoted;
import io.quorate.apps.abci.proto.AbciProto.AbciRequest;
import io.quorate.apps.abci.proto.AbciProto.AbciResponse;
import io.quorate.apps.abci.proto.AbciProto.NoFields;
import io.quorate.network.transport.Transport;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * One connection to the application. Each message is preceded by its length as an unsigned varint, and responses come
 * in the order of the requests. All methods run on the channel's event loop.
 */
final class AbciChannel extends ByteToMessageDecoder {
    /** The limit of CometBFT's client is 2 GiB, which no heap of an adapter holds. */
    static final int MAX_RESPONSE_BYTES = 64 << 20;

    private static final int MAX_LENGTH_BYTES = 4;
    private static final AbciRequest FLUSH =
            AbciRequest.newBuilder().setFlush(NoFields.getDefaultInstance()).build();

    private record Pending(AbciRequest.KindCase kind, Consumer<AbciResponse> then) {}

    private final Channel channel;
    private final Consumer<String> lost;
    private final Deque<Pending> pending = new ArrayDeque<>();
    private boolean flushScheduled;
    private boolean failed;

    /** @param lost is told once why the connection has ended. No response follows that */
    AbciChannel(Channel channel, Consumer<String> lost) {
        this.channel = channel;
        this.lost = lost;
    }

    /** A server buffers its responses until it is asked to flush. Calls that come together share that request. */
    void call(AbciRequest request, Consumer<AbciResponse> then) {
        write(request, then);
        if (!flushScheduled) {
            flushScheduled = true;
            channel.eventLoop().execute(() -> {
                flushScheduled = false;
                write(FLUSH, response -> {});
                channel.flush();
            });
        }
    }

    private void write(AbciRequest request, Consumer<AbciResponse> then) {
        pending.add(new Pending(request.getKindCase(), then));
        byte[] frame = new byte[CodedOutputStream.computeMessageSizeNoTag(request)];
        try {
            CodedOutputStream.newInstance(frame).writeMessageNoTag(request);
        } catch (IOException e) {
            throw new IllegalStateException("a message is longer than its size", e);
        }
        var _ = channel.write(Unpooled.wrappedBuffer(frame), channel.voidPromise());
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (failed) {
            in.skipBytes(in.readableBytes());
            return;
        }
        int length = 0;
        int prefix = 0;
        for (boolean more = true; more; prefix++) {
            if (prefix == in.readableBytes()) {
                return;
            }
            byte next = in.getByte(in.readerIndex() + prefix);
            length |= (next & 0x7f) << (7 * prefix);
            more = next < 0;
            if (length > MAX_RESPONSE_BYTES || (more && prefix + 1 == MAX_LENGTH_BYTES)) {
                fail("it has sent a response of more than " + (MAX_RESPONSE_BYTES >> 20) + " MiB");
                return;
            }
        }
        if (in.readableBytes() >= prefix + length) {
            try {
                receive(AbciResponse.parseFrom(
                        in.skipBytes(prefix).readSlice(length).nioBuffer()));
            } catch (InvalidProtocolBufferException e) {
                fail("its response is not one of ABCI 2.0 over a socket");
            }
        }
    }

    private void receive(AbciResponse response) {
        Pending asked = pending.poll();
        if (response.hasException()) {
            fail("it has failed with "
                    + Quoted.of(response.getException().getError().toStringUtf8()));
        } else if (asked == null
                || !asked.kind().name().equals(response.getKindCase().name())) {
            fail("its response does not match a request of ABCI 2.0 over a socket");
        } else {
            asked.then().accept(response);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) throws Exception {
        super.channelInactive(context);
        fail("it has closed the connection");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        fail(Transport.reason(cause));
    }

    void fail(String reason) {
        if (!failed) {
            failed = true;
            lost.accept(reason);
            var _ = channel.close();
        }
    }
}
