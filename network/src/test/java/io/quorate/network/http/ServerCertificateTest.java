package io.quorate.network.http;

import static io.quorate.network.http.StoredPem.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** rpc-access.md, TLS: which files a server accepts. */
class ServerCertificateTest {
    private static final String RSA_KEY = read("rsa-pkcs1");

    @ParameterizedTest
    @CsvSource({
        "rsa-chain, rsa-pkcs8",
        "rsa-chain, rsa-pkcs1",
        "ec-chain, ec-pkcs8",
        "ec-chain, ec-sec1",
        "ec-chain, ec-sec1-parameters"
    })
    @Tag("full")
    void theUsualFormsOfKeysAreAcceptedAloneAndInOneFileWithTheChain(String chainFile, String keyFile) {
        String chain = read(chainFile);
        String key = read(keyFile);
        String windows = ("Bag Attributes\n    friendlyName: node\n" + chain + key).replace("\n", "\r\n");

        assertThat(subjects(ServerCertificate.parse(chain, key))).startsWith("CN=localhost");
        for (String both : List.of(chain + key, key + chain, windows)) {
            assertThat(subjects(ServerCertificate.parse(both, both))).startsWith("CN=localhost");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "ec-pkcs8-encrypted, the key is encrypted: decrypt it with openssl pkey",
        "ec-sec1-encrypted, the key is encrypted: decrypt it with openssl pkey",
        "ed25519-pkcs8, unsupported type: use RSA or EC",
        "rsa-pkcs1, does not belong to the certificate",
        "ec-chain, has no private key"
    })
    void anUnusableKeyIsRefusedWithItsReason(String keyFile, String reason) {
        assertRefused(read("ec-chain"), read(keyFile), reason);
    }

    @Test
    void damagedFilesAreRefused() {
        String chain = read("rsa-chain");

        assertRefused(chain.substring(0, chain.length() - 100), RSA_KEY, "certificate file is incomplete");
        assertRefused(chain, RSA_KEY.substring(0, 500), "key file is incomplete");
        assertRefused(chain, RSA_KEY.replace("RSA PRIVATE", "EC PRIVATE"), "the key is damaged");
        assertRefused(chain, RSA_KEY.replace("RSA PRIVATE", "PRIVATE"), "the key is damaged");
        assertRefused(chain, RSA_KEY.replace("RSA PRIVATE", "OPENSSH PRIVATE"), "unsupported format");
    }

    @Test
    void aChainInAnotherOrderOrWithDuplicatesIsServedInOrder() {
        for (String chain : List.of(rsaChain(3, 2, 1, 0), rsaChain(0, 2, 3, 1), rsaChain(0, 0, 1, 2, 3, 1))) {
            assertThat(subjects(ServerCertificate.parse(chain, RSA_KEY)))
                    .containsExactly("CN=localhost", "CN=issuing", "CN=policy", "CN=root");
        }
    }

    @Test
    void aGapInTheChainIsNamed() {
        assertRefused(rsaChain(0, 1, 3), RSA_KEY, "add the certificate of CN=policy");
    }

    @Test
    void aChainExpiresWithAnyOfItsCertificates() {
        X509Certificate first =
                ServerCertificate.parse(read("rsa-chain"), RSA_KEY).firstToExpire();

        assertThat(first.getSubjectX500Principal().getName()).isEqualTo("CN=issuing");
    }

    private static String rsaChain(int... positions) {
        String[] blocks = read("rsa-chain").split("(?=-----BEGIN)", -1);
        return IntStream.of(positions).mapToObj(position -> blocks[position]).collect(Collectors.joining());
    }

    private static List<String> subjects(ServerCertificate certificate) {
        return certificate.chain().stream()
                .map(each -> each.getSubjectX500Principal().getName())
                .toList();
    }

    private static void assertRefused(String chain, String key, String reason) {
        assertThatThrownBy(() -> ServerCertificate.parse(chain, key))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason)
                .hasMessageNotContaining(key.lines().toList().get(1));
    }
}
