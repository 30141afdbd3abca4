package io.quorate.api.receipt;

import com.google.protobuf.Message;
import io.quorate.api.application.Applications;
import io.quorate.api.rpc.CallMeaning;
import io.quorate.api.rpc.HistoryJson.Caveat;
import io.quorate.chain.proto.GovernanceProto;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Asks the platform's modules and the applications what results mean, and sums that up for a transaction. */
final class CallMeanings {
    private CallMeanings() {}

    static Optional<CallMeaning> of(Message result, Optional<Message> call) {
        if (result instanceof GovernanceProto.Result governed && governed.hasTally()) {
            return Optional.of(ofApproval(governed.getTally()));
        }
        return Applications.libraries().stream()
                .flatMap(library -> library.meaning(result, call).stream())
                .findFirst();
    }

    private static CallMeaning ofApproval(GovernanceProto.Tally tally) {
        String id = HexFormat.of().formatHex(tally.getProposal().toByteArray());
        CallMeaning meaning = tally.getStatus() == GovernanceProto.Status.FAILED
                ? CallMeaning.refusal(
                        "proposal failed",
                        "The proposal has a quorum, but one of its actions failed, so none took effect.")
                : CallMeaning.success();
        return meaning.leadingTo("Proposal " + id, "find/" + id);
    }

    /** Counts the outcomes of all calls of a transaction; empty if each simply succeeded. */
    static Optional<Caveat> caveat(List<CallMeaning> calls) {
        if (calls.stream().allMatch(call -> call.outcome().isEmpty())) {
            return Optional.empty();
        }
        boolean refused = calls.stream().anyMatch(CallMeaning::refused);
        if (calls.size() == 1) {
            return calls.getFirst().outcome().map(outcome -> new Caveat(outcome, refused));
        }
        Map<String, Integer> counts = new LinkedHashMap<>();
        calls.forEach(call -> counts.merge(call.outcome().orElse("succeeded"), 1, Integer::sum));
        List<String> parts = new ArrayList<>();
        counts.forEach((outcome, count) ->
                parts.add(count + (parts.isEmpty() ? (count == 1 ? " call " : " calls ") : " ") + outcome));
        return Optional.of(new Caveat(String.join(", ", parts), refused));
    }
}
