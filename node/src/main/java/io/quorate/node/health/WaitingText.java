package io.quorate.node.health;

import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.Waiting;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Says what the current view waits for. */
public final class WaitingText {
    private WaitingText() {}

    /** The words after "waits for". They also tell why a proposal or a vote may never come. */
    public static String of(ReplicaSnapshot snapshot, NodeSigning signing, Function<ValidatorIndex, String> names) {
        if (signing == NodeSigning.STOPPED) {
            return "nothing: this node is stopped";
        }
        if (!snapshot.rules().isSupported()) {
            return "an upgrade of this node";
        }
        String text = snapshot.waitingFor().text(names);
        boolean skips = snapshot.waitingFor() instanceof Waiting.Votes votes && votes.kind() == VoteKind.NULLIFY;
        String skippers = snapshot.views().stream()
                .filter(view -> view.view().equals(snapshot.round().view()))
                .flatMap(view -> view.votes().stream())
                .filter(held -> held.subject().kind() == VoteKind.NULLIFY)
                .flatMap(held -> snapshot.epoch().set().indexes().stream().filter(held.voters()::contains))
                .map(names)
                .collect(Collectors.joining(", "));
        if (!skips && !skippers.isEmpty()) {
            text += ", or for its timeout: " + skippers + " voted to skip it";
        }
        return signing.isStarting() ? text + "; this validator " + signing.text() : text;
    }
}
