package io.quorate.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.client.About;
import io.quorate.client.QuorateClient;
import io.quorate.api.text.Quoted;
import io.quorate.client.RpcErrorException;
import io.quorate.ledger.decisions.Decision;
import io.quorate.ledger.decisions.Electorate;
import io.quorate.node.config.OperatorException;
import io.quorate.node.rpc.methods.DecisionJson;
import io.quorate.protocol.types.Receipt;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Asks a node for a decision, and for a receipt once it is closed.
 *
 * @param receipted whether the end of the decision needs a receipt
 * @param verifier checks the receipt; without one the node's word is taken
 */
record DecisionProbe(RpcClient client, String topic, boolean receipted, Optional<ReceiptTrust> verifier)
        implements DecisionWait.Question {
    private static final int NOT_FOUND = -32003;
    private static final String BEHIND = "the node proves only an older state";

    /** Errors that the same question always gets: a wrong request, method or parameter, or a missing permission. */
    private static final List<Integer> LASTING = List.of(-32600, -32601, -32602, -32007);

    /** More than the JSON of the most votes with the longest values. */
    private static final long MAX_CHARACTERS = 64 << 20;

    private static final List<String> LISTS = List.of("votes", "commits", "electors");

    /** What a receipt of a decision does not show, because these are entries of their own. */
    private static final List<String> UNPROVEN = List.of("votes", "commits", "electors", "tally", "tallyCount");

    @Override
    public DecisionWait.Answer ask() throws InterruptedException {
        RpcClient bounded = client.within(client.connection().timeout());
        try {
            ObjectNode decision = whole(bounded);
            if (!isClosed(decision)) {
                return new DecisionWait.Waiting(Optional.of(decision), progress(decision));
            }
            return receipted ? withReceipt(bounded, decision) : new DecisionWait.Closed(decision, Optional.empty());
        } catch (RpcErrorException e) {
            if (LASTING.contains(e.code())) {
                throw OperatorException.failure(String.valueOf(e.getMessage()), e);
            }
            boolean unopened = e.code() == NOT_FOUND;
            return new DecisionWait.Waiting(
                    Optional.empty(),
                    unopened ? "nobody has opened " + Quoted.of(topic) + " yet" : RpcClient.describe(e));
        } catch (IOException e) {
            return new DecisionWait.Waiting(
                    Optional.empty(), String.valueOf(client.unreachable(e).getMessage()));
        }
    }

    /** The decision; with all its votes if it is closed, as only then pages of different snapshots fit together. */
    private ObjectNode whole(RpcClient bounded) throws RpcErrorException, IOException, InterruptedException {
        ObjectNode decision = page(bounded, 0);
        long read = 0;
        long characters = 0;
        while (isClosed(decision) && decision.hasNonNull("nextOffset")) {
            long from = decision.path("nextOffset").asLong();
            if (from <= read || from > Electorate.MAX_SIZE || characters > MAX_CHARACTERS) {
                throw new IOException("its list of votes has no end");
            }
            read = from;
            ObjectNode next = page(bounded, from);
            characters += next.toString().length();
            for (String name : LISTS) {
                if (decision.get(name) instanceof ArrayNode list) {
                    next.path(name).forEach(list::add);
                }
            }
            decision.remove("nextOffset");
            Optional.ofNullable(next.get("nextOffset")).ifPresent(offset -> decision.set("nextOffset", offset));
        }
        return decision;
    }

    private ObjectNode page(RpcClient bounded, long offset)
            throws RpcErrorException, IOException, InterruptedException {
        ObjectNode parameters = CliJson.object().put("decision", topic).put("offset", offset);
        if (bounded.tryCall("system.get_state", parameters).get("decision") instanceof ObjectNode decision) {
            return decision;
        }
        throw new IOException("the answer has no decision");
    }

    private static boolean isClosed(ObjectNode decision) {
        String status = CliJson.text(decision, "status");
        return Stream.of(Decision.Status.values())
                .anyMatch(each -> each.isClosed() && each.name().equals(status));
    }

    private static String progress(ObjectNode decision) {
        return Quoted.of(CliJson.text(decision, "topic")) + " is " + CliJson.text(decision, "status") + ", votes: "
                + CliJson.text(decision, "voteCount");
    }

    /** Takes what the receipt shows from the receipt, and only the rest from the node's answer. */
    private DecisionWait.Answer withReceipt(RpcClient bounded, ObjectNode told)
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
            // Not the decision is missing, but a block of the proof, such as the trusted one.
            return new DecisionWait.Waiting(Optional.empty(), "the node gives no receipt: " + RpcClient.describe(e));
        }
        if (verifier.isPresent()) {
            var unused = verifier.get().verify(receipt, "the decision " + Quoted.of(topic));
        }
        if (receipt.claim() instanceof Receipt.Entry entry && entry.value().isEmpty()) {
            // Another node made the receipt, because the first no longer answered.
            return new DecisionWait.Waiting(Optional.empty(), BEHIND);
        }
        Decision shown = SecretBallot.decision(topic, receipt.claim());
        ObjectNode decision = DecisionJson.record(shown, receipt.proven().time());
        UNPROVEN.forEach(name -> Optional.ofNullable(told.get(name)).ifPresent(value -> decision.set(name, value)));
        return isClosed(decision)
                ? new DecisionWait.Closed(decision, Optional.of(receipt))
                : new DecisionWait.Waiting(Optional.of(decision), BEHIND);
    }
}
