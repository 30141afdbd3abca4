package io.quorate.apps.abci.genesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.TextFormat;
import io.quorate.apps.abci.proto.AbciProto.InitChainRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ApplicationGenesisTest {
    private static final String HEAD = "'genesis_time':'2025-01-01T01:00:00.000000007+01:00','chain_id':'shop'";
    private static final String PARAMS =
            "{'block':{'max_bytes':'500'},'evidence':{'max_age_num_blocks':'2','max_age_duration':'3000000004'},'validator':{'pub_key_types':['ed25519']}}";

    /** The request enters the attested digest, so it must never change. */
    @Test
    void withoutAFileTheRequestDependsOnlyOnTheLog() throws IOException {
        assertThat(ApplicationGenesis.ofLog("@shop").request())
                .isEqualTo(TextFormat.parse("""
                time { seconds: 1735689600 } chain_id: 'shop' initial_height: 1
                consensus_params {
                  block { max_bytes: 22020096 max_gas: -1 }
                  evidence { max_age_num_blocks: 100000 max_age_duration { seconds: 172800 } max_bytes: 1048576 }
                  validator { pub_key_types: 'ed25519' } version {} abci {} authority {}
                }""", InitChainRequest.class));
        assertThat(ApplicationGenesis.ofLog("@" + "a".repeat(64)).request().getChainId())
                .hasSize(50);
    }

    @Test
    void aParameterThatIsAbsentAmongOthersIsZero() throws IOException {
        assertThat(parse("'initial_height':'0','app_state':null,'consensus_params':" + PARAMS)
                        .request())
                .isEqualTo(TextFormat.parse("""
                time { seconds: 1735689600 nanos: 7 } chain_id: 'shop' initial_height: 1
                consensus_params {
                  block { max_bytes: 500 } evidence { max_age_num_blocks: 2 max_age_duration { seconds: 3 nanos: 4 } }
                  validator { pub_key_types: 'ed25519' } version {} abci {} authority {}
                }""", InitChainRequest.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{ \"z\" :1.50,\n\"ä\": [\"\\u0041}\"] }", "[ ]", "\"a\\\"b\"", "12", "true"})
    void theStateKeepsItsBytes(String state) {
        for (String rest : List.of("", " ", " ,'initial_height':1")) {
            assertThat(parse("'ö':0,'app_state' : " + state + rest)
                            .request()
                            .getAppStateBytes()
                            .toStringUtf8())
                    .isEqualTo(state);
        }
    }

    @Test
    void theFormOfTheSdkGivesTheSameResult() {
        String validators = "'validators':[" + validator(1, 5) + "]";
        ApplicationGenesis sdk = parse("'initial_height':7,'app_hash':'q80=','app_state':{ },'consensus':{'params':"
                + PARAMS + "," + validators + "}");

        assertThat(sdk)
                .isEqualTo(parse("'initial_height':'7','app_hash':'abcd','app_state':{ },'consensus_params':" + PARAMS
                        + "," + validators));
        assertThat(sdk.validators().findValuesAsString("address"))
                .containsExactly("72CD6E8422C407FB6D098690F1130B7DED7EC2F7");
    }

    @Test
    void validatorsAreOrderedByFallingPowerAndThenByAddress() {
        assertThat(parse("'validators':[" + validator(1, 5) + "," + validator(2, 9) + "," + validator(3, 5) + "]")
                        .request()
                        .getValidatorsList())
                .map(each -> (int) each.getPubKey().getEd25519().byteAt(0))
                .containsExactly(2, 3, 1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        'chain_id':null                       | chain_id is missing
        'genesis_time':null                   | genesis_time must be a time
        'genesis_time':'0001-01-01T00:00:00Z' | genesis_time must be a time
        'initial_height':1.5                  | initial_height must be an integer from 0
        'app_hash':'xy'                       | app_hash must be hexadecimal
        'consensus_params':{}                 | consensus_params.block.max_bytes must be positive
        'consensus':{'params':{'abci':{'vote_extensions_enable_height':'1'}}} | does not support vote extensions
        'validators':{}                       | validators must be an array
        'validators':[{}]                     | validators[0].pub_key.type must be
        'validators':[ONE,ONE]                | must not list a validator twice
        'app_state':{                         | not valid JSON: see line 1
        'a':1}{                               | one JSON object
        """)
    void aBadValueIsNamed(String fields, String message) {
        assertThatThrownBy(() -> parse(fields.replace("ONE", validator(1, 1))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "UTF-16LE", "UTF-32"})
    void aFileInAnotherEncodingIsRefused(String encoding) throws IOException {
        byte[] file = "{\"app_state\":{}}".getBytes(encoding);

        assertThatThrownBy(() -> ApplicationGenesis.parse(file))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("UTF-8");
    }

    @Test
    void ofTwoStatesTheLastCountsEvenIfItIsNull() {
        assertThat(parse("'app_state':1,'app_state':null")).isEqualTo(parse("'app_state':null"));
    }

    private static String validator(int fill, int power) {
        byte[] key = new byte[32];
        Arrays.fill(key, (byte) fill);
        return "{'power':'" + power + "','pub_key':{'type':'tendermint/PubKeyEd25519','value':'"
                + Base64.getEncoder().encodeToString(key) + "'}}";
    }

    private static ApplicationGenesis parse(String fields) {
        return ApplicationGenesis.parse(
                ("{" + HEAD + "," + fields + "}").replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }
}
