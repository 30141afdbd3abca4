package io.quorate.apps.abci.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Duration;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import io.quorate.api.json.Json;
import io.quorate.apps.abci.proto.AbciProto.AbciEvent;
import io.quorate.apps.abci.proto.AbciProto.ConsensusParams;
import io.quorate.apps.abci.proto.AbciProto.FinalizeResponse;
import io.quorate.apps.abci.proto.AbciProto.InfoResponse;
import io.quorate.apps.abci.proto.AbciProto.QueryResponse;
import io.quorate.apps.abci.proto.AbciProto.TxResult;
import io.quorate.apps.abci.proto.AbciProto.ValidatorPower;
import io.quorate.apps.abci.store.ExecutedTx;
import io.quorate.crypto.hash.Hash;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** ABCI's messages as CometBFT shows them. Integers of 64 bits are strings, and invalid UTF-8 is replaced. */
final class AbciJson {
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private AbciJson() {}

    static String hex(ByteString bytes) {
        return HEX.formatHex(bytes.toByteArray());
    }

    static String hex(Hash hash) {
        return HEX.formatHex(hash.toBytes());
    }

    static String time(Timestamp time) {
        return Instant.ofEpochSecond(time.getSeconds(), time.getNanos()).toString();
    }

    static String base64(ByteString bytes) {
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    private static @Nullable String orNull(ByteString bytes) {
        return bytes.isEmpty() ? null : base64(bytes);
    }

    static ObjectNode info(InfoResponse info) {
        return Json.object()
                .put("data", info.getData().toStringUtf8())
                .put("version", info.getVersion().toStringUtf8())
                .put("app_version", Long.toUnsignedString(info.getAppVersion()))
                .put("last_block_height", Long.toString(info.getLastBlockHeight()))
                .put("last_block_app_hash", orNull(info.getLastBlockAppHash()));
    }

    static ObjectNode query(QueryResponse query) {
        ObjectNode json = Json.object()
                .put("code", Integer.toUnsignedLong(query.getCode()))
                .put("log", query.getLog().toStringUtf8())
                .put("info", query.getInfo().toStringUtf8())
                .put("index", Long.toString(query.getIndex()))
                .put("key", orNull(query.getKey()))
                .put("value", orNull(query.getValue()))
                .putNull("proofOps")
                .put("height", Long.toString(query.getHeight()))
                .put("codespace", query.getCodespace().toStringUtf8());
        if (query.hasProofOps()) {
            json.putObject("proofOps")
                    .set("ops", CometWire.lazyArray(query.getProofOps().getOpsList(), AbciJson::step));
        }
        return json;
    }

    private static ObjectNode step(QueryResponse.ProofStep step) {
        return Json.object()
                .put("type", step.getType().toStringUtf8())
                .put("key", base64(step.getKey()))
                .put("data", base64(step.getData()));
    }

    static ObjectNode result(TxResult result) {
        return Json.object()
                .put("code", Integer.toUnsignedLong(result.getCode()))
                .put("data", orNull(result.getData()))
                .put("log", result.getLog().toStringUtf8())
                .put("info", result.getInfo().toStringUtf8())
                .put("gas_wanted", Long.toString(result.getGasWanted()))
                .put("gas_used", Long.toString(result.getGasUsed()))
                .put("codespace", result.getCodespace().toStringUtf8())
                .set("events", CometWire.lazyArray(result.getEventsList(), AbciJson::event));
    }

    /** Methods and events have different names for the result. */
    static ObjectNode executed(ExecutedTx executed, String resultName) {
        return Json.object()
                .put("height", Long.toString(executed.position().height()))
                .put("index", executed.position().index())
                .put("tx", base64(executed.tx()))
                .set(resultName, result(executed.result()));
    }

    private static ObjectNode event(AbciEvent event) {
        return Json.object()
                .put("type", event.getType().toStringUtf8())
                .set("attributes", CometWire.lazyArray(event.getAttributesList(), AbciJson::attribute));
    }

    private static ObjectNode attribute(AbciEvent.Attribute attribute) {
        return Json.object()
                .put("key", attribute.getKey().toStringUtf8())
                .put("value", attribute.getValue().toStringUtf8())
                .put("index", attribute.getIndex());
    }

    /** Methods and events have different names for two of the lists. */
    static ObjectNode finalized(FinalizeResponse results, String resultsName, String eventsName) {
        ObjectNode json = Json.object();
        json.set(resultsName, CometWire.lazyArray(results.getTxResultsList(), AbciJson::result));
        json.set(eventsName, CometWire.lazyArray(results.getEventsList(), AbciJson::event));
        json.set("validator_updates", CometWire.lazyArray(results.getValidatorUpdatesList(), AbciJson::update));
        json.set(
                "consensus_param_updates",
                results.hasConsensusParamUpdates() ? params(results.getConsensusParamUpdates()) : null);
        return json.put("app_hash", orNull(results.getAppHash()));
    }

    private static ObjectNode update(ValidatorPower validator) {
        ObjectNode json = Json.object();
        ObjectNode key = json.putObject("pub_key");
        validator.getPubKey().getAllFields().forEach((field, bytes) -> {
            // Go's name for the field: each run of letters begins with a capital.
            String type = Pattern.compile("(?<![a-z])[a-z]")
                    .matcher(field.getName())
                    .replaceAll(letter -> letter.group().toUpperCase(Locale.ROOT));
            key.putObject("Sum")
                    .put("type", "tendermint.crypto.PublicKey_" + type)
                    .putObject("value")
                    .put(field.getName(), base64((ByteString) bytes));
        });
        return json.put("power", Long.toString(validator.getPower()));
    }

    /** The sections that are present, each with all its fields under their names in Protobuf. */
    static ObjectNode params(ConsensusParams params) {
        ObjectNode json = Json.object();
        params.getAllFields().forEach((section, content) -> {
            ObjectNode fields = json.putObject(section.getName());
            section.getMessageType()
                    .getFields()
                    .forEach(field -> fields.set(field.getName(), param(((Message) content).getField(field))));
        });
        return json;
    }

    private static JsonNode param(Object value) {
        if (value instanceof List<?> items) {
            return CometWire.lazyArray(items, AbciJson::param);
        }
        if (value instanceof Duration duration) {
            return param(TimeUnit.SECONDS.toNanos(duration.getSeconds()) + duration.getNanos());
        }
        return StringNode.valueOf(value.toString());
    }
}
