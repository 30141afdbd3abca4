package io.quorate.node.config;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.genesis.DevelopmentChains;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Genesis;
import java.nio.charset.StandardCharsets;

/** Edits and parses the genesis file of a development chain. */
public abstract class GenesisFileFixture {
    protected static final String LOCAL = withoutMemberFiles("local");

    /** A built-in chain in a form that a test can edit without breaking the signatures of member files. */
    protected static String withoutMemberFiles(String chain) {
        return new String(DevelopmentChains.bytes(chain), StandardCharsets.UTF_8)
                .replaceAll("(?s),\\s+\"file\" : \\{.*?\\[ ]\\s+}", "");
    }

    protected static Genesis parse(String text) {
        return GenesisFile.parse(text.getBytes(StandardCharsets.UTF_8), "it");
    }

    protected static void refuses(String text, String... messages) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(OperatorException.class)
                .message()
                .contains(messages)
                .doesNotContain("\n");
    }

    protected static String withStaking(String staking) {
        return LOCAL.stripTrailing().replaceFirst("\\}$", ", \"staking\" : " + staking + " }");
    }

    protected static String account(String name) {
        return SignatureSchemes.ed25519()
                .signer(Sha256.hash(name.getBytes(StandardCharsets.UTF_8)).toBytes())
                .publicKey()
                .toHex();
    }
}
