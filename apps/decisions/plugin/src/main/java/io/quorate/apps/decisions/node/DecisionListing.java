package io.quorate.apps.decisions.node;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.AsOf;
import io.quorate.apps.decisions.client.DecisionAnswers;
import io.quorate.apps.decisions.client.DecisionJson;
import io.quorate.chain.module.StateReader;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.Decisions;
import io.quorate.modules.decisions.QuorumTables;
import io.quorate.modules.decisions.queries.DecisionQueries.DecisionSummary;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.methods.CommonFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects one answer of {@code system.quorum.list}. Used once, by one thread. */
final class DecisionListing {
    /** Maximum number of decisions that one call compares with its filters. */
    static final int MAX_EXAMINED = 1_000;

    private static final int PAGE = DecisionJson.PAGE;

    private final StateReader tables;
    private final Filter filter;
    private final AsOf asOf;
    private final List<DecisionAnswers.ListedDecision> found = new ArrayList<>();
    private int examined;

    record Filter(
            @Doc("only decisions with this status") Optional<Decision.Status> status,

            @Doc("only topics that begin with this text, such as MEMBER/") @Values(max = 128)
            Optional<String> prefix,

            @Doc(CommonFields.AFTER) @Values(max = 256) Optional<String> after,

            @Doc("how many decisions to list, at most " + PAGE) @Values(min = 1, max = PAGE, fallback = "" + PAGE)
            int limit) {}

    DecisionListing(StateReader tables, Filter filter, AsOf asOf) {
        this.tables = tables;
        this.filter = filter;
        this.asOf = asOf;
    }

    DecisionAnswers.DecisionList page() throws RpcException {
        Optional<String> next = addLatest();
        return new DecisionAnswers.DecisionList(found, next, asOf);
    }

    /** Returns the position from which to continue, if there are more. */
    private Optional<String> addLatest() throws RpcException {
        long number = tables.getOrDefault(QuorumTables.TOTALS, "").getDecisions();
        if (filter.after().isPresent()) {
            if (!filter.after().get().matches("[0-9]{1,18}")) {
                throw Arguments.invalid("after", "must be the value of next in an answer with the same filters");
            }
            number = Math.min(number, Long.parseLong(filter.after().get()));
        }
        for (; number > 0; number--) {
            if (isFull()) {
                return Optional.of(Long.toString(number));
            }
            Decision decision = Decisions.at(tables, number - 1).orElseThrow();
            if (examine(decision)) {
                found.add(listed(decision));
            }
        }
        return Optional.empty();
    }

    private boolean isFull() {
        return found.size() >= filter.limit() || examined >= MAX_EXAMINED;
    }

    /** Returns whether the decision passes the filters. */
    private boolean examine(Decision decision) {
        examined++;
        Decision.Status status = decision.status(asOf.timeMillis());
        return filter.status().orElse(status) == status
                && decision.topic().startsWith(filter.prefix().orElse(""));
    }

    private DecisionAnswers.ListedDecision listed(Decision decision) {
        return new DecisionAnswers.ListedDecision(
                DecisionJson.Line.of(DecisionSummary.of(decision, asOf.timeMillis())),
                decision.count().ballots(),
                decision.opening().member(),
                decision.opening().time(),
                decision.rules().ballot().end());
    }
}
