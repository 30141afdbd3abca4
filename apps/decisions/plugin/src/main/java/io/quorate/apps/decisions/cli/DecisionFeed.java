package io.quorate.apps.decisions.cli;

import io.quorate.apps.decisions.client.DecisionAnswers.DecisionList;
import io.quorate.apps.decisions.client.DecisionAnswers.ListedDecision;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.RpcErrorException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the decisions that match the filters of {@code system.quorum.list}, and then those that newly match. Not
 * thread-safe.
 */
final class DecisionFeed {
    private final RpcClient client;
    private final ObjectNode filters;

    /** Whether an old decision can begin to match, so that a poll must read all pages. */
    private final boolean readsAll;

    private Set<String> seen = Set.of();

    DecisionFeed(RpcClient client, ObjectNode filters) {
        this.client = client;
        this.filters = filters;
        this.readsAll = filters.has("status");
    }

    /** The first matches in the node's order. There may be more than asked for, because pages are read whole. */
    List<ListedDecision> first(long count) throws RpcErrorException, IOException, InterruptedException {
        return read(found -> found.size() >= count);
    }

    /** Like {@link #first}, and remembers what matches now. */
    List<ListedDecision> begin(long count) throws RpcErrorException, IOException, InterruptedException {
        List<ListedDecision> found = first(readsAll ? Long.MAX_VALUE : count);
        remember(found);
        return found;
    }

    /** The matches that are new since the previous successful call, the oldest first. */
    List<ListedDecision> poll() throws RpcErrorException, IOException, InterruptedException {
        List<ListedDecision> found = read(all -> !readsAll && !all.stream().allMatch(this::isNew));
        List<ListedDecision> added = (readsAll
                        ? found.stream().filter(this::isNew)
                        : found.stream().takeWhile(this::isNew))
                .sorted(Comparator.comparing(decision -> decision.line().openedHeight()))
                .toList();
        remember(found);
        return added;
    }

    private boolean isNew(ListedDecision decision) {
        return !seen.contains(decision.line().topic());
    }

    private void remember(List<ListedDecision> found) {
        seen = found.stream().map(decision -> decision.line().topic()).collect(Collectors.toSet());
    }

    private List<ListedDecision> read(Predicate<List<ListedDecision>> isEnough)
            throws RpcErrorException, IOException, InterruptedException {
        List<ListedDecision> found = new ArrayList<>();
        ObjectNode parameters = filters.deepCopy();
        while (true) {
            DecisionList page = client.tryCall("system.quorum.list", parameters, DecisionList.class);
            found.addAll(page.decisions());
            if (page.next().isEmpty() || isEnough.test(found)) {
                return found;
            }
            parameters.put("after", page.next().get());
        }
    }
}
