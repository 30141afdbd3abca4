package io.quorate.apps.decisions.client;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Json;
import io.quorate.api.json.Values;
import io.quorate.apps.decisions.client.DecisionJson.CommitJson;
import io.quorate.apps.decisions.client.DecisionJson.ElectorJson;
import io.quorate.apps.decisions.client.DecisionJson.TallyJson;
import io.quorate.apps.decisions.client.DecisionJson.VoteJson;
import io.quorate.modules.decisions.queries.DecisionQueries.DecisionView;
import io.quorate.modules.decisions.queries.DecisionQueries.Tally;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One page of a decision's votes, commitments and electors, all from the same offset on. Values may be long, so the
 * page is also bounded in bytes, to fit into a WebSocket response.
 */
public record DecisionPage(
        @Doc("this page of the votes, in ledger order") @Values(max = DecisionJson.PAGE)
        Optional<List<VoteJson>> votes,

        @Doc("commitments of a secret ballot") Optional<Integer> commitCount,

        @Doc("this page of the commitments, in ledger order") @Values(max = DecisionJson.PAGE)
        Optional<List<CommitJson>> commits,

        @Doc("this page of the electorate") Optional<List<ElectorJson>> electors,

        @Doc("the offset of the next page of votes, commits and electors, if there is one")
        Optional<Long> nextOffset) {
    /** Maximum length of the lists together, and of the tally. Each has at least one entry, however long. */
    public static final int MAX_BYTES = 512 * 1024;

    /** The page that starts at {@code offset}. */
    public static DecisionPage of(DecisionView decision, long offset, int limit) {
        List<VoteJson> votes = new ArrayList<>();
        List<CommitJson> commits = new ArrayList<>();
        List<ElectorJson> electors = new ArrayList<>();
        long end = Stream.of(decision.votes(), decision.sealedBallots(), decision.electors())
                .mapToLong(List::size)
                .max()
                .orElse(0);
        int remainingBytes = MAX_BYTES;
        long at = offset;
        while (at < end && at - offset < limit) {
            Optional<VoteJson> vote = at(decision.votes(), at, VoteJson::of);
            Optional<CommitJson> commit = at(decision.sealedBallots(), at, CommitJson::of);
            Optional<ElectorJson> elector = at(decision.electors(), at, ElectorJson::of);
            remainingBytes -= Stream.of(vote, commit, elector)
                    .flatMap(Optional::stream)
                    .mapToInt(DecisionPage::length)
                    .sum();
            if (remainingBytes < 0 && at > offset) {
                break;
            }
            vote.ifPresent(votes::add);
            commit.ifPresent(commits::add);
            elector.ifPresent(electors::add);
            at++;
        }
        boolean secret = decision.rules().isSecret();
        return new DecisionPage(
                Optional.of(votes),
                secret ? Optional.of(decision.sealedBallots().size()) : Optional.empty(),
                secret ? Optional.of(commits) : Optional.empty(),
                decision.rules().isListed() ? Optional.of(electors) : Optional.empty(),
                at < end ? Optional.of(at) : Optional.empty());
    }

    /** The weights of the values, in the order of their first vote, as many as fit. */
    public static List<TallyJson> tally(DecisionView decision) {
        List<TallyJson> tally = new ArrayList<>();
        int remainingBytes = MAX_BYTES;
        for (Tally each : decision.tally()) {
            TallyJson line = new TallyJson(each.value(), each.weight());
            remainingBytes -= length(line);
            if (tally.size() >= DecisionJson.PAGE || (remainingBytes < 0 && !tally.isEmpty())) {
                break;
            }
            tally.add(line);
        }
        return tally;
    }

    private static <T, J> Optional<J> at(List<T> all, long index, Function<T, J> json) {
        return index < all.size() ? Optional.of(json.apply(all.get((int) index))) : Optional.empty();
    }

    private static int length(Record line) {
        return Json.of(line).toString().getBytes(StandardCharsets.UTF_8).length;
    }

    /** This page and the next as one. */
    public DecisionPage followedBy(DecisionPage next) {
        return new DecisionPage(
                join(votes, next.votes),
                commitCount,
                join(commits, next.commits),
                join(electors, next.electors),
                next.nextOffset);
    }

    private static <T> Optional<List<T>> join(Optional<List<T>> first, Optional<List<T>> second) {
        return first.map(list ->
                Stream.concat(list.stream(), second.orElse(List.of()).stream()).toList());
    }
}
