package io.quorate.apps.approvals.client;

import io.quorate.chain.module.Names;
import io.quorate.chain.module.StateReader;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.approvals.PolicyState;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Names a policy to a node, by a pin or as {@code MEMBER/NAME}. A name will do for a node, which trusts its own state.
 * A verifier always needs a pin. The constructor throws {@link IllegalArgumentException} if the text is neither.
 */
public record PolicyReference(String text) {
    public PolicyReference {
        if (!isPin(text)) {
            if (!text.contains("/")) {
                throw new IllegalArgumentException(
                        "expected a policy's pin, which has 64 hexadecimal digits, or its name, MEMBER/NAME");
            }
            Names.requireFull("a policy", text);
        }
    }

    private static boolean isPin(String text) {
        return text.matches("[0-9a-fA-F]{64}");
    }

    /** The pin; empty if this is a name. */
    public Optional<Hash> pin() {
        return isPin(text) ? Optional.of(Hash.of(HexFormat.of().parseHex(text))) : Optional.empty();
    }

    /** The policy; empty if the state has none. */
    public Optional<PolicyState> find(StateReader tables) {
        return isPin(text) ? PolicyState.byPin(tables, pin().orElseThrow()) : PolicyState.byName(tables, text);
    }

    @Override
    public String toString() {
        return text;
    }
}
