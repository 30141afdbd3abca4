package io.quorate.apps.decisions.cli;

import io.quorate.api.json.Json;
import io.quorate.api.text.Quoted;
import io.quorate.apps.decisions.client.AboutDecision;
import io.quorate.apps.decisions.client.DecisionAnswers.State;
import io.quorate.apps.decisions.client.DecisionJson;
import io.quorate.apps.decisions.client.DecisionJson.RulesJson;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.QuorateClient;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.queries.DecisionQueries.DecisionView;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.BlockTime;
import java.time.Duration;
import java.time.Instant;

/** State of a decision with a secret ballot. */
record SecretBallot(String status, BlockTime commitDeadline, BlockTime revealDeadline, BlockTime chainTime) {
    /**
     * Asks a node for the state.
     *
     * @throws OperatorException if there is no such decision, or its ballot is open
     */
    static SecretBallot ask(RpcClient client, String decision) throws InterruptedException {
        DecisionJson state = RpcClient.required(client.call(
                        "system.get_state",
                        Json.object().put("decision", decision).put("limit", 0),
                        State.class)
                .decision());
        RulesJson rules = state.opened().rules();
        if (!rules.ballot().equals("secret")) {
            throw OperatorException.failure("the ballot on " + Quoted.of(decision) + " is open: see quorate vote");
        }
        return new SecretBallot(
                state.opened().status().name(),
                RpcClient.required(rules.commitDeadlineMillis()),
                RpcClient.required(rules.revealDeadlineMillis()),
                client.typed("chain.head", QuorateClient::time));
    }

    /**
     * Reads the state from a proof.
     *
     * @throws OperatorException if the proof is for another decision, or shows that there is none or that its ballot is
     *     open
     */
    static SecretBallot of(String topic, Outcome.Proven proven) {
        DecisionView decision = decision(topic, proven);
        BlockTime now = proven.under().time();
        if (!(decision.rules().ballot() instanceof BallotRule.Secret secret)) {
            throw OperatorException.failure("the ballot on " + Quoted.of(topic) + " is open: see quorate vote");
        }
        return new SecretBallot(decision.status().name(), secret.commits(), secret.reveals(), now);
    }

    /**
     * The decision that a receipt shows.
     *
     * @throws OperatorException if the receipt is for another decision, shows that there is none, or needs a newer
     *     version
     */
    static DecisionView decision(String topic, Outcome.Proven proven) {
        if (!new AboutDecision(topic).fits(proven.claim())) {
            throw OperatorException.failure("the node's receipt is not for the decision " + Quoted.of(topic));
        }
        return DecisionReceiptCheck.decision(proven)
                .orElseThrow(
                        () -> OperatorException.failure("NO_SUCH_DECISION: there is no decision " + Quoted.of(topic)));
    }

    static String shown(BlockTime time) {
        return Instant.ofEpochMilli(time.millis()).toString();
    }

    /** The time until a deadline as text, rounded up to seconds. */
    static String timeLeft(BlockTime until, long nowMillis) {
        Duration left = Duration.ofSeconds(Math.max(0, (until.millis() - nowMillis + 999) / 1_000));
        StringBuilder text = new StringBuilder();
        if (left.toHours() > 0) {
            text.append(left.toHours()).append(" h ");
        }
        if (left.toMinutes() > 0) {
            text.append(left.toMinutesPart()).append(" min ");
        }
        return text.append(left.toSecondsPart()).append(" s").toString();
    }
}
