package io.quorate.apps.abci.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.apps.abci.proto.AbciProto.AbciRequest;
import io.quorate.apps.abci.proto.AbciProto.AbciResponse;
import io.quorate.apps.abci.proto.AbciProto.CheckTxRequest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The socket protocol of ABCI, in the bytes that CometBFT uses. */
class AbciChannelTest {
    private final List<String> losses = new ArrayList<>();
    private final List<AbciResponse> responses = new ArrayList<>();
    private final EmbeddedChannel socket = new EmbeddedChannel();

    @BeforeEach
    void checkATransaction() {
        AbciChannel channel = new AbciChannel(socket, losses::add);
        socket.pipeline().addLast(channel);
        channel.call(
                AbciRequest.newBuilder()
                        .setCheckTx(CheckTxRequest.newBuilder()
                                .setTx(ByteString.fromHex("61"))
                                .setRecheck(true))
                        .build(),
                responses::add);
        socket.runPendingTasks();
    }

    @Test
    void aRequestIsFollowedByAFlush() {
        assertThat(socket.outboundMessages())
                .map(frame -> ByteBufUtil.hexDump((ByteBuf) frame))
                .containsExactly("0742050a01611001", "021200");
    }

    @Test
    void aResponseMayArriveInAnyPiecesAndItsTextsNeedNotBeUtf8() {
        for (byte each : HexFormat.of().parseHex("86014a83011a8001" + "ff".repeat(128) + "021a00")) {
            socket.writeInbound(Unpooled.wrappedBuffer(new byte[] {each}));
        }
        assertThat(responses)
                .map(response -> response.getCheckTx().getLog())
                .containsExactly(ByteString.fromHex("ff".repeat(128)));
        assertThat(losses).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "060a040a026e6f, failed with \"no\"",
        "026200, does not match",
        "00, does not match",
        "01ff, not one of ABCI",
        "81808020, more than 64 MiB",
        "80808080, more than 64 MiB"
    })
    void anythingElseEndsTheConnectionAndIsNoAnswer(String frame, String reason) {
        socket.writeInbound(Unpooled.wrappedBuffer(HexFormat.of().parseHex(frame + "024a00")));
        assertThat(losses).singleElement().asString().contains(reason);
        assertThat(responses).isEmpty();
        assertThat(socket.isOpen()).isFalse();
    }
}
