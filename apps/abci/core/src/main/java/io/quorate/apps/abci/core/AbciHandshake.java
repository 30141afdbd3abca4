package io.quorate.apps.abci.core;

import io.quorate.apps.abci.core.AdapterFinding.Code;
import io.quorate.apps.abci.core.AttestedLog.Done;
import io.quorate.apps.abci.core.AttestedLog.Failed;
import io.quorate.apps.abci.core.AttestedLog.FinalEntry;
import io.quorate.apps.abci.proto.AbciProto.AbciRequest;
import io.quorate.apps.abci.proto.AbciProto.InfoRequest;
import io.quorate.apps.abci.proto.AbciProto.InfoResponse;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.proto.AdapterProto.CopyState;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Finds out where a copy continues. The application's height decides that (adapter.md, Start). */
public final class AbciHandshake {
    /** The request for the application's height, with the versions of the oldest CometBFT that speaks ABCI 2.0. */
    public static final AbciRequest INFO = AbciRequest.newBuilder()
            .setInfo(InfoRequest.newBuilder()
                    .setVersion("0.38.0")
                    .setBlockVersion(11)
                    .setP2PVersion(8)
                    .setAbciVersion("2.0.0"))
            .build();

    private final SessionContext context;
    private final Consumer<CopyState> then;

    /** @param then is not called if the copy cannot continue, which a finding then explains */
    AbciHandshake(SessionContext context, Consumer<CopyState> then) {
        this.context = context;
        this.then = then;
    }

    void start() {
        context.effects.call(AbciConnection.QUERY, INFO, response -> {
            if (response.getInfo().getLastBlockHeight() == 0) {
                context.consensus(
                        AbciRequest.newBuilder().setInitChain(context.settings.genesis()),
                        created -> then.accept(CopyStates.initial(context.settings, created.getInitChain())));
            } else {
                resume(response.getInfo());
            }
        });
    }

    private void resume(InfoResponse info) {
        long height = info.getLastBlockHeight();
        Optional<AbciBlock> block = context.store.block(height);
        if (block.isEmpty()) {
            context.report(
                    Code.DATA_MISMATCH,
                    "the application is at height " + height + ", but the adapter has no such block");
            return;
        }
        CopyState state = block.get().getAfter();
        if (!state.getGenesis().equals(CopyStates.genesisDigest(context.settings))) {
            context.report(Code.DATA_MISMATCH, "the adapter's blocks were made with another genesis file");
        } else if (!state.getAppHash().equals(info.getLastBlockAppHash())) {
            context.report(
                    Code.DATA_MISMATCH,
                    "the application's hash at height " + height + " is not the one that the adapter has recorded");
        } else {
            confirmLog(state);
        }
    }

    /** Otherwise a mistaken option would make the application execute the entries of another log or chain. */
    private void confirmLog(CopyState state) {
        context.effects.log().read(state.getIndex(), 1, reply -> {
            if (reply instanceof Done<List<FinalEntry>> done && !done.value().isEmpty()) {
                context.clear(Code.NODE_UNAVAILABLE);
                if (CopyStates.bytes(done.value().getFirst().hash()).equals(state.getEntryHash())) {
                    then.accept(state);
                } else {
                    context.report(Code.DATA_MISMATCH, "the adapter's blocks were made from another log");
                }
            } else if (EntryFollower.isTrimmed(reply)) {
                then.accept(state);
            } else {
                String reason = reply instanceof Failed<?> failed ? failed.message() : "the node's log ends before it";
                context.report(
                        Code.NODE_UNAVAILABLE,
                        "the adapter cannot read entry " + state.getIndex() + ", its last: " + reason);
                context.effects.after(SessionContext.RETRY_MILLIS, () -> confirmLog(state));
            }
        });
    }
}
