package io.quorate.node.rpc.methods;

import io.quorate.api.json.JsonForm;
import io.quorate.api.json.Parameter;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.RpcException;
import io.quorate.protocol.types.Receipt;
import java.util.List;
import java.util.Optional;

/**
 * Something of an application that {@code chain.receipt} proves.
 *
 * @param type a record of optional parameters, each with a {@code Doc}. A caller asks for this kind by the first
 * @param leading whether these parameters come before the platform's. That shifts their positions for all callers, so
 *     it is only for a kind that has always been there
 * @param late how many of the last parameters come after all of the platform's, because they were added later
 * @param description a sentence for the method's documentation
 */
public record ClaimKind<P extends Record>(
        Class<P> type, boolean leading, int late, String description, Prover<P> prover) {
    public ClaimKind(Class<P> type, boolean leading, String description, Prover<P> prover) {
        this(type, leading, 0, description, prover);
    }

    /** Builds the claims of one kind. Thread-safe. */
    @FunctionalInterface
    public interface Prover<P> {
        /**
         * Returns what reads the claim from a state; empty exactly if the first parameter is absent.
         *
         * @throws RpcException if the parameters are invalid
         */
        Optional<StateReads.Query<Receipt.Claim>> claim(P parameters, Caller caller) throws RpcException;
    }

    List<Parameter> parameters() {
        return JsonForm.of(type).members();
    }

    Optional<StateReads.Query<Receipt.Claim>> claim(Arguments call) throws RpcException {
        return prover.claim(type.cast(JsonForm.of(type).reader().apply(call.values())), call.caller());
    }
}
