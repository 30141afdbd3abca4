package io.quorate.node.rpc.builtin;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.AsOf;
import io.quorate.api.rpc.BuiltInAnswers;
import io.quorate.api.rpc.DecisionJson;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.StateReader;
import io.quorate.modules.BuiltInQueries.DecisionSummary;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.Decisions;
import io.quorate.modules.decisions.QuorumTables;
import io.quorate.modules.decisions.SignedDecisions;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects one answer of {@code system.quorum.list}. Used once, by one thread. */
final class DecisionListing {
    /** Maximum number of decisions that one call compares with its filters. */
    static final int MAX_EXAMINED = 1_000;

    private static final int PAGE = DecisionJson.PAGE;

    private final StateReader tables;
    private final Filter filter;
    private final AsOf asOf;
    private final List<BuiltInAnswers.ListedDecision> found = new ArrayList<>();
    private final List<String> skippedOpeners = new ArrayList<>();
    private int examined;

    record Filter(
            @Doc(
                    "only open signed decisions that lack a vote of this instance (MEMBER/NAME), or of any instance of this"
                            + " member (MEMBER); they are listed by their opener, the oldest first, once for each missing vote")
            @Values(min = 1, max = CommonFields.MAX_INSTANCE)
            Optional<String> waitingFor,

            @Doc("only decisions with this status") Optional<Decision.Status> status,

            @Doc("true for only signed decisions, false for only others")
            Optional<Boolean> signed,

            @Doc("only topics that begin with this text, such as MEMBER/") @Values(max = 128)
            Optional<String> prefix,

            @Doc(
                    "with waitingFor: once this answer has so many entries of one opener, skip that opener's others, so that no member can fill the list")
            @Values(min = 1)
            Optional<Integer> perOpener,

            @Doc(CommonFields.AFTER) @Values(max = 256) Optional<String> after,

            @Doc("how many decisions to list, at most " + PAGE) @Values(min = 1, max = PAGE, fallback = "" + PAGE)
            int limit) {}

    DecisionListing(StateReader tables, Filter filter, AsOf asOf) {
        this.tables = tables;
        this.filter = filter;
        this.asOf = asOf;
    }

    BuiltInAnswers.DecisionList page() throws RpcException {
        Optional<String> next =
                filter.waitingFor().isPresent() ? addWaiting(filter.waitingFor().get()) : addLatest();
        return new BuiltInAnswers.DecisionList(found, skippedOpeners, next, asOf);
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
                add(decision, Optional.empty());
            }
        }
        return Optional.empty();
    }

    /** As {@link #addLatest}. A prefix that names the opener leads straight to its decisions. */
    private Optional<String> addWaiting(String voter) {
        String member = Names.member(voter).orElse(voter);
        String first = filter.prefix()
                .flatMap(Names::member)
                .map(SignedDecisions::before)
                .orElse("");
        String position = filter.after().orElse(first);
        Map<String, Integer> counts = new HashMap<>();
        List<SignedDecisions.Waiting> batch = SignedDecisions.waiting(tables, member, position, PAGE);
        while (!batch.isEmpty()) {
            for (SignedDecisions.Waiting vote : batch) {
                if (!vote.position().startsWith(first)) {
                    return Optional.empty();
                }
                if (isFull()) {
                    return Optional.of(position);
                }
                position = vote.position();
                Decision decision = vote.decision();
                boolean isAsked = voter.equals(member) || voter.equals(vote.instance());
                if (!examine(decision)
                        || !isAsked
                        || decision.status(asOf.timeMillis()).isClosed()) {
                    continue;
                }
                String opener = decision.opening().member();
                if (counts.merge(opener, 1, Integer::sum) > filter.perOpener().orElse(Integer.MAX_VALUE)) {
                    skippedOpeners.add(opener);
                    position = SignedDecisions.after(opener);
                    break;
                }
                add(decision, Optional.of(vote.instance()));
            }
            batch = SignedDecisions.waiting(tables, member, position, PAGE);
        }
        return Optional.empty();
    }

    private boolean isFull() {
        return found.size() >= filter.limit() || examined >= MAX_EXAMINED;
    }

    /** Returns whether the decision passes the filters that both lists have. */
    private boolean examine(Decision decision) {
        examined++;
        Decision.Status status = decision.status(asOf.timeMillis());
        return filter.status().orElse(status) == status
                && filter.signed().orElse(decision.isSigned()) == decision.isSigned()
                && decision.topic().startsWith(filter.prefix().orElse(""));
    }

    private void add(Decision decision, Optional<String> waitingFor) {
        found.add(new BuiltInAnswers.ListedDecision(
                DecisionJson.Line.of(DecisionSummary.of(decision, asOf.timeMillis())),
                decision.count().ballots(),
                decision.opening().member(),
                decision.opening().time(),
                decision.rules().ballot().end(),
                decision.isSigned(),
                SignedDecisions.request(tables, decision)
                        .flatMap(request -> request.description().lines().findFirst()),
                waitingFor));
    }
}
