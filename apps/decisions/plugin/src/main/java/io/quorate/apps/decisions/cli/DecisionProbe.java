package io.quorate.apps.decisions.cli;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.text.Quoted;
import io.quorate.apps.decisions.client.AboutDecision;
import io.quorate.apps.decisions.client.DecisionAnswers.State;
import io.quorate.apps.decisions.client.DecisionJson;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.rpc.NameHint;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.Electorate;
import io.quorate.protocol.types.Receipt;
import java.io.IOException;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Asks a node for a decision. With a verifier it reads nothing but receipts, so all that it returns is proven.
 *
 * @param needsReceipt whether the end of the decision needs a receipt
 * @param verifier checks the receipt; without one the node is trusted
 */
record DecisionProbe(RpcClient client, String topic, boolean needsReceipt, Optional<ReceiptTrust> verifier)
        implements DecisionWait.Poller {
    private static final String BEHIND = "the node's receipt is for an older state";

    /** Upper bound on the JSON length of a decision's votes. */
    private static final long MAX_CHARACTERS = 64 << 20;

    @Override
    public DecisionWait.PollResult poll() throws InterruptedException {
        RpcClient bounded = client.within(client.connection().timeout());
        try {
            if (verifier.isPresent()) {
                return proven(bounded, verifier.get());
            }
            DecisionJson decision = fetchAllPages(bounded);
            if (!decision.opened().status().isClosed()) {
                return new DecisionWait.Waiting(Optional.of(decision), progress(decision));
            }
            return needsReceipt ? withReceipt(bounded, decision) : new DecisionWait.Closed(decision, Optional.empty());
        } catch (RpcErrorException e) {
            String reason = client.reasonToRetry(e);
            return new DecisionWait.Waiting(
                    Optional.empty(),
                    e.code() == ErrorCode.NOT_FOUND.number() ? unopened() + NameHint.ofShared(bounded, topic) : reason);
        } catch (IOException e) {
            return new DecisionWait.Waiting(Optional.empty(), client.reasonToRetry(e));
        }
    }

    /**
     * The decision; with all its votes if it is closed, since only then are pages from different snapshots consistent.
     */
    private DecisionJson fetchAllPages(RpcClient bounded) throws RpcErrorException, IOException, InterruptedException {
        DecisionJson decision = page(bounded, 0);
        long read = 0;
        long characters = 0;
        while (decision.opened().status().isClosed()
                && decision.page().nextOffset().isPresent()) {
            long from = decision.page().nextOffset().orElseThrow();
            if (from <= read || from > Electorate.MAX_SIZE || characters > MAX_CHARACTERS) {
                throw new IOException("the vote list exceeds the pagination limit");
            }
            read = from;
            DecisionJson next = page(bounded, from);
            characters += next.toString().length();
            decision = new DecisionJson(
                    decision.opened(),
                    decision.page().followedBy(next.page()),
                    decision.tally(),
                    decision.tallyCount(),
                    decision.ended());
        }
        return decision;
    }

    private DecisionJson page(RpcClient bounded, long offset)
            throws RpcErrorException, IOException, InterruptedException {
        ObjectNode parameters = Json.object().put("decision", topic).put("offset", offset);
        return bounded.tryCall("system.get_state", parameters, State.class)
                .decision()
                .orElseThrow(() -> new IOException("the response has no decision"));
    }

    private static String progress(DecisionJson decision) {
        return Quoted.of(decision.opened().topic()) + " is " + decision.opened().status() + ", votes: "
                + decision.opened().voteCount();
    }

    private String unopened() {
        return Quoted.of(topic) + " has not been opened yet";
    }

    private DecisionWait.PollResult proven(RpcClient bounded, ReceiptTrust trust)
            throws RpcErrorException, IOException, InterruptedException {
        Receipt receipt = trust.fetch(new QuorateClient(bounded.connection()), new AboutDecision(topic));
        Optional<DecisionJson> decision = DecisionReceiptCheck.decision(
                        trust.verify(receipt, "the decision " + Quoted.of(topic)))
                .map(DecisionJson::whole);
        if (decision.isEmpty()) {
            return new DecisionWait.Waiting(decision, unopened());
        }
        return decision.get().opened().status().isClosed()
                ? new DecisionWait.Closed(decision.get(), Optional.of(receipt))
                : new DecisionWait.Waiting(decision, progress(decision.get()));
    }

    /** Adds a receipt, unverified, to what the node reported. */
    private DecisionWait.PollResult withReceipt(RpcClient bounded, DecisionJson reported)
            throws RpcErrorException, IOException, InterruptedException {
        Receipt receipt = new QuorateClient(bounded.connection()).receipt(new AboutDecision(topic), Optional.empty());
        // After a failover the receipt may come from a node that is behind.
        return showsClosed(receipt)
                ? new DecisionWait.Closed(reported, Optional.of(receipt))
                : new DecisionWait.Waiting(Optional.empty(), BEHIND);
    }

    private static boolean showsClosed(Receipt receipt) throws IOException {
        try {
            return receipt.claim() instanceof Receipt.Entry entry
                    && entry.value()
                            .map(Decision::fromBytes)
                            .filter(decision ->
                                    decision.status(receipt.proven().time()).isClosed())
                            .isPresent();
        } catch (IllegalArgumentException e) {
            throw new IOException("the node's receipt has a malformed decision", e);
        }
    }
}
