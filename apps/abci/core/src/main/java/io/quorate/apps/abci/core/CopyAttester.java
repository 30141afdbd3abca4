package io.quorate.apps.abci.core;

import io.quorate.apps.abci.core.AdapterFinding.Code;
import io.quorate.apps.abci.core.AttestedLog.Agreement;
import io.quorate.apps.abci.core.AttestedLog.Done;
import io.quorate.apps.abci.core.AttestedLog.Failed;
import io.quorate.apps.abci.core.AttestedLog.StateAt;
import io.quorate.crypto.hash.Hash;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Attests this copy's digests, and compares them with the agreed ones (adapter.md, Attesting). */
final class CopyAttester {
    /** Each round costs every member a transaction, so not every block is attested. */
    private static final long POLL_MILLIS = 500;

    /** These failures say that the attestation is out of date. To repeat it would only spend the storage budget. */
    private static final List<String> OUTDATED = List.of("INDEX_NOT_DUE", "SKIPS_CHANGED");

    private record Attestation(StateAt state, int skips) {}

    private final SessionContext context;
    private final EntryFollower follower;
    private final Consumer<Agreement> onAgreement;

    private Optional<Agreement> latest = Optional.empty();
    /** Newer agreed states do not replace it, or a copy that is always behind would never be compared. */
    private Optional<StateAt> toCompare = Optional.empty();

    private Optional<StateAt> divergence = Optional.empty();
    private Optional<Attestation> sent = Optional.empty();
    private long matched;
    private long indexAtPoll;
    private boolean polling;
    private boolean attesting;

    CopyAttester(SessionContext context, EntryFollower follower, Consumer<Agreement> onAgreement) {
        this.context = context;
        this.follower = follower;
        this.onAgreement = onAgreement;
    }

    /** The latest index at which this copy has matched the agreed state. */
    long matched() {
        return matched;
    }

    void start() {
        poll();
        context.effects.after(POLL_MILLIS, this::start);
    }

    private void poll() {
        if (polling) {
            return;
        }
        polling = true;
        indexAtPoll = follower.state().getIndex();
        context.effects.log().agreement(reply -> {
            polling = false;
            context.report(Code.NODE_UNAVAILABLE, "read the log", reply);
            if (reply instanceof Done<Agreement> done) {
                latest = Optional.of(done.value());
                follower.resume(done.value().skips());
                reportMembers(done.value());
                onAgreement.accept(done.value());
            }
        });
    }

    private void reportMembers(Agreement agreement) {
        List<String> diverged = agreement.members().stream()
                .flatMap(member -> member.divergedAt().map(index -> member.name() + " at entry " + index).stream())
                .toList();
        if (diverged.isEmpty()) {
            context.clear(Code.MEMBER_DIVERGED);
        } else {
            context.report(
                    Code.MEMBER_DIVERGED, "the copies of these members have diverged: " + String.join(", ", diverged));
        }
    }

    /** Acts on a new agreement, or on the follower's progress. */
    void update() {
        if (latest.isEmpty()) {
            return;
        }
        Agreement agreement = latest.get();
        long index = follower.state().getIndex();
        compare();
        toCompare = toCompare.or(() -> agreement.agreed().filter(agreed -> agreed.index() > matched));
        compare();
        if (!attesting) {
            toAttest(agreement, index)
                    .map(state -> new Attestation(state, agreement.skips().size()))
                    .filter(next -> !sent.equals(Optional.of(next)))
                    .ifPresent(this::attest);
        }
        // An entry is agreed after two rounds, so at this pace no window fills while the copies keep up.
        if (agreement
                .window()
                .filter(window -> index - indexAtPoll > window / 4)
                .isPresent()) {
            poll();
        }
    }

    private void compare() {
        if (context.isStopped()
                || toCompare.isEmpty()
                || toCompare.get().index() > follower.state().getIndex()) {
            return;
        }
        StateAt own = stateAt(toCompare.get().index());
        if (own.equals(toCompare.get())) {
            matched = own.index();
            toCompare = Optional.empty();
        } else {
            divergence = Optional.of(own);
            context.report(
                    Code.DIVERGED,
                    "this copy differs from the agreed state after entry " + own.index()
                            + (matched == 0 ? "" : ", and last matched it at height " + heightAfter(matched)));
        }
    }

    /** A late attestation of the agreed state names this member if it has diverged, and clears its name otherwise. */
    private Optional<StateAt> toAttest(Agreement agreement, long index) {
        if (context.isStopped()) {
            return divergence;
        }
        return agreement
                .due()
                .or(() -> agreement.agreed().map(StateAt::index))
                .filter(wanted -> wanted <= index)
                .map(this::stateAt);
    }

    private void attest(Attestation next) {
        attesting = true;
        context.effects.log().attest(next.state(), next.skips(), reply -> {
            if (reply instanceof Failed<String> failed && !OUTDATED.contains(failed.code())) {
                context.report(Code.ATTEST_FAILED, "attest", reply);
                context.effects.after(SessionContext.RETRY_MILLIS, () -> attesting = false);
            } else {
                context.clear(Code.ATTEST_FAILED);
                sent = Optional.of(next);
                attesting = false;
            }
        });
    }

    private StateAt stateAt(long index) {
        return new StateAt(
                index,
                Hash.of(context.store.entry(index).orElseThrow().getDigest().toByteArray()));
    }

    private long heightAfter(long index) {
        return context.store.entry(index + 1).orElseThrow().getHeightBefore();
    }
}
