package io.quorate.apps.abci.runtime;

import static io.quorate.system.fuzz.Oracles.require;

import com.google.protobuf.TextFormat;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.apps.abci.proto.AbciProto.AbciRequest;
import io.quorate.apps.abci.proto.AbciProto.AbciResponse;
import io.quorate.apps.abci.proto.AbciProto.BlockRequest;
import io.quorate.apps.abci.proto.AbciProto.CheckTxRequest;
import io.quorate.apps.abci.proto.AbciProto.QueryRequest;
import io.quorate.system.fuzz.FuzzTarget;
import io.quorate.system.fuzz.Oracles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/** What an ABCI application sends on a connection on which a query, a check and a block are pending. */
public final class AbciResponsesTarget implements FuzzTarget {
    private static final List<AbciRequest> REQUESTS = List.of(
            AbciRequest.newBuilder().setQuery(QueryRequest.getDefaultInstance()).build(),
            AbciRequest.newBuilder()
                    .setCheckTx(CheckTxRequest.getDefaultInstance())
                    .build(),
            AbciRequest.newBuilder()
                    .setFinalizeBlock(BlockRequest.getDefaultInstance())
                    .build());

    private record Conversation(List<AbciResponse> responses, List<String> losses) {}

    @Override
    public List<byte[]> seeds() throws IOException {
        ByteArrayOutputStream stream = new ByteArrayOutputStream();
        List<byte[]> seeds = new ArrayList<>();
        for (String response : List.of(
                "query { value: '" + "v".repeat(128) + "' }",
                "check_tx { code: 1 log: 'no' }",
                "finalize_block { tx_results { events { type: 'app' attributes { key: 'k' } } } app_hash: 'a' }",
                "flush {}",
                "exception { error: 'panic' }")) {
            TextFormat.parse(response, AbciResponse.class).writeDelimitedTo(stream);
            seeds.add(stream.toByteArray());
        }
        return seeds;
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        Conversation whole = receive(input, input.length);
        require(whole.equals(receive(input, 1)), "it does not matter in which pieces the bytes arrive");
        require(whole.losses().size() == 1, "the end of a connection is reported once");
        Oracles.requirePrintable(whole.losses().get(0));
        InputStream stream = new ByteArrayInputStream(input);
        for (AbciResponse response : whole.responses()) {
            require(response.equals(AbciResponse.parseDelimitedFrom(stream)), "Protobuf finds the same frames");
        }
        return !whole.responses().isEmpty();
    }

    private static Conversation receive(byte[] input, int pieceBytes) {
        Conversation heard = new Conversation(new ArrayList<>(), new ArrayList<>());
        EmbeddedChannel socket = new EmbeddedChannel();
        AbciChannel channel = new AbciChannel(socket, heard.losses()::add);
        socket.pipeline().addLast(channel);
        REQUESTS.forEach(request -> channel.call(request, heard.responses()::add));
        socket.runPendingTasks();
        for (int at = 0; at < input.length && socket.isOpen(); at += pieceBytes) {
            socket.writeInbound(Unpooled.copiedBuffer(input, at, pieceBytes));
        }
        socket.finishAndReleaseAll();
        // The channel reports an exception as a loss too, but not in a sentence about the application.
        require(heard.losses().stream().allMatch(loss -> loss.startsWith("it")), "the decoder does not throw");
        return heard;
    }
}
