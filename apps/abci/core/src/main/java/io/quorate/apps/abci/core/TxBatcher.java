package io.quorate.apps.abci.core;

import com.google.protobuf.ByteString;
import io.quorate.apps.abci.core.AdapterFinding.Code;
import io.quorate.apps.abci.core.AttestedLog.Done;
import io.quorate.apps.abci.core.AttestedLog.NewEntry;
import io.quorate.apps.abci.core.TxPool.Pooled;
import io.quorate.apps.abci.proto.AbciProto.AbciRequest;
import io.quorate.apps.abci.proto.AbciProto.NoFields;
import io.quorate.apps.abci.proto.AbciProto.PrepareRequest;
import io.quorate.apps.abci.proto.AdapterProto.CopyState;
import io.quorate.apps.abci.proto.AdapterProto.EntryOutcome;
import io.quorate.apps.abci.proto.AdapterProto.EntryRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Makes batches of the pool's transactions, and appends them. One is in flight at a time, which keeps the transactions
 * of each user in order (adapter.md, Proposing).
 */
final class TxBatcher {
    /** An append that fails in a block spends storage budget, so the pauses between attempts grow up to this one. */
    private static final long MAX_RETRY_MILLIS = 8_000;

    /** In hexadecimal, this many parts fit into the longest request that a node takes. */
    private static final int PARTS_AT_ONCE = 8;

    /**
     * @param offered what PrepareProposal was given
     * @param keepOmitted whether the offered transactions that the application left out are offered again
     * @param index that of the last part; empty until it is appended
     */
    private record InFlight(List<Pooled> offered, boolean keepOmitted, Optional<Long> index) {}

    private final SessionContext context;
    private final TxPool pool;
    private final Runnable wake;

    private Optional<InFlight> inFlight = Optional.empty();
    private int limit = TxPool.MAX_TXS;
    private boolean blockWanted = true;
    private boolean hasTried;

    /** A node does not promise the order of pending writes. After it has lost that, the next batch is appended part by part. */
    private boolean wasOutOfOrder;

    /** @param wake is called when a batch has been appended */
    TxBatcher(SessionContext context, TxPool pool, Runnable wake) {
        this.context = context;
        this.pool = pool;
        this.wake = wake;
    }

    /** Asks for a batch, even if it is empty. A session begins with that request. */
    void wantBlock() {
        blockWanted = true;
    }

    /** Notes that the application has committed a block of any member. */
    void committed() {
        blockWanted = false;
        hasTried = true;
    }

    /** Whether the application has had a block in this session, or has refused this adapter's attempt at one. */
    boolean hasTried() {
        return hasTried;
    }

    boolean hasWork(CopyState state) {
        return inFlight.isEmpty()
                ? blockWanted || pool.hasChecked()
                : outcome(state).isPresent();
    }

    /** Settles the last batch, and prepares the next. The pool must have been rechecked since the last block. */
    void turn(CopyState state, Runnable done) {
        outcome(state).ifPresent(this::settle);
        if (context.isStopped() || !hasWork(state)) {
            done.run();
            return;
        }
        blockWanted = false;
        List<Pooled> offered = pool.oldest(limit, state);
        PrepareRequest.Builder request = PrepareRequest.newBuilder()
                .setMaxTxBytes(BatchFormat.maxBytes(state.getParams()))
                .addAllTxs(offered.stream().map(Pooled::tx).toList())
                .setLocalLastCommit(NoFields.getDefaultInstance())
                .setHeight(state.getHeight() + 1)
                .setTime(CopyStates.nextTime(state, context.effects.wallMillis()))
                .setProposerAddress(state.getProposer());
        context.consensus(AbciRequest.newBuilder().setPrepareProposal(request), response -> {
            send(offered, response.getPrepareProposal().getTxsList(), state);
            done.run();
        });
    }

    private void send(List<Pooled> offered, List<ByteString> txs, CopyState state) {
        if (!BatchFormat.fits(txs, state.getParams())) {
            hasTried = true;
            narrow(offered, "PrepareProposal returned more than a block holds");
            return;
        }
        // A transaction that the application has rewritten would be executed in every batch if its original stayed.
        boolean keepOmitted =
                !txs.isEmpty() && txs.stream().map(BatchFormat::txHash).allMatch(pool::contains);
        inFlight = Optional.of(new InFlight(offered, keepOmitted, Optional.empty()));
        long batch = context.effects.random();
        append(batch, BatchFormat.encode(batch, txs), wasOutOfOrder ? 1 : PARTS_AT_ONCE, SessionContext.RETRY_MILLIS);
    }

    /** Every attempt at a part has the same id, so that it is appended once, whichever answers are lost. */
    private void append(long batch, List<ByteString> rest, int atOnce, long pause) {
        if (context.isStopped()) {
            return;
        }
        List<NewEntry> entries = IntStream.range(0, Math.min(atOnce, rest.size()))
                .mapToObj(part -> new NewEntry(Long.toHexString(batch) + "-" + (rest.size() - part), rest.get(part)))
                .toList();
        context.effects.log().append(entries, reply -> {
            context.report(Code.APPEND_FAILED, "append a batch", reply);
            if (!(reply instanceof Done<List<Long>> done)) {
                // Each part that fails spends storage budget, so the rest goes one by one.
                context.effects.after(pause, () -> append(batch, rest, 1, Math.min(2 * pause, MAX_RETRY_MILLIS)));
                return;
            }
            int appended = done.value().size();
            if (appended < rest.size()) {
                append(
                        batch,
                        rest.subList(appended, rest.size()),
                        appended < entries.size() ? 1 : atOnce,
                        SessionContext.RETRY_MILLIS);
            } else {
                long last = done.value().get(appended - 1);
                inFlight = inFlight.map(sent -> new InFlight(sent.offered(), sent.keepOmitted(), Optional.of(last)));
                wake.run();
            }
        });
    }

    private Optional<EntryOutcome> outcome(CopyState state) {
        return inFlight.flatMap(InFlight::index)
                .filter(index -> index <= state.getIndex())
                .flatMap(context.store::entry)
                .map(EntryRecord::getOutcome);
    }

    private void settle(EntryOutcome outcome) {
        InFlight batch = inFlight.orElseThrow();
        inFlight = Optional.empty();
        hasTried = true;
        wasOutOfOrder = outcome == EntryOutcome.MALFORMED;
        switch (outcome) {
            case EXECUTED -> {
                limit = Math.min(2 * limit, TxPool.MAX_TXS);
                if (!batch.keepOmitted()) {
                    pool.drop(batch.offered(), "PrepareProposal replaced or removed them");
                }
            }
            case REJECTED -> narrow(batch.offered(), "ProcessProposal rejected them");
            case SKIPPED -> pool.drop(batch.offered(), "the members skipped their entry");
            default -> {
                // The parts were out of order, or a late entry of this member came between them. The transactions are
                // not at fault.
            }
        }
    }

    /** The next batch has none but these transactions, so that nobody can spoil it with a new one. */
    private void narrow(List<Pooled> offered, String reason) {
        int survivors =
                (int) offered.stream().map(Pooled::hash).filter(pool::contains).count();
        if (survivors == 0 || offered.size() == 1) {
            pool.drop(offered, reason);
            limit = TxPool.MAX_TXS;
        } else {
            limit = survivors < offered.size() ? survivors : survivors / 2;
        }
    }
}
