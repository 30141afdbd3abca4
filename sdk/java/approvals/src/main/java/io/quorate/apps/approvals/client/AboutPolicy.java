package io.quorate.apps.approvals.client;

import io.quorate.api.json.Json;
import io.quorate.api.receipt.ProvingReader;
import io.quorate.client.About;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.approvals.ApprovalEntries;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.types.Receipt;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Asks for a receipt about a policy. */
public sealed interface AboutPolicy extends About {
    /**
     * A request or amendment of a policy, with the versions from a pin to the current one. The receipt may prove that
     * there is no such request, or no such pin.
     */
    record Attempts(Hash pin, String name, boolean amendment) implements AboutPolicy {
        /** A request. */
        public Attempts(Hash pin, String name) {
            this(pin, name, false);
        }

        @Override
        public ObjectNode parameters() {
            return Json.object().put("policy", pin.toHex()).put(amendment ? "amendment" : "request", name);
        }
    }

    /** The history of a policy, and the state of its keys. */
    record History(Hash pin) implements AboutPolicy {
        @Override
        public ObjectNode parameters() {
            return Json.object().put("policy", pin.toHex());
        }
    }

    @Override
    default boolean fits(Receipt.Claim claim) {
        // Whoever reads the entries refuses the receipt if one is missing.
        return claim instanceof Receipt.Entries;
    }

    /**
     * The claim of a policy's request or amendment, or without a name of its history.
     *
     * @throws IllegalArgumentException if the entries do not fit into a receipt
     */
    static Receipt.Entries claim(StateSnapshot state, Hash pin, Optional<String> name, boolean amendment) {
        return ProvingReader.claim(
                state,
                tables -> name.ifPresentOrElse(
                        given -> ApprovalEntries.readAttempts(tables, pin, given, amendment),
                        () -> ApprovalEntries.readHistory(tables, pin)));
    }
}
