package io.quorate.apps.approvals.node;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.apps.approvals.client.AboutPolicy;
import io.quorate.crypto.hash.Hash;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.methods.ClaimKind;
import io.quorate.node.rpc.methods.StateReads;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.types.Receipt;
import java.util.Optional;

/** What approvals add to {@code chain.receipt}. */
record PolicyReceiptParameters(
        @Doc("the pin of a policy") Optional<Hash> policy,

        @Doc("with policy: the name of a request") @Values(min = 1, max = 128)
        Optional<String> request,

        @Doc("with policy: the name of an amendment") @Values(min = 1, max = 128)
        Optional<String> amendment) {
    static final ClaimKind<PolicyReceiptParameters> KIND = new ClaimKind<>(
            PolicyReceiptParameters.class,
            false,
            "With policy, it proves the state of a request or amendment, or else the policy's history.",
            (given, caller) -> given.claim());

    private Optional<StateReads.Query<Receipt.Claim>> claim() throws RpcException {
        if ((request.isPresent() || amendment.isPresent())
                && (policy.isEmpty() || request.isPresent() == amendment.isPresent())) {
            throw Arguments.invalid(
                    request.isPresent() ? "request" : "amendment",
                    "is invalid: specify \"policy\", and at most one of \"request\" and \"amendment\"");
        }
        return policy.map(pin -> (state, asOf) -> ofPolicy(state, pin));
    }

    private Receipt.Claim ofPolicy(StateSnapshot state, Hash pin) throws RpcException {
        try {
            return AboutPolicy.claim(state, pin, request.or(() -> amendment), amendment.isPresent());
        } catch (IllegalArgumentException e) {
            throw Arguments.invalid(
                    "policy", "has too many or too large versions since this pin for one receipt: use a later pin");
        }
    }
}
