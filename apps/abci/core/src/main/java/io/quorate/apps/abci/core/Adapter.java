package io.quorate.apps.abci.core;

import com.google.protobuf.ByteString;
import io.quorate.apps.abci.core.AdapterFinding.Code;
import io.quorate.apps.abci.core.AttestedLog.FinalEntry;
import io.quorate.apps.abci.proto.AdapterProto.CopyState;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs one copy of an ABCI application on an attested log. Everything but the store is discarded when the application
 * is lost, so a restart of the application and one of the adapter take the same path. Not thread-safe.
 */
public final class Adapter {
    private final AdapterSettings settings;
    private final AdapterStore store;

    private Optional<SessionContext> context = Optional.empty();
    private Optional<CopySession> session = Optional.empty();
    /** Why there is no session. */
    private AdapterFinding absence = new AdapterFinding(Code.CATCHING_UP, "the adapter has just started");
    /** The entry at which the application was last lost, if it was working on one. */
    private Optional<FinalEntry> lostAt = Optional.empty();

    public Adapter(AdapterSettings settings, AdapterStore store) {
        this.settings = settings;
        this.store = store;
    }

    /** Reports that all connections to the application are open. The next report must be {@link #lost}. */
    public void connected(AdapterEffects effects) {
        if (store.isBlockOpen()) {
            // ABCI has no way to abandon a block, and the answer to Info would not show what is left of it.
            absence = new AdapterFinding(
                    Code.RESTART_REQUIRED,
                    "the application was interrupted" + whereLost() + ", and may hold a part of a block in its memory");
            return;
        }
        SessionContext opened = new SessionContext(settings, store, effects);
        context = Optional.of(opened);
        opened.report(Code.CATCHING_UP, "the application has not caught up with the log yet");
        new AbciHandshake(opened, state -> {
                    CopySession started = new CopySession(opened, state);
                    session = Optional.of(started);
                    started.start();
                })
                .start();
    }

    /**
     * Reports that the connections have closed, or could not be opened.
     *
     * @param ended whether the application's process is known to have ended, for example because nothing listens at its
     *     address. A connection that closes during a call does not show that: servers survive their application's panic
     */
    public void lost(String reason, boolean ended) {
        boolean wasIdle = absence.code() == Code.RESTART_REQUIRED;
        if ((ended || wasIdle) && store.isBlockOpen()) {
            store.setBlockOpen(false);
        }
        if (session.isPresent()) {
            lostAt = session.get().executing();
        }
        absence = new AdapterFinding(
                Code.APPLICATION_LOST,
                "the application is unavailable" + whereLost() + ": " + reason,
                lostAt.map(FinalEntry::index));
        session.ifPresent(last -> last.refuseAll(absence));
        session = Optional.empty();
        context = Optional.empty();
    }

    private String whereLost() {
        return lostAt.map(entry -> " at entry " + entry.index() + " of " + entry.member())
                .orElse("");
    }

    /**
     * Takes a user's transaction.
     *
     * @param execute false to have it only checked
     * @param answer is called once, in this step or a later one, and must not call the adapter
     */
    public void submit(ByteString tx, boolean execute, Consumer<TxAdmission> answer) {
        Optional<AdapterFinding> refusal = status().notReady();
        if (refusal.isPresent()) {
            answer.accept(new TxAdmission.Unavailable(refusal.get()));
        } else {
            session.orElseThrow().submit(tx, execute, answer);
        }
    }

    /** The pool, with up to this many of its transactions, and up to 2 MiB of them. */
    public PoolContents pool(int limit) {
        return session.map(current -> current.pool(limit)).orElse(PoolContents.EMPTY);
    }

    /**
     * Begins no further block. Returns whether the application is between blocks, so that it can outlast the adapter.
     */
    public boolean drain() {
        context.ifPresent(SessionContext::stop);
        return session.isEmpty() || !store.isBlockOpen();
    }

    public AdapterStatus status() {
        if (session.isPresent()) {
            return session.get().status();
        }
        return new AdapterStatus(
                CopyState.getDefaultInstance(),
                0,
                0,
                0,
                context.map(SessionContext::findings).orElse(List.of(absence)));
    }
}
