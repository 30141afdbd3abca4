package io.quorate.apps.abci.rpc;

import com.google.protobuf.ByteString;
import io.quorate.api.json.Json;
import io.quorate.apps.abci.core.AbciHandshake;
import io.quorate.apps.abci.core.AdapterSettings;
import io.quorate.apps.abci.proto.AbciProto.InfoRequest;
import io.quorate.apps.abci.proto.AbciProto.InitChainRequest;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.proto.AdapterProto.CopyState;
import io.quorate.crypto.hash.Hash;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;
import tools.jackson.databind.util.RawValue;

/**
 * The chain as CometBFT shows it. What only CometBFT's consensus has is empty, or consists of zeros where CosmJS
 * refuses an empty value.
 */
final class CometChainJson {
    private static final InfoRequest VERSIONS = AbciHandshake.INFO.getInfo();
    private static final String NO_HASH = "00".repeat(Hash.SIZE);
    private static final String NO_ADDRESS = "00".repeat(20);
    private static final List<String> ABSENT_HASHES = List.of(
            "last_commit_hash",
            "data_hash",
            "validators_hash",
            "next_validators_hash",
            "consensus_hash",
            "last_results_hash",
            "evidence_hash");

    private final AdapterSettings settings;
    private final JsonNode validators;

    CometChainJson(AdapterSettings settings, JsonNode validators) {
        this.settings = settings;
        this.validators = validators;
    }

    long initialHeight() {
        return settings.genesis().getInitialHeight();
    }

    /** Not the file itself, because clients cannot read the Cosmos SDK's form of it. */
    ObjectNode genesis() {
        InitChainRequest genesis = settings.genesis();
        ObjectNode json = Json.object()
                .put("genesis_time", AbciJson.time(genesis.getTime()))
                .put("chain_id", genesis.getChainId())
                .put("initial_height", Long.toString(initialHeight()))
                .put("app_hash", AbciJson.hex(settings.appHash()));
        json.set("consensus_params", AbciJson.params(genesis.getConsensusParams()));
        json.set("validators", validators);
        if (genesis.getAppStateBytes().size() > CometWire.MAX_ANSWER_BYTES) {
            throw CometException.failed("the genesis is too long for an answer: ask a member for the file");
        }
        if (!genesis.getAppStateBytes().isEmpty()) {
            json.putRawValue(
                    "app_state", new RawValue(genesis.getAppStateBytes().toStringUtf8()));
        }
        return Json.object().set("genesis", json);
    }

    ObjectNode status(CopyState earliest, CopyState latest, boolean catchingUp) {
        ObjectNode json = Json.object();
        ObjectNode node = json.putObject("node_info")
                .put("id", NO_ADDRESS)
                .put("listen_addr", "none")
                .put("network", settings.genesis().getChainId())
                .put("version", VERSIONS.getVersion() + "+quorate") // CosmJS chooses its decoders by the beginning
                .put("channels", "")
                .put("moniker", "quorate");
        node.set("protocol_version", version(latest).put("p2p", Long.toString(VERSIONS.getP2PVersion())));
        node.putObject("other").put("tx_index", "on").put("rpc_address", "");
        ObjectNode sync = json.putObject("sync_info").put("catching_up", catchingUp);
        describe(sync, "latest", latest);
        describe(sync, "earliest", earliest);
        json.putObject("validator_info")
                .put("address", NO_ADDRESS)
                .put("voting_power", "0")
                .putObject("pub_key")
                .put("type", "tendermint/PubKeyEd25519")
                .put("value", AbciJson.base64(ByteString.fromHex(NO_HASH)));
        return json;
    }

    /** An adapter has no peers. Those of its node are not shown, because the adapter's users need no token. */
    static ObjectNode network() {
        ObjectNode json = Json.object().put("listening", false).put("n_peers", "0");
        json.putArray("listeners");
        json.putArray("peers");
        return json;
    }

    private static void describe(ObjectNode sync, String which, CopyState state) {
        sync.put(which + "_block_hash", orZeros(state.getBlockHash()))
                .put(which + "_app_hash", orZeros(state.getAppHash()))
                .put(which + "_block_height", Long.toString(state.getHeight()))
                .put(which + "_block_time", AbciJson.time(state.getTime()));
    }

    private static String orZeros(ByteString hash) {
        return hash.isEmpty() ? NO_HASH : AbciJson.hex(hash);
    }

    ObjectNode block(AbciBlock block) {
        ObjectNode json = Json.object().set("block_id", id(block.getAfter().getBlockHash()));
        ObjectNode body = json.putObject("block").set("header", header(block));
        body.putObject("data")
                .set("txs", CometWire.lazyArray(block.getTxsList(), tx -> StringNode.valueOf(AbciJson.base64(tx))));
        body.putObject("evidence").putArray("evidence");
        ObjectNode commit = body.putObject("last_commit").put("height", "0").put("round", 0);
        commit.set("block_id", id(ByteString.EMPTY));
        commit.putArray("signatures");
        return json;
    }

    static ObjectNode noBlock() {
        return Json.object().putNull("block").set("block_id", id(ByteString.EMPTY));
    }

    /** A block has no encoding as a whole, so its size is that of its transactions. */
    ObjectNode summary(AbciBlock block) {
        long bytes = block.getTxsList().stream().mapToLong(ByteString::size).sum();
        ObjectNode json = Json.object()
                .put("block_size", Long.toString(bytes))
                .put("num_txs", Integer.toString(block.getTxsCount()));
        json.set("block_id", id(block.getAfter().getBlockHash()));
        return json.set("header", header(block));
    }

    ObjectNode header(AbciBlock block) {
        CopyState state = block.getAfter();
        ObjectNode json = Json.object()
                .put("chain_id", settings.genesis().getChainId())
                .put("height", Long.toString(state.getHeight()))
                .put("time", AbciJson.time(state.getTime()))
                .put("app_hash", AbciJson.hex(block.getPreviousAppHash()))
                .put("proposer_address", AbciJson.hex(state.getProposer()));
        json.set("version", version(state));
        json.set("last_block_id", id(block.getPreviousBlockHash()));
        ABSENT_HASHES.forEach(name -> json.put(name, ""));
        return json;
    }

    private static ObjectNode version(CopyState state) {
        return Json.object()
                .put("block", Long.toString(VERSIONS.getBlockVersion()))
                .put("app", Long.toUnsignedString(state.getParams().getVersion().getApp()));
    }

    private static ObjectNode id(ByteString hash) {
        ObjectNode json = Json.object().put("hash", AbciJson.hex(hash));
        json.putObject("parts").put("total", hash.isEmpty() ? 0 : 1).put("hash", hash.isEmpty() ? "" : NO_HASH);
        return json;
    }
}
