package io.quorate.system.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.Rpc;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** sign-in.md and access-log.md, on a production chain. */
class SignInCommandsTest {
    @TempDir
    Path directory;

    private static Optional<String> jwt(JWSAlgorithm algorithm, JWSSigner signer, Map<String, Object> changes)
            throws JOSEException {
        Map<String, Object> claims = new HashMap<>(Map.of(
                "iss",
                "cluster.local",
                "aud",
                "quorate:alice",
                "sub",
                "shop:api",
                "exp",
                Instant.now().getEpochSecond() + 600));
        claims.putAll(changes);
        JWSObject jwt = new JWSObject(new JWSHeader(algorithm), new Payload(claims));
        jwt.sign(signer);
        return Optional.of(jwt.serialize());
    }

    private static String run(String line) {
        CommandResult result = CommandResult.of(line.split(" "));
        return result.status() + " " + result.out() + result.err();
    }

    @Test
    void aServiceAppendsWithItsJwtWhileAnotherIssuerHangs() throws Exception {
        RSAKey key = new RSAKeyGenerator(2_048).generate();
        JWSSigner signer = new RSASSASigner(key);
        Files.writeString(directory.resolve("keys.json"), new JWKSet(key).toString());
        try (ServerSocket silent = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            String hanging = "http://127.0.0.1:" + silent.getLocalPort();
            Path issuers = Files.writeString(directory.resolve("issuers.toml"), """
                    [hanging]
                    url = "%s"
                    audience = "quorate:alice"
                    [cluster]
                    url = "cluster.local"
                    audience = "quorate:alice"
                    keys = "keys.json"
                    """.formatted(hanging));
            try (InProcessCluster cluster = InProcessCluster.in(directory)
                    .validators("alice")
                    .production()
                    .setting("rpc-issuers-file", issuers.toString())
                    .setting("access-log", directory.resolve("access").toString())
                    .start()) {
                String node =
                        " --rpc " + cluster.node("alice").rpcUrl() + " --rpc-token-file " + cluster.tokenFile("alice");
                String create = "token create shop --scope append:orders" + node + " --issuer cluster";
                assertThat(run(create)).startsWith("2").contains("together with --subject");
                assertThat(run(create + " --claim team")).startsWith("2").contains("NAME=VALUE");
                assertThat(run(create + " --subject shop:api --out -"))
                        .startsWith("2")
                        .contains("leave out --out");
                assertThat(run(create + " --subject shop:api")).startsWith("0").doesNotContain("secret");
                assertThat(run("token list" + node)).contains("for JWTs of cluster with sub=shop:api");

                Rpc rpc = new Rpc(cluster.node("alice"));
                Map<String, String> entry = Map.of("log", "orders", "data", "first");
                assertThat(rpc.with(jwt(JWSAlgorithm.PS256, signer, Map.of()))
                                .result("log.append", entry)
                                .path("log")
                                .asString())
                        .isEqualTo("alice/orders");
                String append = Rpc.body("log.append", entry);
                for (Map.Entry<String, Object> wrong : Map.<String, Object>of(
                                "iss", "other", "aud", "quorate:bob", "sub", "shop", "exp", 1, "nbf", 4_000_000_000L)
                        .entrySet()) {
                    assertThat(rpc.with(jwt(JWSAlgorithm.RS256, signer, Map.ofEntries(wrong)))
                                    .post(append)
                                    .status())
                            .as(wrong.getKey())
                            .isEqualTo(401);
                }
                JWSSigner symmetric = new MACSigner(key.toPublicKey().getEncoded());
                assertThat(rpc.with(jwt(JWSAlgorithm.HS256, symmetric, Map.of()))
                                .post(append)
                                .status())
                        .isEqualTo(401);
                assertThat(rpc.with(jwt(JWSAlgorithm.RS256, signer, Map.of("iss", hanging)))
                                .postOnce(append)
                                .body())
                        .contains("has not got the JWT's key");
            }
            List<String> lines = Files.readAllLines(directory.resolve("access/access.log"));
            assertThat(lines)
                    .filteredOn(line -> line.contains("log.append"))
                    .singleElement()
                    .asString()
                    .contains("\"token\":\"shop\",\"subject\":\"shop:api\"", "\"log\":\"alice/orders\"", "\"index\":")
                    .containsPattern("\"height\":\\d+,\"txId\":\"\\p{XDigit}{64}\"");
            assertThat(String.join("\n", lines))
                    .contains("jwt_audience", "jwt_unchecked")
                    .doesNotContain("eyJ", "first");
        }
    }
}
