package io.quorate.apps.abci.rpc;

import static io.quorate.system.fuzz.Oracles.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.quorate.api.json.Json;
import io.quorate.apps.abci.core.AdapterSettings;
import io.quorate.apps.abci.core.AdapterStatus;
import io.quorate.apps.abci.core.BatchFormat;
import io.quorate.apps.abci.core.PoolContents;
import io.quorate.apps.abci.core.TxAdmission;
import io.quorate.apps.abci.genesis.ApplicationGenesis;
import io.quorate.apps.abci.proto.AbciProto.AbciRequest;
import io.quorate.apps.abci.proto.AbciProto.AbciResponse;
import io.quorate.apps.abci.proto.AbciProto.TxResult;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.rpc.CometDispatcher.CometAnswer;
import io.quorate.apps.abci.rpc.CometWorkers.Ticket;
import io.quorate.apps.abci.runtime.AdapterService;
import io.quorate.apps.abci.store.RocksAdapterStore;
import io.quorate.network.transport.Clocks;
import io.quorate.node.rpc.RpcHarness;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.system.fuzz.FuzzTarget;
import io.quorate.system.fuzz.Oracles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.JsonNode;

/**
 * Calls of CometBFT's RPC with their queries, as {@code /METHOD?PARAMETERS} or as JSON, on a store with one block. Each
 * gets a well-formed response and no unexpected failure.
 */
public final class CometRequestsTarget implements FuzzTarget {
    private static final String BLOCK = """
            after { height: 1 block_hash: 'b' } txs: 'a'
            results { tx_results { events { type: 'app' attributes { key: 'k' value: 'v' index: true } } } }""";

    /** The error that stands for any exception which a method did not mean to throw. */
    private static final String UNEXPECTED =
            CometException.of(new AssertionError("only an example")).getMessage();

    private final CometWorkers workers = new CometWorkers(new LimitTree(Clocks.system()));
    private final RocksAdapterStore store;
    private final CometDispatcher dispatcher;

    /** Every transaction fails its check, so that no call waits for a block. */
    private record RefusingAdapter(AdapterStatus status) implements AdapterService {
        @Override
        public CompletableFuture<TxAdmission> submit(ByteString tx, boolean execute) {
            return CompletableFuture.completedFuture(new TxAdmission.Checked(
                    TxResult.newBuilder().setCode(1).setLog(tx).build()));
        }

        @Override
        public CompletableFuture<PoolContents> pool(int limit) {
            return CompletableFuture.completedFuture(new PoolContents(List.of(ByteString.copyFromUtf8("p")), 1, 1));
        }

        @Override
        public CompletableFuture<AbciResponse> query(AbciRequest request) {
            return CompletableFuture.completedFuture(AbciResponse.getDefaultInstance());
        }

        @Override
        public void listen(Listener listener) {}
    }

    public CometRequestsTarget(Path scratch) throws IOException {
        AbciBlock block = TextFormat.parse(BLOCK, AbciBlock.class);
        store = RocksAdapterStore.open(scratch);
        store.putBlock(block);
        AdapterService adapter = new RefusingAdapter(new AdapterStatus(block.getAfter(), 0, 0, 0, List.of()));
        CometChainJson chain = new CometChainJson(
                new AdapterSettings(ApplicationGenesis.ofLog("@fuzz").request(), ByteString.EMPTY, 0), Json.array());
        dispatcher = new CometDispatcher(
                adapter, new ApplicationCalls(adapter, Duration.ofMinutes(1)), new CometHistory(store, chain), chain);
    }

    @Override
    public List<byte[]> seeds() {
        return """
                /abci_query?path="%2Fstore"&data=0x6b&height=1&prove=true
                /broadcast_tx_sync?tx="k=v"
                /block_results?height=1
                /blockchain?minHeight=1&maxHeight=20
                /block_by_hash?hash=0x62
                /header?height=1
                /unconfirmed_txs?limit=5
                /tx_search?query="tx.height>0 AND tx.height <= 9 AND app.k='v'"&order_by="desc"
                [{"id":1,"method":"block_by_hash","params":["Yg=="]},{"id":2,"method":"header_by_hash","params":["62"]}]
                [{"id":1,"method":"net_info"},{"id":2,"method":"num_unconfirmed_txs"},{"id":3,"method":"blockchain"}]
                /tx?hash=0xHASH
                /tx_search?query="tx.hash='HASH' AND app.k='v'"
                /tx_search?query="tm.event = 'Tx' AND tx.height=1"&page=1&per_page=5&order_by="desc"
                {"id":1,"method":"tx_search","params":["app.k='v' AND app.n=1.5",false,"1","30","asc"]}
                {"id":"a","method":"abci_query","params":{"path":"p","data":"6b","height":"0","prove":false}}
                {"id":1,"method":"broadcast_tx_commit","params":{"tx":"YQ=="}}
                [{"id":1,"method":"block","params":[null]},{"id":2,"method":"check_tx","params":["YQ=="]}]
                [{"id":1,"method":"status"},{"id":2,"method":"genesis"},{"id":3,"method":"abci_info"}]
                """.replace(
                "HASH", BatchFormat.txHash(ByteString.copyFromUtf8("a")).toHex()).lines().map(
                line -> line.getBytes(UTF_8)).toList();
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        JsonNode json = RpcHarness.JSON.readTree(answer(input).json());
        for (JsonNode response : json.isArray() ? json : List.of(json)) {
            Oracles.requireJsonRpc(response);
            require(!response.at("/error/data").asString().equals(UNEXPECTED), "no unexpected failure");
        }
        return json.findValues("error").isEmpty();
    }

    private CometAnswer answer(byte[] input) {
        String[] uri = new String(input, StandardCharsets.ISO_8859_1).split("\\?", 2);
        Ticket ticket = workers.admit(ResourceScope.LOCAL).orElseThrow();
        try {
            return uri.length == 2 && uri[0].startsWith("/")
                    ? dispatcher
                            .uri(uri[0].substring(1), uri[1], new byte[0], ticket)
                            .join()
                    : dispatcher.json(input, ticket, Optional.empty()).join();
        } finally {
            ticket.release();
        }
    }

    @Override
    public void close() {
        workers.close();
        store.close();
    }
}
