package io.quorate.apps.abci.genesis;

import com.google.protobuf.Duration;
import io.quorate.api.json.Json;
import io.quorate.apps.abci.proto.AbciProto.ConsensusParams;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads consensus parameters, within CometBFT's bounds. */
final class GenesisParams {
    private static final long MAX_BLOCK_BYTES = 100 << 20;
    private static final long NANOS = 1_000_000_000;

    /** Those of CometBFT 0.38. */
    private static final String DEFAULTS = """
            {"block": {"max_bytes": "22020096", "max_gas": "-1"},
             "evidence": {"max_age_num_blocks": "100000", "max_age_duration": "172800000000000",
                          "max_bytes": "1048576"},
             "validator": {"pub_key_types": ["ed25519"]}}""";

    private GenesisParams() {}

    /** As in CometBFT, the defaults apply only if the parameters are absent as a whole. */
    static ConsensusParams read(GenesisField params) {
        if (params.isAbsent()) {
            return read(new GenesisField(params.path(), Json.read(DEFAULTS.getBytes(StandardCharsets.UTF_8))));
        }
        // CometBFT 1.0 has moved this parameter.
        for (String section : List.of("abci", "feature")) {
            GenesisField height = params.get(section).get("vote_extensions_enable_height");
            height.require(
                    height.number(0, Long.MAX_VALUE) == 0,
                    "must be 0, because the adapter does not support vote extensions");
        }
        GenesisField size = params.get("block").get("max_bytes");
        long maxBytes = size.number(-1, MAX_BLOCK_BYTES);
        size.require(maxBytes != 0, "must be positive, or -1 for no limit");
        GenesisField evidence = params.get("evidence");
        long age = evidence.get("max_age_duration").number(1, Long.MAX_VALUE);
        GenesisField types = params.get("validator").get("pub_key_types");
        types.require(!types.items().isEmpty(), "must list at least one type, such as ed25519");

        ConsensusParams.Builder result = ConsensusParams.newBuilder();
        result.getBlockBuilder()
                .setMaxBytes(maxBytes)
                .setMaxGas(params.get("block").get("max_gas").number(-1, Long.MAX_VALUE));
        result.getEvidenceBuilder()
                .setMaxAgeNumBlocks(evidence.get("max_age_num_blocks").number(1, Long.MAX_VALUE))
                .setMaxAgeDuration(Duration.newBuilder().setSeconds(age / NANOS).setNanos((int) (age % NANOS)))
                .setMaxBytes(evidence.get("max_bytes").number(0, maxBytes < 0 ? MAX_BLOCK_BYTES : maxBytes));
        types.items().forEach(type -> result.getValidatorBuilder().addPubKeyTypes(type.text()));
        result.getVersionBuilder().setApp(params.get("version").get("app").number(0, Long.MAX_VALUE));
        result.getAuthorityBuilder()
                .setAuthority(params.get("authority").get("authority").text());
        return result.setAbci(ConsensusParams.AbciSection.getDefaultInstance()).build();
    }
}
