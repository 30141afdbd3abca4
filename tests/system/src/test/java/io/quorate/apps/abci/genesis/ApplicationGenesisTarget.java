package io.quorate.apps.abci.genesis;

import static io.quorate.system.fuzz.Oracles.decoded;
import static io.quorate.system.fuzz.Oracles.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.system.fuzz.FuzzTarget;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The genesis files of ABCI applications, in the forms of CometBFT and of the Cosmos SDK. */
public final class ApplicationGenesisTarget implements FuzzTarget {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Override
    public List<byte[]> seeds() {
        String params = """
                {"block":{"max_bytes":"500","max_gas":-1},"evidence":{"max_age_num_blocks":2,"max_age_duration":3},
                 "validator":{"pub_key_types":["ed25519"]},"abci":{"vote_extensions_enable_height":0}},
                "validators":[{"power":5,"name":"v","pub_key":{"type":"tendermint/PubKeyEd25519","value":"%1$s="}},
                 {"power":5,"address":"%1$.40s","pub_key":{"type":"tendermint/PubKeySecp256k1","value":"%1$sA"}}]
                """.formatted("A".repeat(43));
        return Stream.of(
                        "'app_state':12 ,'initial_height':'7'",
                        "'app_state':{'ä':[1.5]},'app_hash':'abcd','consensus_params':" + params,
                        "'app_state':'text','app_hash':'q80=','consensus':{'params':" + params + "}")
                .map(fields -> "{'genesis_time':'2025-01-01T01:00:00.7+01:00','chain_id':'shop'," + fields + "}")
                .flatMap(file -> Stream.of(file, "\uFEFF" + file))
                .map(file -> file.replace('\'', '"').getBytes(UTF_8))
                .toList();
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        Optional<ApplicationGenesis> genesis = decoded(() -> ApplicationGenesis.parse(input));
        if (genesis.isEmpty()) {
            return false;
        }
        JsonNode expected = JSON.readTree(input).path("app_state");
        byte[] state = genesis.get().request().getAppStateBytes().toByteArray();
        require(
                expected.isNull() ? state.length == 0 : JSON.readTree(state).equals(expected),
                "the application gets the file's state");
        return true;
    }
}
