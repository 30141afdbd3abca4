package io.quorate.api.module;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.Any;
import com.google.protobuf.Empty;
import com.google.protobuf.Field;
import com.google.protobuf.Int64Value;
import com.google.protobuf.Message;
import com.google.protobuf.Type;
import io.quorate.api.application.Applications;
import io.quorate.api.json.Json;
import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Result;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.values.KvCalls;
import io.quorate.modules.values.KvModule;
import io.quorate.protocol.types.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class ProtoJsonTest {
    private static JsonNode read(String text) {
        return Json.read(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aCallHasProtobufsMappingWithBytesInHex() {
        Message put = KvCalls.put("k", Bytes.ofText("v")).call();
        JsonNode json = read("{'put':{'key':'k','value':'76'}}");

        assertThat(ProtoJson.of(put)).isEqualTo(json);
        assertThat(ProtoJson.parse(KvModule.SCHEMA.call(), json)).isEqualTo(put);
        assertThat(ProtoJson.of(Int64Value.of(Long.MAX_VALUE))).isEqualTo(read("'9223372036854775807'"));
    }

    @Test
    void anErrorIsShortAndPrintableAndListsTheFields() {
        for (String wrong : List.of(
                "", "7", "[]", "{'put':7}", "{'put':{},'delete':{}}", "{'\\u001b" + "x".repeat(1_000) + "':1}")) {
            assertThatIllegalArgumentException()
                    .as(wrong)
                    .isThrownBy(() -> ProtoJson.parse(KvModule.SCHEMA.call(), read(wrong)))
                    .withMessageMatching("[ -~]{1,200}; expected \\{put: \\{key, value.*");
        }
    }

    /** Protobuf would encode it as a question mark, and the caller would sign another text than it gave. */
    @Test
    void anUnpairedSurrogateIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ProtoJson.parse(KvModule.SCHEMA.call(), read("{'delete':{'key':'\\ud800'}}")))
                .withMessageContaining("surrogate");
    }

    @Test
    void aResultIsDecodedWithTheSchemaOfItsModule() {
        assertThat(ProtoJson.ofResult(
                        Applications.modules().schemas(),
                        Result.of(
                                        KvModule.NAME,
                                        KvProto.Result.newBuilder()
                                                .setReplaced("k")
                                                .build())
                                .encode()))
                .isEqualTo(read("{'replaced':'k'}"));
    }

    @Test
    void valuesWithoutAJsonFormAreShownInHexadecimal() {
        assertThat(ProtoJson.of(Any.newBuilder().setTypeUrl("a/b").build())).isEqualTo(read("'0a03612f62'"));
        assertThat(ProtoJson.ofResult(Applications.modules().schemas(), new byte[] {-1}))
                .isEqualTo(read("'ff'"));
        assertThat(ProtoJson.ofResult(
                        Applications.modules().schemas(),
                        Result.of("x", Empty.getDefaultInstance()).encode()))
                .isEqualTo(read("'0a0178'"));
    }

    /** Each empty element takes two bytes, and about 200 as JSON. */
    @Test
    void aResultWhoseJsonWouldNotFitIntoANotificationIsHexadecimal() {
        Type none = Type.getDefaultInstance();
        Type result = Type.newBuilder()
                .addAllFields(Collections.nCopies(30_000, Field.getDefaultInstance()))
                .build();
        ModuleSchemas schemas = ModuleSchemas.of(List.of(ModuleSchema.of("m", 1, none, none, none, none)));

        JsonNode json = ProtoJson.ofResult(schemas, Result.of("m", result).encode());

        assertThat(json.toString().length()).isLessThan(1 << 20);
        assertThat(json.stringValue()).isEqualTo(HexFormat.of().formatHex(result.toByteArray()));
    }

    @Test
    void bytesAreHexUnderEitherNameOfAFieldAndTextIsUnchanged() {
        Message delete = ProtoJson.parse(KvModule.SCHEMA.call(), read("{'delete':{'key':'abcd','if_value':'ABCD'}}"));

        assertThat(ProtoJson.of(delete)).isEqualTo(read("{'delete':{'key':'abcd','ifValue':'abcd'}}"));
    }

    @Test
    void noOtherSpellingOfBytesIsAccepted() {
        for (String wrong : List.of("'dg=='", "'0x76'", "'767'", "7676", "true", "['7676']")) {
            assertThatIllegalArgumentException()
                    .as(wrong)
                    .isThrownBy(() -> ProtoJson.parse(KvModule.SCHEMA.call(), read("{'put':{'value':" + wrong + "}}")))
                    .withMessageStartingWith("value must be ");
        }
    }
}
