package io.quorate.apps.decisions.cli;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.AsOf;
import io.quorate.api.text.Quoted;
import io.quorate.apps.decisions.client.AboutDecision;
import io.quorate.apps.decisions.client.DecisionAnswers.Changed;
import io.quorate.apps.decisions.client.DecisionAnswers.State;
import io.quorate.apps.decisions.client.DecisionJson;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.transactions.SigningClient;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.BlockHeader;

/** Reads a decision for a command that signs with a key of its own. */
final class DecisionReads {
    private DecisionReads() {}

    /**
     * The newest final state of a decision with a secret ballot. With a known genesis, the state is proven; otherwise
     * the node is trusted.
     *
     * @throws OperatorException if there is no such decision, its ballot is open, or the node's proof is refused
     */
    static SecretBallot ballot(SigningClient local, String topic) throws InterruptedException {
        if (local.verifier().isEmpty()) {
            return SecretBallot.ask(local.client(), topic);
        }
        return SecretBallot.of(topic, proven(local, topic));
    }

    private static Outcome.Proven proven(SigningClient local, String topic) throws InterruptedException {
        ReceiptTrust trust = local.verifier().orElseThrow();
        return local.client()
                .typed(
                        "chain.receipt",
                        node -> trust.prove(node, new AboutDecision(topic), "the decision " + Quoted.of(topic)));
    }

    /**
     * The output of a command that changed a decision: the transaction, and the decision's state after it. With a known
     * genesis, the state is proven; otherwise the node is trusted.
     *
     * @throws OperatorException if the node's proof is refused, or older than the change
     */
    static Changed answer(SigningClient local, String topic, SigningClient.Done done) throws InterruptedException {
        if (local.verifier().isEmpty()) {
            State state = local.client().call("system.get_state", Json.object().put("decision", topic), State.class);
            return new Changed(RpcClient.required(state.decision()), done.height(), done.id(), state.asOf());
        }
        Outcome.Proven proven = proven(local, topic);
        if (done.height().isAfter(proven.under().height())) {
            throw OperatorException.failure("the transaction is final in block " + done.height()
                    + ", but the node proves the decision " + Quoted.of(topic) + " only as of block "
                    + proven.under().height());
        }

        BlockHeader block = proven.under();
        return new Changed(
                DecisionJson.of(SecretBallot.decision(topic, proven), 0, DecisionJson.PAGE),
                done.height(),
                done.id(),
                AsOf.of(block, false));
    }
}
