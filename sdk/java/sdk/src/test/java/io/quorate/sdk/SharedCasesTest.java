package io.quorate.sdk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.http.HttpRoute;
import io.quorate.api.http.ProxyException;
import io.quorate.api.http.TrustedNetwork;
import io.quorate.api.json.Json;
import io.quorate.apps.log.client.LogPosition;
import io.quorate.client.RpcConnection;
import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.protocol.types.ChainId;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The cases that all four clients share (sdk/input-cases.json). No test contacts a host that they name. */
class SharedCasesTest {
    private static final String TOKEN = "0123456789abcdef";
    private static final Path GENESIS = Path.of("../../../config/chains/dev.json");

    @TempDir
    private Path directory = Path.of("");

    private static Stream<JsonNode> cases(String section) throws IOException {
        return Json.read(Files.readAllBytes(Path.of("../../input-cases.json")))
                .required(section)
                .required("cases")
                .valueStream();
    }

    private static Stream<DynamicTest> each(String section, ThrowingConsumer<JsonNode> test) throws IOException {
        return DynamicTest.stream(cases(section), JsonNode::toString, test::acceptThrows);
    }

    private static String text(JsonNode given, String key) {
        return given.path(key).asString();
    }

    private static Map<String, String> environment(JsonNode given) {
        Map<String, String> environment = new TreeMap<>();
        given.path("environment").forEachEntry((name, value) -> environment.put(name, value.asString()));
        return environment;
    }

    private static String saved(String text, JsonNode form) {
        return text(form, "before") + text.replace("\n", text(form, "lineEnd")) + text(form, "after");
    }

    private Path file(byte[] content) throws IOException {
        Path file = directory.resolve("file");
        PrivateFile.replace(file, content);
        return file;
    }

    private Path file(String text, JsonNode form) throws IOException {
        return file(saved(text, form).getBytes(text(form, "encoding")));
    }

    private static QuorateBuilder builder() {
        return Quorate.builder().developmentChain("dev");
    }

    private static void isRefusedUnless(boolean valid, ThrowingCallable call, String... parts) {
        if (valid) {
            assertThat(catchThrowable(call)).isNull();
        } else {
            assertThatIllegalArgumentException()
                    .isThrownBy(call)
                    .withMessageContainingAll(parts)
                    .withMessageNotContaining(TOKEN);
        }
    }

    private static void assertSendsTheToken(QuorateBuilder builder, JsonNode formOfUrl) throws IOException {
        try (ScriptedNode node = new ScriptedNode(404, "no");
                Quorate quorate = builder.urls(saved(node.url(), formOfUrl)).build()) {
            assertThatThrownBy(() -> quorate.store().get("alice/a")).isInstanceOf(QuorateException.class);
            assertThat(node.tokens).containsExactly("Bearer " + TOKEN);
        }
    }

    @TestFactory
    Stream<DynamicTest> urls() throws IOException {
        return each(
                "urls",
                given -> isRefusedUnless(
                        given.path("valid").asBoolean(), () -> builder().urls(text(given, "url")), "URL"));
    }

    @TestFactory
    Stream<DynamicTest> aTokenGoesInClearOnlyToLoopbackOrATrustedNetwork() throws IOException {
        return each("tokensInClear", given -> {
            URI url = new RpcConnection.Node(text(given, "url"), Optional.empty()).url();
            boolean sent = given.path("sent").asBoolean();
            // A test cannot change the environment of its own process.
            if (given.has("environment") && !given.has("trustedNetwork")) {
                assertThat(TrustedNetwork.isNeededFor(url, environment(given))).isNotEqualTo(sent);
                return;
            }
            QuorateBuilder builder = builder()
                    .urls("https://first.example", text(given, "url"))
                    .trustedNetwork(given.has("trustedNetwork"));
            builder.build().close();
            isRefusedUnless(
                    sent,
                    () -> builder.token(TOKEN).build().close(),
                    url.getAuthority(),
                    "https://",
                    "trustedNetwork",
                    "QUORATE_CLIENT_TRUSTED_NETWORK");
        });
    }

    @TestFactory
    Stream<DynamicTest> proxyVariables() throws IOException {
        return each("proxyVariables", given -> {
            HttpRoute route = new HttpRoute(URI.create(text(given, "url")), environment(given));
            if (given.has("error")) {
                assertIsUnusable(route, text(given, "error"));
                return;
            }
            assertThat(route.proxy().map(name -> name.split(" ", -1)[2]).orElse("direct"))
                    .isEqualTo(text(given, "route"));
            assertThat(Optional.ofNullable(route.post(new byte[0]).getFirstHeader("Proxy-Authorization"))
                            .map(header -> header.getValue().substring("Basic ".length()))
                            .map(login -> new String(Base64.getDecoder().decode(login), UTF_8))
                            .orElse(""))
                    .isEqualTo(text(given, "login"));
        });
    }

    private static void assertIsUnusable(HttpRoute route, String message) {
        assertThatThrownBy(route::tunnelRequest)
                .isInstanceOfSatisfying(
                        ProxyException.class, e -> assertThat(e.isPermanent()).isTrue())
                .hasMessageContaining(message)
                .hasMessageNotContaining("secret");
    }

    @TestFactory
    Stream<DynamicTest> noProxy() throws IOException {
        return each("noProxy", given -> {
            HttpRoute route = new HttpRoute(
                    URI.create(text(given, "url")),
                    Map.of("HTTP_PROXY", "proxy", "HTTPS_PROXY", "proxy", "NO_PROXY", text(given, "list")));
            switch (text(given, "route")) {
                case "error" -> assertIsUnusable(route, "NO_PROXY has the entry");
                case "direct" -> assertThat(route.proxy()).isEmpty();
                default -> assertThat(route.proxy().orElseThrow()).startsWith("the proxy proxy:1080");
            }
        });
    }

    @TestFactory
    Stream<DynamicTest> filesAndTextsAsPeopleSaveThem() throws IOException {
        String certificate = text(cases("certificates").findFirst().orElseThrow(), "text");
        ChainId chain = GenesisFormat.read(GENESIS).chain();
        return each("forms", form -> {
            Path genesis = file(Files.readString(GENESIS).strip(), form);
            assertThat(GenesisFormat.read(genesis).chain()).isEqualTo(chain);
            assertThat(GenesisFormat.parse(Files.readAllBytes(genesis), "text").chain())
                    .isEqualTo(chain);
            assertSendsTheToken(builder().token(saved(TOKEN, form)), form);
            boolean isUtf8 = text(form, "encoding").equals("UTF-8");
            isRefusedUnless(isUtf8, () -> assertSendsTheToken(builder().tokenFile(file(TOKEN, form)), form), "UTF-16");
            isRefusedUnless(isUtf8, () -> builder().caFile(file(certificate, form)), "UTF-16");
        });
    }

    @TestFactory
    Stream<DynamicTest> tokens() throws IOException {
        return each("tokens", given -> {
            String text = text(given, "text");
            JsonNode plain = Json.object();
            isRefusedUnless(
                    given.has("result"), () -> assertSendsTheToken(builder().token(text), plain), "token");
            isRefusedUnless(
                    given.has("result"),
                    () -> assertSendsTheToken(builder().tokenFile(file(text.getBytes(UTF_8))), plain),
                    "token");
        });
    }

    @TestFactory
    Stream<DynamicTest> positions() throws IOException {
        return each(
                "positions",
                given -> cases("forms")
                        .map(form -> saved(text(given, "text"), form))
                        .forEach(text -> isRefusedUnless(
                                given.has("result"),
                                () -> assertThat(LogPosition.parse(text)).hasToString(text(given, "result")),
                                "position")));
    }

    @TestFactory
    Stream<DynamicTest> trustedBlocks() throws IOException {
        return each(
                "blocks",
                given -> cases("forms")
                        .map(form -> saved(text(given, "text"), form))
                        .forEach(text -> isRefusedUnless(
                                given.has("result"), () -> builder().trustedBlock(text), "HEIGHT:ID")));
    }
}
