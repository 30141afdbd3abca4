package io.quorate.apps.abci.genesis;

import com.google.protobuf.ByteString;
import io.quorate.api.json.Json;
import io.quorate.apps.abci.proto.AbciProto.ValidatorPower;
import io.quorate.crypto.hash.Sha256;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Locale;
import tools.jackson.databind.node.ObjectNode;

/**
 * A validator in an application's genesis file.
 *
 * @param address in upper-case hexadecimal
 * @param json its form in CometBFT's file
 */
record CometValidator(String address, ValidatorPower update, ObjectNode json) {
    /** The order in which CometBFT passes validators to InitChain. */
    static final Comparator<CometValidator> ORDER = Comparator.<CometValidator>comparingLong(
                    each -> -each.update().getPower())
            .thenComparing(CometValidator::address);

    private static final int ADDRESS_BYTES = 20;
    private static final long MAX_POWER = Long.MAX_VALUE / 8;

    static CometValidator read(GenesisField validator) {
        GenesisField type = validator.get("pub_key").get("type");
        GenesisField value = validator.get("pub_key").get("value");
        ValidatorPower.Key.Builder key = ValidatorPower.Key.newBuilder();
        switch (type.text()) {
            case "tendermint/PubKeyEd25519" -> key.setEd25519(bytes(value, 32));
            case "tendermint/PubKeySecp256k1" -> key.setSecp256K1(bytes(value, 33));
            case "tendermint/PubKeySecp256k1eth" -> key.setSecp256K1Eth(bytes(value, 33));
            case "cometbft/PubKeyBls12_381" -> key.setBls12381(bytes(value, 96));
            case "cometbft/PubKeyMlDsa65" -> key.setMldsa65(bytes(value, 1_952));
            default -> type.require(false, "must be a key type of CometBFT, such as tendermint/PubKeyEd25519");
        }
        GenesisField given = validator.get("address");
        String address = given.text().toUpperCase(Locale.ROOT);
        if (key.hasSecp256K1() || key.hasSecp256K1Eth()) {
            // Their addresses need hash functions that we do not have.
            given.require(given.hex().size() == ADDRESS_BYTES, "must be given for this type of key, with 20 bytes");
        } else {
            String derived = HexFormat.of()
                    .withUpperCase()
                    .formatHex(Sha256.hash(value.base64().toByteArray()).toBytes(), 0, ADDRESS_BYTES);
            given.require(address.isEmpty() || address.equals(derived), "must be that of the key, " + derived);
            address = derived;
        }
        long power = validator.get("power").number(1, MAX_POWER);
        ObjectNode json = Json.object().put("address", address);
        json.set("pub_key", validator.get("pub_key").json());
        json.put("power", Long.toString(power))
                .put("name", validator.get("name").text());
        return new CometValidator(
                address,
                ValidatorPower.newBuilder().setPubKey(key).setPower(power).build(),
                json);
    }

    private static ByteString bytes(GenesisField key, int length) {
        key.require(key.base64().size() == length, "must have " + length + " bytes");
        return key.base64();
    }
}
