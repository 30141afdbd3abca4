package io.quorate.apps.approvals.node;

import io.quorate.apps.approvals.client.PolicyReference;
import io.quorate.chain.module.StateReader;
import io.quorate.modules.approvals.Attempt;
import io.quorate.modules.approvals.KeyHolder;
import io.quorate.modules.approvals.PolicyState;
import io.quorate.modules.approvals.Verdicts;
import io.quorate.modules.proto.ApprovalsProto.Verdict;
import io.quorate.protocol.types.BlockTime;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The attempts of some policies that wait for certain people, for the RPC, the log and the metrics alike. */
record ApprovalInbox(StateReader tables, List<PolicyReference> references) {
    /** @param awaited those of the people in question whom the attempt waits for */
    record Item(Attempt attempt, Verdict verdict, List<String> awaited) {}

    /** The policies that exist, each once. */
    List<PolicyState> policies() {
        return references.stream()
                .flatMap(reference -> reference.find(tables).stream())
                .map(PolicyState::name)
                .distinct()
                .map(name -> new PolicyState(tables, name))
                .toList();
    }

    /** The references that match no policy. */
    List<String> unknown() {
        return references.stream()
                .filter(reference -> reference.find(tables).isEmpty())
                .map(PolicyReference::text)
                .toList();
    }

    /** Returns whether it has examined all attempts that may be waiting. */
    boolean read(BlockTime now, Predicate<KeyHolder> isAsked, Consumer<Item> consumer) {
        boolean complete = true;
        for (PolicyState policy : policies()) {
            complete &= policy.waiting(now, attempt -> {
                Verdict verdict = Verdicts.of(attempt, now);
                List<String> awaited = awaited(attempt, verdict, isAsked);
                if (!awaited.isEmpty()) {
                    consumer.accept(new Item(attempt, verdict, awaited));
                }
            });
        }
        return complete;
    }

    /** The names of those of the people in question whom an attempt waits for. */
    static List<String> awaited(Attempt attempt, Verdict verdict, Predicate<KeyHolder> isAsked) {
        return Verdicts.awaited(attempt, verdict).stream()
                .filter(isAsked)
                .map(KeyHolder::name)
                .distinct()
                .toList();
    }
}
