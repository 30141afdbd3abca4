package io.quorate.apps.abci.core;

import com.google.protobuf.ByteString;
import io.quorate.apps.abci.proto.AbciProto.AbciRequest;
import io.quorate.apps.abci.proto.AbciProto.CheckTxRequest;
import io.quorate.apps.abci.proto.AbciProto.TxResult;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.proto.AdapterProto.CopyState;
import io.quorate.crypto.hash.Hash;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The transactions of this adapter's users, in the order of their arrival (adapter.md, The pool). When it is full, it
 * refuses new ones.
 */
final class TxPool {
    static final int MAX_TXS = 5_000;
    private static final long MAX_BYTES = 32L << 20;
    /** The most new transactions of one turn, so that a flood of them cannot keep the follower waiting for long. */
    private static final int CHECKS_PER_TURN = 1_000;
    /** A transaction's tag and length in a batch. */
    private static final int MAX_FRAMING_BYTES = 4;

    record Pooled(Hash hash, ByteString tx, long gas) {}

    /** @param execute false if the user only wants it checked */
    private record Arrival(Hash hash, ByteString tx, boolean execute, Consumer<TxAdmission> answer) {}

    private final SessionContext context;
    private final Deque<Arrival> arrivals = new ArrayDeque<>();
    private final Map<Hash, Arrival> checking = new LinkedHashMap<>();
    private final Map<Hash, Pooled> checked = new LinkedHashMap<>();

    private long bytes;
    private boolean recheck;
    private int unanswered;

    TxPool(SessionContext context) {
        this.context = context;
    }

    int size() {
        return arrivals.size() + checking.size() + checked.size();
    }

    boolean contains(Hash hash) {
        return checked.containsKey(hash);
    }

    boolean hasChecked() {
        return !checked.isEmpty();
    }

    boolean hasArrivals() {
        return !arrivals.isEmpty();
    }

    void add(CopyState state, ByteString tx, boolean execute, Consumer<TxAdmission> answer) {
        long maxBytes = Math.min(BatchFormat.MAX_TX_BYTES, BatchFormat.maxBytes(state.getParams()) - MAX_FRAMING_BYTES);
        if (tx.size() > maxBytes) {
            answer.accept(new TxAdmission.TooLarge(maxBytes));
        } else if (size() >= MAX_TXS || bytes + tx.size() > MAX_BYTES) {
            answer.accept(new TxAdmission.PoolFull());
        } else {
            bytes += tx.size();
            arrivals.add(new Arrival(BatchFormat.txHash(tx), tx, execute, answer));
        }
    }

    /** A commit resets the state against which the application checks, so the rest must pass through it again. */
    void committed(AbciBlock block) {
        if (!checked.isEmpty()) {
            block.getTxsList().forEach(tx -> remove(BatchFormat.txHash(tx)));
        }
        recheck = true;
    }

    /** Rechecks the pool if there was a block since the last turn, and then checks new transactions. */
    void turn(CopyState state, Runnable done) {
        if (recheck) {
            recheck = false;
            for (Pooled pooled : checked.values()) {
                check(pooled.tx(), true, done, result -> {
                    if (result.getCode() != 0) {
                        drop(List.of(pooled), "they failed CheckTx after a block");
                    }
                });
            }
        }
        // A second copy of a transaction waits for the next turn, when the fate of the first is known.
        List<Arrival> repeated = new ArrayList<>();
        while (!arrivals.isEmpty() && checking.size() < CHECKS_PER_TURN) {
            Arrival arrival = arrivals.remove();
            if (checking.containsKey(arrival.hash())) {
                repeated.add(arrival);
            } else if (arrival.execute()
                    && (contains(arrival.hash()) || context.store.hasSucceeded(arrival.hash(), state.getHeight()))) {
                answer(arrival, new TxAdmission.Duplicate());
            } else {
                checking.put(arrival.hash(), arrival);
                check(arrival.tx(), false, done, result -> admit(arrival, result, maxGas(state)));
            }
        }
        arrivals.addAll(repeated);
        if (unanswered == 0) {
            done.run();
        }
    }

    private void check(ByteString tx, boolean again, Runnable afterLast, Consumer<TxResult> then) {
        unanswered++;
        AbciRequest request = AbciRequest.newBuilder()
                .setCheckTx(CheckTxRequest.newBuilder().setTx(tx).setRecheck(again))
                .build();
        context.effects.call(AbciConnection.MEMPOOL, request, response -> {
            then.accept(response.getCheckTx());
            if (--unanswered == 0) {
                afterLast.run();
            }
        });
    }

    private void admit(Arrival arrival, TxResult result, long maxGas) {
        if (checking.remove(arrival.hash()) == null) {
            return; // refused meanwhile
        }
        if (arrival.execute() && result.getCode() == 0) {
            if (result.getGasWanted() > maxGas) {
                answer(arrival, new TxAdmission.TooMuchGas(maxGas));
                return;
            }
            checked.put(arrival.hash(), new Pooled(arrival.hash(), arrival.tx(), Math.max(0, result.getGasWanted())));
            bytes += arrival.tx().size();
        }
        answer(arrival, new TxAdmission.Checked(result));
    }

    private void answer(Arrival arrival, TxAdmission admission) {
        bytes -= arrival.tx().size();
        arrival.answer().accept(admission);
    }

    /** The oldest transactions that fit into a block. The first is included even if the limits have fallen below it. */
    List<Pooled> oldest(int limit, CopyState state) {
        List<Pooled> chosen = new ArrayList<>();
        long room = BatchFormat.maxBytes(state.getParams());
        long gas = maxGas(state);
        for (Pooled pooled : checked.values()) {
            room -= BatchFormat.size(pooled.tx());
            if (chosen.size() == limit || (!chosen.isEmpty() && (room < 0 || pooled.gas() > gas))) {
                break;
            }
            gas -= pooled.gas();
            chosen.add(pooled);
        }
        return chosen;
    }

    /** Lists no more than a batch's bytes. */
    PoolContents contents(int limit) {
        List<ByteString> oldest = new ArrayList<>();
        long length = 0;
        for (Pooled pooled : checked.values()) {
            length += pooled.tx().size();
            if (oldest.size() < limit && length <= BatchFormat.MAX_BYTES) {
                oldest.add(pooled.tx());
            }
        }
        return new PoolContents(oldest, checked.size(), length);
    }

    void drop(List<Pooled> txs, String reason) {
        int before = checked.size();
        txs.forEach(pooled -> remove(pooled.hash()));
        if (checked.size() < before) {
            context.effects.dropped(before - checked.size(), reason);
        }
    }

    /** Empties the pool, and answers those who still wait. */
    void refuseAll(AdapterFinding reason) {
        Stream.concat(checking.values().stream(), arrivals.stream())
                .forEach(arrival -> answer(arrival, new TxAdmission.Unavailable(reason)));
        checking.clear();
        arrivals.clear();
        drop(List.copyOf(checked.values()), reason.text());
    }

    private void remove(Hash hash) {
        Pooled removed = checked.remove(hash);
        if (removed != null) {
            bytes -= removed.tx().size();
        }
    }

    private static long maxGas(CopyState state) {
        long limit = state.getParams().getBlock().getMaxGas();
        return limit > 0 ? limit : Long.MAX_VALUE;
    }
}
