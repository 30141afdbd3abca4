package io.quorate.system.nightly.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.rpc.TestIssuer;
import io.quorate.system.harness.Manifest;
import io.quorate.system.harness.ReleaseProgram;
import io.quorate.system.harness.TestNetwork;
import io.quorate.system.harness.TestNode;
import io.quorate.system.support.Rpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** sign-in.md, Going back to 0.7.0: that release runs on the tokens that this one has written. */
class IssuerTokensTest {
    private static final String MANIFEST = """
            defaults = { release = "previous" }
            nodes = { validator-1 = {} }
            """;

    @TempDir
    Path directory;

    @AutoClose
    private TestIssuer issuer;

    @AutoClose
    private TestNetwork network;

    private TestNode node;

    @Test
    void thePreviousReleaseIgnoresThemAndLeavesThemAsTheyAre() throws Exception {
        issuer = new TestIssuer(Optional.empty());
        network = new TestNetwork(Manifest.parse(MANIFEST), directory);
        node = network.validators().getFirst();
        ReleaseProgram previous = network.release("previous");
        ReleaseProgram current = network.release("current");
        Path issuers = Files.writeString(
                directory.resolve("issuers.toml"),
                "[company]\nurl = '" + issuer.url + "'\naudience = '" + TestIssuer.AUDIENCE + "'");
        Path settings = directory.resolve("net/validator-1/node.toml");
        String withoutIssuers = Files.readString(settings);
        String withIssuers = "rpc-issuers-file = '" + issuers + "'\n" + withoutIssuers;

        Files.writeString(settings, withIssuers);
        start(current);
        current.ask(node, "token create plain --scope read --out plain.token");
        for (String name : List.of("shop", "desk")) {
            current.ask(node, "token create " + name + " --scope read --issuer company --subject " + name);
        }
        current.ask(node, "token create shop --change --scope admin");
        assertSignsIn("shop");
        node.stop();

        node.use(previous);
        node.start();
        assertThat(node.awaitFailure()).contains("unknown", "rpc-issuers-file");
        Files.writeString(settings, withoutIssuers);
        start(previous);
        assertThat(names()).containsExactly("plain");
        assertThat(status(secret("plain"))).isEqualTo(200);
        assertThat(List.of(status(jwt("shop")), status("shop"), status("jwt:shop")))
                .containsOnly(401);
        assertThat(previous.run("token revoke shop " + String.join(" ", node.rpcOptions()))
                        .status())
                .isOne();
        previous.ask(node, "token revoke plain");
        previous.ask(node, "token create desk --scope read --out desk.token");
        node.stop();

        Files.writeString(settings, withIssuers);
        start(current);
        assertThat(names()).containsExactly("desk", "shop");
        assertSignsIn("shop");
        assertThat(status(secret("desk"))).isEqualTo(200);
        assertThat(status(jwt("desk")))
                .as("a JWT of the token whose name was taken")
                .isEqualTo(401);
        current.ask(node, "token revoke desk");
        node.stop();
        start(current);
        assertThat(names()).containsExactly("shop");
    }

    private void start(ReleaseProgram release) throws Exception {
        node.use(release);
        node.start();
        node.awaitReady();
    }

    private void assertSignsIn(String subject) throws Exception {
        assertThat(node.rpc()
                        .with(Optional.of(jwt(subject)))
                        .awaitResult("token.list", Map.of())
                        .toString())
                .contains(subject);
    }

    private List<String> names() throws InterruptedException {
        return node.rpc().result("token.list", Map.of()).findValuesAsString("name");
    }

    private String jwt(String subject) throws Exception {
        return issuer.jwt(claims -> claims.subject(subject));
    }

    private String secret(String name) throws IOException {
        return Files.readString(directory.resolve(name + ".token")).strip();
    }

    private int status(String token) throws IOException, InterruptedException {
        return node.rpc()
                .with(Optional.of(token))
                .post(Rpc.body("chain.head", Map.of()))
                .status();
    }
}
