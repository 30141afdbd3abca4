package io.quorate.apps.decisions.node;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.receipt.ReceiptEntries;
import io.quorate.apps.decisions.client.DecisionEntries;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.methods.CallerNames;
import io.quorate.node.rpc.methods.ClaimKind;
import io.quorate.node.rpc.methods.StateReads;
import io.quorate.protocol.types.Receipt;
import java.util.Optional;

/** What decisions add to {@code chain.receipt}. */
record DecisionReceiptParameters(
        @Doc("the decision's topic") @Values(min = 1, max = 256)
        Optional<String> decision) {
    static ClaimKind<DecisionReceiptParameters> kind(CallerNames names) {
        return new ClaimKind<>(
                DecisionReceiptParameters.class,
                true,
                "With decision, it proves a decision (with its electors and votes) or its absence.",
                (given, caller) -> given.claim(names));
    }

    private Optional<StateReads.Query<Receipt.Claim>> claim(CallerNames names) throws RpcException {
        if (decision.isEmpty()) {
            return Optional.empty();
        }
        String topic = DecisionFields.requireTopic(names, decision.get());
        ReceiptEntries entries = new ReceiptEntries();
        if (entries.key(DecisionEntries.DECISION, topic).isEmpty()) {
            throw Arguments.invalid("decision", "is invalid: too long or malformed");
        }
        return Optional.of((state, asOf) -> entries.claim(DecisionEntries.DECISION, topic, state));
    }
}
