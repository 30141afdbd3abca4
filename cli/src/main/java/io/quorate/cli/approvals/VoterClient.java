package io.quorate.cli.approvals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.BuiltInAnswers.Changed;
import io.quorate.api.text.Quoted;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.DecisionText;
import io.quorate.client.About;
import io.quorate.client.AccessException;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.modules.BuiltInQueries.DecisionView;
import io.quorate.modules.decisions.SignedBallot;
import io.quorate.node.config.OperatorException;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.ChainId;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One instance's access to one signed decision. All that it reads comes from verified receipts.
 *
 * @param name the instance's full name
 * @param topic the decision's full topic
 */
record VoterClient(RpcClient client, ReceiptTrust trust, String name, String topic) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    ChainId chain() {
        return trust.genesis().chain();
    }

    /** @throws OperatorException if the topic has no request */
    ProvenRequest read() throws InterruptedException {
        return client.typed("chain.receipt", this::prove);
    }

    private ProvenRequest prove(QuorateClient node) throws RpcErrorException, IOException, InterruptedException {
        Outcome.Proven proof = trust.prove(node, new About.Decision(topic), "the decision " + Quoted.of(topic));
        requireRecent(proof.under());
        DecisionView decision = ReceiptTrust.decision(proof)
                .orElseThrow(() -> OperatorException.failure("there is no decision " + Quoted.of(topic)
                        + ": quorate decision list --waiting shows the full topics"));
        if (decision.pruned()) {
            throw OperatorException.failure(Quoted.of(topic) + " is closed, and its votes have been pruned");
        }
        return new ProvenRequest(
                proof.under(),
                decision,
                decision.signed()
                        .orElseThrow(
                                () -> OperatorException.failure(
                                        Quoted.of(topic)
                                                + " is not a signed decision: it takes votes by quorate vote, which cannot be withdrawn")));
    }

    /** An old receipt could hide a rejection, or the voter's own vote. */
    private static void requireRecent(BlockHeader block) {
        if (System.currentTimeMillis() - block.time().millis() > ReceiptTrust.RECENT.toMillis()) {
            throw OperatorException.failure("the node's receipt is of " + DecisionText.seconds(block.time())
                    + ", which is too old to act on: try another node, or check this machine's clock");
        }
    }

    /** A malicious quorum could otherwise lead an approver on with votes and comments that nobody has signed. */
    void requireGenuineVotes(ProvenRequest proven) {
        SignatureScheme scheme = SignatureSchemes.byId(trust.genesis().scheme()).orElseThrow();
        for (SignedBallot ballot : proven.signed().ballots()) {
            if (!ballot.signature().verifies(ballot.statement(topic, proven.request()), scheme)) {
                throw OperatorException.failure(
                        "the validators have certified a vote of " + ballot.voter()
                                + " whose signature is invalid, so nothing was signed: tell your operator that the chain is compromised");
            }
        }
    }

    /** The parameters that all methods for votes and withdrawals have. */
    ObjectNode parameters(String comment) {
        return Json.object().put("instanceId", name).put("decision", topic).put("comment", comment);
    }

    /**
     * Calls a method once, and returns the decision as soon as a receipt proves the effect. A call without a clear
     * answer may have succeeded, so the receipt decides then too.
     *
     * @param isDone whether the voter's ballot shows the effect
     * @throws OperatorException if the call is refused, or if no receipt shows the effect within the client's timeout
     */
    ProvenRequest send(String method, ObjectNode parameters, Predicate<SignedBallot> isDone)
            throws InterruptedException {
        String answer = "the node reported success";
        try {
            var unused = client.tryCall(method, parameters, Changed.class);
        } catch (RpcErrorException e) {
            if (!e.mayHaveTakenEffect()) {
                throw OperatorException.failure(method + ": " + RpcClient.describe(e), e);
            }
            answer = RpcClient.describe(e);
        } catch (IOException e) {
            if (AccessException.isPermanent(e)) {
                throw client.unreachable(e);
            }
            answer = String.valueOf(client.unreachable(e).getMessage());
        }
        long end = System.nanoTime() + client.connection().timeout().toNanos();
        do {
            Optional<ProvenRequest> proven = poll();
            if (proven.flatMap(found -> found.ballot(name)).filter(isDone).isPresent()) {
                return proven.orElseThrow();
            }
            Thread.sleep(POLL_INTERVAL.toMillis());
        } while (System.nanoTime() - end < 0);
        throw OperatorException.failure("the outcome is unknown, because no receipt shows it yet (" + answer
                + "): look with quorate decision show, or repeat the command, which cannot count twice");
    }

    private Optional<ProvenRequest> poll() throws InterruptedException {
        try {
            return Optional.of(prove(new QuorateClient(client.connection())));
        } catch (RpcErrorException | IOException e) {
            return Optional.empty();
        }
    }
}
