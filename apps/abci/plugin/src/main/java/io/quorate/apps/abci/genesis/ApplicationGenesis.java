package io.quorate.apps.abci.genesis;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import io.quorate.api.json.Json;
import io.quorate.apps.abci.proto.AbciProto.ConsensusParams;
import io.quorate.apps.abci.proto.AbciProto.InitChainRequest;
import io.quorate.crypto.file.TextFile;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * An application's genesis file, in the form of CometBFT or in that of the Cosmos SDK.
 *
 * @param request what CometBFT would pass to InitChain
 * @param appHash the file's app hash, usually empty
 * @param validators the file's validators as JSON, with their addresses and names, which the request lacks
 */
public record ApplicationGenesis(InitChainRequest request, ByteString appHash, JsonNode validators) {
    private static final int MAX_FILE_BYTES = 32 << 20;
    private static final int MAX_CHAIN_ID = 50;

    /** The genesis of an application without a file, which depends only on its log, {@code @NAME}. */
    public static ApplicationGenesis ofLog(String log) {
        String chain = log.substring(1, Math.min(log.length(), 1 + MAX_CHAIN_ID));
        return of(Json.object().put("genesis_time", "2025-01-01T00:00:00Z").put("chain_id", chain), ByteString.EMPTY);
    }

    /**
     * Reads a file of up to 32 MiB.
     *
     * @param option names the file in errors
     * @throws OperatorException if the file cannot be read, or is invalid
     */
    public static ApplicationGenesis read(String option, Path file) {
        byte[] bytes =
                FileErrors.explain("cannot read " + option + " " + file, () -> TextFile.read(file, MAX_FILE_BYTES));
        return OperatorException.check(option + " " + file + ": ", () -> parse(bytes));
    }

    /** Applications hash or compare their state's bytes, so these are cut out of the file, and never encoded again. */
    static ApplicationGenesis parse(byte[] file) {
        ObjectNode fields = Json.object();
        ByteString state = ByteString.EMPTY;
        try (JsonParser parser = new ObjectMapper().createParser(file)) {
            boolean isObject = parser.nextToken() == JsonToken.START_OBJECT;
            // Jackson also reads UTF-16 and UTF-32, but then knows no offsets of bytes.
            if (parser.currentLocation().getByteOffset() < 0) {
                throw new IllegalArgumentException("it must be encoded in UTF-8");
            }
            while (isObject && parser.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = parser.currentName();
                boolean isNull = parser.nextToken() == JsonToken.VALUE_NULL;
                if (name.equals("app_state")) {
                    int start = (int) parser.currentTokenLocation().getByteOffset();
                    parser.skipChildren().finishToken();
                    state = isNull
                            ? ByteString.EMPTY
                            : ByteString.copyFrom(
                                    file, start, (int) parser.currentLocation().getByteOffset() - start);
                } else {
                    fields.set(name, parser.readValueAsTree());
                }
            }
            if (!isObject || parser.nextToken() != null) {
                throw new IllegalArgumentException("it must contain one JSON object");
            }
        } catch (JacksonException e) {
            throw new IllegalArgumentException(
                    e.getLocation() != null
                            ? "it is not valid JSON: see line "
                                    + e.getLocation().getLineNr()
                            : "it cannot be read as JSON: " + e.getOriginalMessage(),
                    e);
        }
        return of(fields, state);
    }

    private static ApplicationGenesis of(ObjectNode fields, ByteString state) {
        GenesisField root = new GenesisField("", fields);
        GenesisField chain = root.get("chain_id");
        chain.require(
                !chain.text().isEmpty(),
                "is missing: give the application's genesis file, in the form of CometBFT or the Cosmos SDK");
        chain.require(
                ByteString.copyFromUtf8(chain.text()).size() <= MAX_CHAIN_ID,
                "must have at most " + MAX_CHAIN_ID + " bytes");
        Instant time = root.get("genesis_time").time();
        long height = Math.max(1, root.get("initial_height").number(0, Long.MAX_VALUE));
        GenesisField consensus = root.get("consensus");
        boolean sdk = !consensus.isAbsent();
        ByteString appHash =
                sdk ? root.get("app_hash").base64() : root.get("app_hash").hex();
        ConsensusParams params = GenesisParams.read(sdk ? consensus.get("params") : root.get("consensus_params"));
        GenesisField listed = (sdk ? consensus : root).get("validators");
        List<CometValidator> validators =
                listed.items().stream().map(CometValidator::read).toList();
        listed.require(
                validators.stream().map(CometValidator::address).distinct().count() == validators.size(),
                "must not list a validator twice");

        InitChainRequest request = InitChainRequest.newBuilder()
                .setTime(
                        Timestamp.newBuilder().setSeconds(time.getEpochSecond()).setNanos(time.getNano()))
                .setChainId(chain.text())
                .setConsensusParams(params)
                .addAllValidators(validators.stream()
                        .sorted(CometValidator.ORDER)
                        .map(CometValidator::update)
                        .toList())
                .setAppStateBytes(state)
                .setInitialHeight(height)
                .build();
        return new ApplicationGenesis(
                request,
                appHash,
                Json.array()
                        .addAll(validators.stream().map(CometValidator::json).toList()));
    }
}
