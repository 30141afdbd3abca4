package io.quorate.apps.abci.rpc;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static io.quorate.apps.abci.store.AbciBlocks.block;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.api.json.Json;
import io.quorate.apps.abci.core.AdapterFinding;
import io.quorate.apps.abci.core.AdapterFinding.Code;
import io.quorate.apps.abci.core.BatchFormat;
import io.quorate.apps.abci.core.TxAdmission;
import io.quorate.apps.abci.proto.AbciProto.AbciEvent;
import io.quorate.apps.abci.proto.AbciProto.AbciResponse;
import io.quorate.apps.abci.proto.AbciProto.InfoResponse;
import io.quorate.apps.abci.proto.AbciProto.QueryRequest;
import io.quorate.apps.abci.proto.AbciProto.QueryResponse;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.store.RocksAdapterStore;
import io.quorate.network.http.HttpAnswer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

@Timeout(60)
@Tag("full")
class CometRpcServerTest {
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final String ZEROS = "0".repeat(64);

    /** The hash and the result of the transaction a=1. */
    private static final String HASH = "C22FEA5D7428E5CF47EF6354C97C9223C95D6DCDC3E0D2300FF79056B1FF3D85";

    private static final String RESULT = """
            {"code":0,"data":null,"log":"","info":"","gas_wanted":"0","gas_used":"7","codespace":"",
             "events":[{"type":"app","attributes":[{"key":"a","value":"1","index":true}]}]}""";
    private static final String EMPTY_RESULT = """
            {"code":0,"data":null,"log":"","info":"","gas_wanted":"0","gas_used":"0","codespace":"","events":[]}""";

    private final BlockingQueue<JsonNode> received = new LinkedBlockingQueue<>();
    private RocksAdapterStore store;
    private ScriptedAdapter adapter;
    private CometRpcServer server;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        store = RocksAdapterStore.open(directory);
        adapter = new ScriptedAdapter(store);
        server = CometRpcServer.start(
                new InetSocketAddress("127.0.0.1", 0),
                adapter,
                store,
                ScriptedAdapter.SETTINGS,
                json("[{\"name\":\"v\"}]"),
                path -> path.equals("/thread")
                        ? Optional.of(() -> HttpAnswer.text(
                                HttpResponseStatus.OK, Thread.currentThread().getName()))
                        : Optional.empty());
    }

    @AfterEach
    void stop() {
        server.close();
        store.close();
    }

    @Test
    void showsStatusAndGenesis() {
        adapter.commit(block(1));
        adapter.commit(block(2));
        assertThat(result(get("status"))).isEqualTo(json("""
                {"node_info":{"id":"%1$s","listen_addr":"none","network":"test","version":"0.38.0+quorate",
                  "channels":"","moniker":"quorate","protocol_version":{"block":"11","app":"0","p2p":"8"},
                  "other":{"tx_index":"on","rpc_address":""}},
                 "sync_info":{"catching_up":false,"latest_block_hash":"B2","latest_app_hash":"A1",
                  "latest_block_height":"2","latest_block_time":"1970-01-01T00:00:02.005Z",
                  "earliest_block_hash":"B1","earliest_app_hash":"A1",
                  "earliest_block_height":"1","earliest_block_time":"1970-01-01T00:00:01.005Z"},
                 "validator_info":{"address":"%1$s","voting_power":"0",
                  "pub_key":{"type":"tendermint/PubKeyEd25519","value":"%2$s="}}}""", "0".repeat(40), "A".repeat(43)));
        assertThat(result(get("genesis"))).isEqualTo(json("""
                {"genesis":{"genesis_time":"1970-01-01T00:00:00Z","chain_id":"test","initial_height":"1","app_hash":"",
                 "consensus_params":{"block":{"max_bytes":"0","max_gas":"-1"},"validator":{"pub_key_types":["ed25519"]},
                  "evidence":{"max_age_num_blocks":"0","max_age_duration":"2000000000","max_bytes":"0"}},
                 "validators":[{"name":"v"}],"app_state":{"coins":1}}}"""));
    }

    @Test
    void showsBlocksAndTransactionsWithoutSignaturesOrProofs() {
        AbciBlock.Builder block = block(1, "a=1").toBuilder();
        block.getResultsBuilder()
                .addValidatorUpdatesBuilder()
                .setPower(3)
                .getPubKeyBuilder()
                .setSecp256K1(copyFromUtf8("k"));
        adapter.commit(block.build());
        assertThat(result(call("block", "{\"height\":null}"))).isEqualTo(json("""
                {"block_id":{"hash":"B1","parts":{"total":1,"hash":"%1$s"}},
                 "block":{"header":{"version":{"block":"11","app":"0"},"chain_id":"test","height":"1",
                   "time":"1970-01-01T00:00:01.005Z","last_block_id":{"hash":"B0","parts":{"total":1,"hash":"%1$s"}},
                   "last_commit_hash":"","data_hash":"","validators_hash":"","next_validators_hash":"","app_hash":"A0",
                   "consensus_hash":"","last_results_hash":"","evidence_hash":"","proposer_address":"CC"},
                  "data":{"txs":["YT0x"]},"evidence":{"evidence":[]},
                  "last_commit":{"height":"0","round":0,"block_id":{"hash":"","parts":{"total":0,"hash":""}},
                   "signatures":[]}}}""", ZEROS));
        assertThat(result(call("block_results", "[\"1\"]"))).isEqualTo(json("""
                {"height":"1","txs_results":[%s],"finalize_block_events":[],"consensus_param_updates":null,
                 "app_hash":"oQ==","validator_updates":[{"power":"3","pub_key":
                  {"Sum":{"type":"tendermint.crypto.PublicKey_Secp256K1","value":{"secp256k1":"aw=="}}}}]}""", RESULT));
        JsonNode tx = json("""
                {"hash":"%s","height":"1","index":0,"tx":"YT0x","tx_result":%s}""", HASH, RESULT);
        assertThat(result(get("tx?prove=true&hash=0x" + HASH))).isEqualTo(tx);
        assertThat(result(search("tx.hash='" + HASH + "'", "")))
                .isEqualTo(json("{\"total_count\":\"1\",\"txs\":[%s]}", tx));
    }

    @Test
    void showsBlocksAndHeadersByHeightAndByHash() {
        adapter.commit(block(1, "a=1"));
        adapter.commit(block(2));
        JsonNode block = result(get("block?height=1"));
        assertThat(List.of(get("block_by_hash?hash=0xb1"), call("block_by_hash", "{\"hash\":\"sQ==\"}")))
                .allSatisfy(response -> assertThat(result(response)).isEqualTo(block));
        assertThat(List.of(
                        get("header?height=1"),
                        call("header", "[\"1\"]"),
                        get("header_by_hash?hash=0xB1"),
                        call("header_by_hash", "[\"B1\"]")))
                .allSatisfy(response ->
                        assertThat(result(response)).isEqualTo(json("{\"header\":%s}", block.at("/block/header"))));
        assertThat(result(get("header")).at("/header/height").asString()).isEqualTo("2");
        assertThat(result(get("block_by_hash?hash=0x" + ZEROS))).isEqualTo(json("""
                {"block_id":{"hash":"","parts":{"total":0,"hash":""}},"block":null}"""));
        assertThat(result(get("header_by_hash?hash=0x" + ZEROS))).isEqualTo(json("{\"header\":null}"));
    }

    @Test
    void listsTheNewestTwentyBlocksOfARange() {
        adapter.commit(block(1, "a=1", "b=22"));
        IntStream.rangeClosed(2, 25).forEach(height -> adapter.commit(block(height)));
        JsonNode first = result(get("block?height=1"));
        assertThat(result(call("blockchain", "[\"0\",\"1\"]")))
                .isEqualTo(json("""
                {"last_height":"25","block_metas":[{"block_id":%s,"block_size":"7","header":%s,"num_txs":"2"}]}""", first.get("block_id"), first.at("/block/header")));
        assertThat(listed("")).hasSize(20).startsWith("25").endsWith("6");
        assertThat(listed("minHeight=1&maxHeight=22"))
                .hasSize(20)
                .startsWith("22")
                .endsWith("3");
        assertThat(listed("minHeight=23&maxHeight=" + Long.MAX_VALUE)).containsExactly("25", "24", "23");
        assertThat(error(get("blockchain?minHeight=26")))
                .isEqualTo("min height 26 can't be greater than max height 25");
        assertThat(error(get("blockchain?minHeight=-1"))).isEqualTo("heights must be non-negative");
        assertThat(error(get("blockchain?maxHeight=-1"))).isEqualTo("heights must be non-negative");
    }

    private List<String> listed(String range) {
        return result(get("blockchain?" + range)).findValuesAsString("height");
    }

    @Test
    void showsItsOwnPoolAndNoPeers() {
        assertThat(result(get("net_info"))).isEqualTo(json("""
                {"listening":false,"listeners":[],"n_peers":"0","peers":[]}"""));
        assertThat(result(get("unconfirmed_txs"))).isEqualTo(json("""
                {"n_txs":"0","total":"0","total_bytes":"0","txs":[]}"""));
        adapter.pool = Collections.nCopies(101, copyFromUtf8("a=1"));
        assertThat(result(call("unconfirmed_txs", "[\"2\"]"))).isEqualTo(json("""
                {"n_txs":"2","total":"101","total_bytes":"303","txs":["YT0x","YT0x"]}"""));
        assertThat(result(get("num_unconfirmed_txs"))).isEqualTo(json("""
                {"n_txs":"101","total":"101","total_bytes":"303","txs":null}"""));
        assertThat(Stream.of("", "-1", "4294967297"))
                .map(limit ->
                        result(get("unconfirmed_txs?limit=" + limit)).get("txs").size())
                .containsExactly(30, 30, 100);
    }

    @Test
    void showsNothingThatTheApplicationHasNotCommitted() {
        store.putBlock(block(1, "a=1"));
        assertThat(error(get("block"))).endsWith("current blockchain height 0");
        assertThat(error(get("block_results?height=1"))).endsWith("current blockchain height 0");
        assertThat(error(get("header?height=1"))).endsWith("current blockchain height 0");
        assertThat(error(get("blockchain?maxHeight=1"))).isEqualTo("min height 1 can't be greater than max height 0");
        assertThat(result(get("block_by_hash?hash=0xB1")).get("block").isNull()).isTrue();
        assertThat(result(get("header_by_hash?hash=0xB1")).get("header").isNull())
                .isTrue();
        assertThat(error(get("tx?hash=0x" + HASH))).isEqualTo("tx (" + HASH + ") not found");
        assertThat(result(get("status")).at("/sync_info/earliest_block_hash").asString())
                .isEqualTo(ZEROS);
        for (String query : List.of("tx.height=1", "tx.height<9", "app.a=1", "tx.hash='" + HASH + "'")) {
            assertThat(found(query, "")).isEqualTo("0:");
        }
    }

    @Test
    void searchesByPages() {
        adapter.commit(block(1, "a=1", "a=1,b=x AND y"));
        adapter.commit(block(2, "a=2", "a=1,c=3"));
        assertThat(found("app.a='1'", "")).isEqualTo("3: 1.0 1.1 2.1");
        assertThat(found("app.a=1", "&order_by=%22desc%22&per_page=2")).isEqualTo("3: 2.1 1.1");
        assertThat(found("app.a=1", "&per_page=2&page=%222%22")).isEqualTo("3: 2.1");
        assertThat(found("app.b = 'x AND y' AND app.a='1'", "")).isEqualTo("1: 1.1");
        assertThat(found("tm.event='Tx' AND tx.height=2", "")).isEqualTo("2: 2.0 2.1");
        assertThat(found("tx.height=2 AND tx.hash='" + HASH + "'", "")).isEqualTo("0:");
        assertThat(error(search("app.a=1", "&page=2"))).isEqualTo("page should be within [1, 1] range, given 2");
    }

    @Test
    void conditionsOnOneTypeOfEventMustHoldInTheSameEvent() {
        AbciBlock.Builder block = block(1, "from=ann,to=bob", "from=ann,to=eve").toBuilder();
        AbciEvent second =
                block(1, "from=tom,to=eve").getResults().getTxResults(0).getEvents(0);
        block.getResultsBuilder()
                .getTxResultsBuilder(0)
                .addEvents(second)
                .addEvents(second.toBuilder().setType(copyFromUtf8("app.fee")));
        adapter.commit(block.build());

        assertThat(found("app.from='ann' AND app.to='eve'", "")).isEqualTo("1: 1.1");
        assertThat(found("app.from='tom' AND app.to='eve'", "")).isEqualTo("1: 1.0");
        assertThat(found("app.from='ann' AND app.from='tom'", "")).isEqualTo("0:");
        assertThat(found("app.from='ann' AND app.to='bob' AND app.fee.to='eve'", ""))
                .isEqualTo("1: 1.0");
    }

    @Test
    void aGetMayBeAsLongAsCometBftAllows() {
        String tx = "a=" + "x".repeat(500_000);
        String path = "check_tx?tx=0x" + HexFormat.of().formatHex(tx.getBytes(StandardCharsets.UTF_8));

        assertThat(result(get(path))).isEqualTo(result(call("check_tx", tx(tx))));
    }

    @Test
    void searchesRangesOfHeights() {
        IntStream.rangeClosed(1, 4).forEach(height -> adapter.commit(block(height, "a=" + height % 2)));
        assertThat(found("tx.height>2", "")).isEqualTo("2: 3.0 4.0");
        assertThat(found("tx.height < 2", "")).isEqualTo("1: 1.0");
        assertThat(found("tx.height<=3 AND tx.height>=2 AND tx.height>0 AND tx.height<9", ""))
                .isEqualTo("2: 2.0 3.0");
        assertThat(found("app.a=1 AND tx.height>=2", "")).isEqualTo("1: 3.0");
        assertThat(found("tx.height>0", "&order_by=%22desc%22&per_page=3")).isEqualTo("4: 4.0 3.0 2.0");
        assertThat(found("tx.height<2 AND tx.hash='" + HASH + "'", "")).isEqualTo("1: 1.0");
        for (String query : List.of(
                "tx.height>3 AND tx.height<2",
                "tx.height=1 AND tx.height>1",
                "tx.height>4 AND tx.hash='" + HASH + "'",
                "tx.height<0",
                "tx.height>" + Long.MAX_VALUE,
                "tx.height<'" + Long.MIN_VALUE + "'")) {
            assertThat(List.of(found(query, ""), found(query, "&order_by=%22desc%22")))
                    .as(query)
                    .containsOnly("0:");
        }
        assertThat(error(search("tx.height>1.5", ""))).startsWith("tx.height must be an integer");
        assertThat(error(search("tx.height EXISTS", ""))).startsWith("the operator EXISTS is not served");
    }

    @Test
    void saysWhatIsNotServed() {
        assertThat(json(call("commit", "{}").body())).isEqualTo(json("""
                {"jsonrpc":"2.0","id":1,"error":{"code":-32601,"message":"Method not found","data":"commit is not \
                served: Quorate's validators sign no CometBFT blocks, so light clients and IBC cannot work"}}"""));
        for (String operator : List.of("<", ">=", "CONTAINS", "EXISTS", "= DATE")) {
            assertThat(error(search("a.b=1 AND a.c " + operator + " 1", "")))
                    .startsWith("the operator " + operator + " is not served");
        }
        for (String query : List.of(
                "", "a.b=1 OR a.b=2", "a.b=1 AND ", "a.b=c", "a.b=1 AND ".repeat(16) + "a.b=1", "tm.event='Vote'")) {
            assertThat(error(search(query, ""))).contains("is not served");
        }
        assertThat(error(get("subscribe"))).contains("/websocket");
    }

    @Test
    void refusesMalformedAndOversizedRequests() {
        assertThat(error(post("", "{").join())).contains("not valid JSON");
        assertThat(error(post("", "{\"method\":\"status\"}").join())).contains("an id");
        assertThat(error(post("", "[" + "1,".repeat(20) + "1]").join())).contains("1 to 20 calls");
        assertThat(error(call("status", "[" + "{},".repeat(500) + "1]"))).contains("too many values");
        assertThat(error(call("check_tx", "[\"*\"]"))).isEqualTo("tx must be base64");
        assertThat(error(post("check_tx", "tx=%z").join())).contains("percent sign");
        assertThat(error(get("check_tx?tx=a"))).contains("double quotes");
        assertThat(error(get("tx?hash=0x00"))).contains("32 bytes");
        assertThat(error(get("block?height=x"))).isEqualTo("height must be an integer");
    }

    @Test
    void passesQueriesOn() {
        adapter.application = request -> {
            QueryRequest query = request.getQuery();
            QueryResponse.Builder echo = QueryResponse.newBuilder()
                    .setCode(-1)
                    .setKey(query.getData())
                    .setLog(query.getPathBytes())
                    .setHeight(query.getHeight());
            if (query.getProve()) {
                echo.getProofOpsBuilder().addOpsBuilder().setType(copyFromUtf8("t"));
            }
            return CompletableFuture.completedFuture(
                    AbciResponse.newBuilder().setQuery(echo).build());
        };
        assertThat(result(call("abci_query", "{\"path\":\"/p\",\"data\":\"6B\",\"height\":\"4\",\"prove\":true}")))
                .isEqualTo(result(get("abci_query?path=%22/p%22&data=%22k%22&height=4&prove=true")))
                .isEqualTo(json("""
                        {"response":{"code":4294967295,"log":"/p","info":"","index":"0","key":"aw==","value":null,
                         "proofOps":{"ops":[{"type":"t","key":"","data":""}]},"height":"4","codespace":""}}"""));
        adapter.application = request -> CompletableFuture.completedFuture(AbciResponse.newBuilder()
                .setInfo(InfoResponse.newBuilder().setLastBlockHeight(4))
                .build());
        assertThat(result(get("abci_info")).get("response")).isEqualTo(json("""
                {"data":"","version":"","app_version":"0","last_block_height":"4","last_block_app_hash":null}"""));
        adapter.application = request -> CompletableFuture.failedFuture(new IOException("it is lost"));
        assertThat(error(get("abci_info"))).isEqualTo("it is lost");
    }

    @Test
    void boundsTheAnswersOfABatchTogether() {
        QueryResponse.Builder large = QueryResponse.newBuilder().setValue(ByteString.copyFrom(new byte[7 << 20]));
        adapter.application = request -> CompletableFuture.completedFuture(
                AbciResponse.newBuilder().setQuery(large).build());
        JsonNode answers = json(post(
                        "",
                        Collections.nCopies(2, request(1, "abci_query", "{}")).toString())
                .join()
                .body());
        assertThat(answers.get(0).has("result")).isTrue();
        assertThat(answers.at("/1/error/data").asString()).contains("exceeds 16 MiB");
    }

    @Test
    void takesTransactionsInEveryFormAndInOrder() {
        JsonNode receipt = json("""
                {"code":0,"data":"","log":"","codespace":"","hash":"%s"}""", HASH);
        assertThat(result(get("broadcast_tx_sync?tx=%22a=1%22"))).isEqualTo(receipt);
        assertThat(result(post("broadcast_tx_async", "tx=0x613d31").join())).isEqualTo(receipt);
        assertThat(result(call("check_tx", tx("only=checked")))).isEqualTo(json(EMPTY_RESULT));
        String longest = "x".repeat(BatchFormat.MAX_TX_BYTES);
        List<String> batch =
                List.of(request(7, "broadcast_tx_sync", tx(longest)), "5", request(8, "broadcast_tx_async", tx("b")));
        assertThat(json(post("", batch.toString()).join().body()).findValues("id"))
                .map(JsonNode::toString)
                .containsExactly("7", "null", "8");
        assertThat(adapter.submitted).containsExactly("a=1", "a=1", longest, "b");
    }

    @Test
    void readsAUriThatIsNotEscapedAsCurlSendsIt() throws IOException, InterruptedException {
        try (Socket socket =
                new Socket(server.address().getAddress(), server.address().getPort())) {
            copyFromUtf8("GET /broadcast_tx_sync?tx=\"a=ä;%C3%A4\" HTTP/1.1\r\nHost: localhost\r\n\r\n")
                    .writeTo(socket.getOutputStream());
            assertThat(adapter.submitted.take()).isEqualTo("a=ä;ä");
        }
    }

    @Test
    void refusesTransactionsInTheWordsThatClientsKnow() {
        Map.of(
                        "tx already exists in cache", new TxAdmission.Duplicate(),
                        "mempool is full", new TxAdmission.PoolFull(),
                        "tx too large", new TxAdmission.TooLarge(1),
                        "tx wants too much gas", new TxAdmission.TooMuchGas(1),
                        "lag: why", new TxAdmission.Unavailable(new AdapterFinding(Code.LAG, "why")))
                .forEach((words, admission) -> {
                    adapter.admission = () -> CompletableFuture.completedFuture(admission);
                    for (String mode : List.of("async", "sync", "commit")) {
                        HttpResponse<String> response = call("broadcast_tx_" + mode, tx("a=1"));
                        assertThat(error(response)).startsWith(words);
                        assertThat(response.statusCode()).isEqualTo(200);
                    }
                });
    }

    @Test
    void answersHundredsOfWaitingClientsWithOneBlock() throws InterruptedException {
        String[] txs = IntStream.range(0, 500).mapToObj(i -> "a=" + i).toArray(String[]::new);
        List<CompletableFuture<HttpResponse<String>>> calls = Stream.of(txs)
                .map(tx -> post("", request(1, "broadcast_tx_commit", tx(tx))))
                .toList();
        for (int i = 0; i < txs.length; i++) {
            adapter.submitted.take();
        }
        adapter.commit(block(1, txs));
        assertThat(calls).allMatch(call -> result(call.join()).get("height").asInt() == 1);
        assertThat(result(calls.get(1).join())).isEqualTo(json("""
                {"check_tx":%s,"tx_result":%s,"hash":"%s","height":"1"}""", EMPTY_RESULT, RESULT, HASH));
    }

    @Test
    void aRefusalEndsWaitsAndLeavesOnlyTheMethodsThatDescribeTheAdapter() throws InterruptedException {
        adapter.commit(block(1));
        CompletableFuture<HttpResponse<String>> waiting = post("broadcast_tx_commit", "tx=0x01");
        adapter.submitted.take();
        adapter.report(Code.DIVERGED);
        assertThat(error(waiting.join())).startsWith("diverged: why; the outcome is unknown");
        for (CometMethod method : EnumSet.complementOf(EnumSet.of(CometMethod.STATUS, CometMethod.GENESIS))) {
            HttpResponse<String> response = get(method.name().toLowerCase(Locale.ROOT));
            assertThat(error(response)).startsWith("diverged: why");
            assertThat(response.statusCode()).isEqualTo(503);
        }
        assertThat(result(get("status")).at("/sync_info/catching_up").asBoolean())
                .isTrue();
        assertThat(result(get("genesis"))).isNotEmpty();
        assertThat(get("thread").body()).startsWith("abci-call");
        adapter.report(Code.CATCHING_UP);
        assertThat(result(get("health"))).isEqualTo(json("{}"));
        assertThat(error(get("block"))).startsWith("catching_up");
    }

    @Test
    void sendsEventsUntilARefusal() throws InterruptedException {
        WebSocket socket = connect();
        List<String> queries = List.of("tm.event='NewBlock'", "tm.event='NewBlockHeader'", "tx.hash='" + HASH + "'");
        for (int id = 0; id < queries.size(); id++) {
            socket.sendText(request(id, "subscribe", "[\"" + queries.get(id) + "\"]"), true)
                    .join();
            assertThat(received.take()).isEqualTo(json("{\"jsonrpc\":\"2.0\",\"id\":%d,\"result\":{}}", id));
        }
        adapter.commit(block(1, "b=2", "a=1"));
        List<JsonNode> events = Stream.of(received.take(), received.take(), received.take())
                .sorted(Comparator.comparing(event -> event.get("id").asInt()))
                .map(event -> event.get("result"))
                .toList();
        JsonNode block = result(get("block")).get("block");
        assertThat(events.get(0).at("/data/value/block")).isEqualTo(block);
        assertThat(events.get(0).at("/data/value/result_finalize_block/tx_results/1"))
                .isEqualTo(json(RESULT));
        assertThat(events.get(1).at("/data/value/header")).isEqualTo(block.get("header"));
        assertThat(events.get(2)).isEqualTo(json("""
                {"query":"tx.hash='%1$s'","data":{"type":"tendermint/event/Tx",
                  "value":{"TxResult":{"height":"1","index":1,"tx":"YT0x","result":%2$s}}},
                 "events":{"app.a":["1"],"tm.event":["Tx"],"tx.hash":["%1$s"],"tx.height":["1"]}}""", HASH, RESULT));
        adapter.report(Code.APPLICATION_LOST);
        for (int id = 0; id < queries.size(); id++) {
            assertThat(received.take().at("/error/data").asString())
                    .startsWith("subscription was canceled after height 1 (reason: application_lost");
        }
    }

    @Test
    void aWebSocketKeepsTheOrderOfCallsAndEventsAndFreesItsTickets() throws InterruptedException {
        WebSocket socket = connect();
        String[] txs = IntStream.rangeClosed(0, CometWorkers.MAX_REQUESTS)
                .mapToObj(i -> "a=" + i)
                .toArray(String[]::new);
        socket.sendText(request(0, "subscribe", "[\"tm.event='Tx'\"]"), true).join();
        Stream.of(txs)
                .forEach(tx -> socket.sendText(request(1, "broadcast_tx_async", tx(tx)), true)
                        .join());
        for (int i = 0; i <= txs.length; i++) {
            assertThat(received.take().has("result")).isTrue();
        }
        assertThat(List.copyOf(adapter.submitted)).isEqualTo(List.of(txs));
        adapter.commit(block(1, txs));
        for (int i = 0; i < txs.length; i++) {
            assertThat(received.take().at("/result/events/app.a/0").asInt(-1)).isEqualTo(i);
        }
    }

    @Test
    void aWebPageCanNeitherSendTransactionsNorRead() throws IOException {
        for (String headers : List.of(
                "Host: rebound.example",
                "Host: localhost\r\nOrigin: https://evil.example",
                "Host: localhost\r\nSec-Fetch-Site: cross-site",
                "Host: localhost\r\nSec-Fetch-Site: same-site")) {
            for (String path : List.of("status", "broadcast_tx_sync?tx=0x01", "websocket")) {
                assertThat(statusOf(path, headers)).as(headers).endsWith("403");
            }
        }
        assertThat(adapter.submitted).isEmpty();
        // A browser's address bar, and the libraries for WebSockets that name the server as their origin.
        assertThat(statusOf("status", "Host: localhost\r\nSec-Fetch-Site: none"))
                .endsWith("200");
        assertThat(statusOf("status", "Host: localhost\r\nOrigin: http://localhost"))
                .endsWith("200");
    }

    private String statusOf(String path, String headers) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", server.address().getPort())) {
            String request = "GET /" + path + " HTTP/1.1\r\n" + headers + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readNBytes("HTTP/1.1 200".length()), StandardCharsets.UTF_8);
        }
    }

    private WebSocket connect() {
        StringBuilder message = new StringBuilder();
        WebSocket.Listener listener = new WebSocket.Listener() {
            @Override
            public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
                message.append(part);
                if (last) {
                    received.add(json(message.toString()));
                    message.setLength(0);
                }
                return WebSocket.Listener.super.onText(socket, part, last);
            }
        };
        return CLIENT.newWebSocketBuilder()
                .buildAsync(uri("ws", "websocket"), listener)
                .join();
    }

    /** The total, and the page's heights and indexes. */
    private String found(String query, String more) {
        JsonNode result = result(search(query, more));
        StringBuilder text = new StringBuilder(result.get("total_count").asString() + ":");
        result.get("txs").forEach(tx -> text.append(" " + tx.get("height").asString() + "." + tx.get("index")));
        return text.toString();
    }

    private HttpResponse<String> search(String query, String more) {
        return get("tx_search?query=" + URLEncoder.encode('"' + query + '"', StandardCharsets.UTF_8) + more);
    }

    private HttpResponse<String> get(String path) {
        return CLIENT.sendAsync(HttpRequest.newBuilder(uri("http", path)).build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    private HttpResponse<String> call(String method, String params) {
        return post("", request(1, method, params)).join();
    }

    private CompletableFuture<HttpResponse<String>> post(String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(uri("http", path))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return CLIENT.sendAsync(request, HttpResponse.BodyHandlers.ofString());
    }

    private URI uri(String scheme, String path) {
        return URI.create(scheme + "://127.0.0.1:" + server.address().getPort() + "/" + path);
    }

    private static String request(int id, String method, String params) {
        return "{\"jsonrpc\":\"2.0\",\"id\":" + id + ",\"method\":\"" + method + "\",\"params\":" + params + "}";
    }

    private static String tx(String tx) {
        return Json.object().put("tx", AbciJson.base64(copyFromUtf8(tx))).toString();
    }

    private static JsonNode result(HttpResponse<String> response) {
        return Objects.requireNonNull(json(response.body()).get("result"), response.body());
    }

    private static String error(HttpResponse<String> response) {
        return json(response.body()).at("/error/data").asString();
    }

    private static JsonNode json(String text, Object... values) {
        return Json.read((values.length == 0 ? text : String.format(Locale.ROOT, text, values))
                .getBytes(StandardCharsets.UTF_8));
    }
}
