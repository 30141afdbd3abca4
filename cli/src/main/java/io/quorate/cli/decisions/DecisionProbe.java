package io.quorate.cli.decisions;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.DecisionJson;
import io.quorate.api.rpc.DecisionPage;
import io.quorate.api.rpc.LedgerAnswers.State;
import io.quorate.api.text.Quoted;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.transactions.SecretBallot;
import io.quorate.client.About;
import io.quorate.client.AccessException;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.ledger.decisions.Decision;
import io.quorate.ledger.decisions.Electorate;
import io.quorate.node.config.OperatorException;
import io.quorate.protocol.types.Receipt;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Asks a node for a decision, and for a receipt once it is closed.
 *
 * @param needsReceipt whether the end of the decision needs a receipt
 * @param verifier checks the receipt; without one the node is trusted
 */
record DecisionProbe(RpcClient client, String topic, boolean needsReceipt, Optional<ReceiptTrust> verifier)
        implements DecisionWait.Poller {
    private static final int NOT_FOUND = -32003;
    private static final String BEHIND = "the node's receipt is for an older state";

    /** Non-retryable errors: an invalid request, method or parameter, or a missing permission. */
    private static final List<Integer> NON_RETRYABLE = List.of(-32600, -32601, -32602, -32007);

    /** Upper bound on the JSON length of a decision's votes. */
    private static final long MAX_CHARACTERS = 64 << 20;

    @Override
    public DecisionWait.PollResult poll() throws InterruptedException {
        RpcClient bounded = client.within(client.connection().timeout());
        try {
            DecisionJson decision = fetchAllPages(bounded);
            if (!decision.opened().status().isClosed()) {
                return new DecisionWait.Waiting(Optional.of(decision), progress(decision));
            }
            return needsReceipt ? withReceipt(bounded, decision) : new DecisionWait.Closed(decision, Optional.empty());
        } catch (RpcErrorException e) {
            if (NON_RETRYABLE.contains(e.code())) {
                throw OperatorException.failure(String.valueOf(e.getMessage()), e);
            }
            boolean unopened = e.code() == NOT_FOUND;
            return new DecisionWait.Waiting(
                    Optional.empty(), unopened ? Quoted.of(topic) + " has not been opened yet" : RpcClient.describe(e));
        } catch (IOException e) {
            if (AccessException.isPermanent(e)) {
                throw client.unreachable(e);
            }
            return new DecisionWait.Waiting(
                    Optional.empty(), String.valueOf(client.unreachable(e).getMessage()));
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

    /** Takes the proven fields from the receipt, and the rest from the node's response. */
    private DecisionWait.PollResult withReceipt(RpcClient bounded, DecisionJson reported)
            throws RpcErrorException, IOException, InterruptedException {
        QuorateClient node = new QuorateClient(bounded.connection());
        About about = new About.Decision(topic);
        Receipt receipt;
        try {
            receipt = verifier.isPresent() ? verifier.get().fetch(node, about) : node.receipt(about, Optional.empty());
        } catch (RpcErrorException e) {
            if (e.code() != NOT_FOUND) {
                throw e;
            }
            // The decision exists, but a block of the proof, such as the trusted one, is missing.
            return new DecisionWait.Waiting(Optional.empty(), "the node returned no receipt: " + RpcClient.describe(e));
        }
        if (verifier.isPresent()) {
            var unused = verifier.get().verify(receipt, "the decision " + Quoted.of(topic));
        }
        if (receipt.claim() instanceof Receipt.Entry entry && entry.value().isEmpty()) {
            // The receipt came from another node after a failover.
            return new DecisionWait.Waiting(Optional.empty(), BEHIND);
        }
        Decision shown = SecretBallot.decision(topic, receipt.claim());
        DecisionJson proven = DecisionJson.record(shown, receipt.proven().time());
        // The receipt does not prove the lists.
        DecisionPage lists = new DecisionPage(
                reported.page().votes(),
                proven.page().commitCount(),
                reported.page().commits(),
                reported.page().electors(),
                Optional.empty());
        DecisionJson decision =
                new DecisionJson(proven.opened(), lists, reported.tally(), reported.tallyCount(), proven.ended());
        return decision.opened().status().isClosed()
                ? new DecisionWait.Closed(decision, Optional.of(receipt))
                : new DecisionWait.Waiting(Optional.of(decision), BEHIND);
    }
}
