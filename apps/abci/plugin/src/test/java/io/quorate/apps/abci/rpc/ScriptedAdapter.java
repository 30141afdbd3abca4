package io.quorate.apps.abci.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Duration;
import io.quorate.apps.abci.core.AdapterFinding;
import io.quorate.apps.abci.core.AdapterSettings;
import io.quorate.apps.abci.core.AdapterStatus;
import io.quorate.apps.abci.core.PoolContents;
import io.quorate.apps.abci.core.TxAdmission;
import io.quorate.apps.abci.proto.AbciProto.AbciRequest;
import io.quorate.apps.abci.proto.AbciProto.AbciResponse;
import io.quorate.apps.abci.proto.AbciProto.ConsensusParams;
import io.quorate.apps.abci.proto.AbciProto.InitChainRequest;
import io.quorate.apps.abci.proto.AbciProto.TxResult;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.proto.AdapterProto.CopyState;
import io.quorate.apps.abci.runtime.AdapterService;
import io.quorate.apps.abci.store.RocksAdapterStore;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** An adapter whose answers, blocks and findings a test chooses. */
final class ScriptedAdapter implements AdapterService {
    static final TxAdmission ACCEPTED = new TxAdmission.Checked(TxResult.getDefaultInstance());
    static final AdapterSettings SETTINGS = new AdapterSettings(
            InitChainRequest.newBuilder()
                    .setChainId("test")
                    .setInitialHeight(1)
                    .setAppStateBytes(ByteString.copyFromUtf8("{\"coins\":1}"))
                    .setConsensusParams(ConsensusParams.newBuilder()
                            .setBlock(ConsensusParams.BlockSection.newBuilder().setMaxGas(-1))
                            .setEvidence(ConsensusParams.EvidenceSection.newBuilder()
                                    .setMaxAgeDuration(Duration.newBuilder().setSeconds(2)))
                            .setValidator(ConsensusParams.ValidatorSection.newBuilder()
                                    .addPubKeyTypes("ed25519")))
                    .build(),
            ByteString.EMPTY,
            0);

    /** The transactions that were sent for execution. */
    final BlockingQueue<String> submitted = new LinkedBlockingQueue<>();

    volatile Supplier<CompletableFuture<TxAdmission>> admission = () -> CompletableFuture.completedFuture(ACCEPTED);
    volatile Function<AbciRequest, CompletableFuture<AbciResponse>> application = request -> new CompletableFuture<>();

    volatile List<ByteString> pool = List.of();

    private final RocksAdapterStore store;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private volatile AdapterStatus status = new AdapterStatus(CopyState.getDefaultInstance(), 0, 0, 0, List.of());

    ScriptedAdapter(RocksAdapterStore store) {
        this.store = store;
    }

    void commit(AbciBlock block) {
        store.putBlock(block);
        status = new AdapterStatus(block.getAfter(), 0, 0, 0, status.findings());
        listeners.forEach(listener -> listener.committed(block));
    }

    void report(AdapterFinding.Code... codes) {
        status = new AdapterStatus(
                status.state(),
                0,
                0,
                0,
                Stream.of(codes).map(code -> new AdapterFinding(code, "why")).toList());
        listeners.forEach(listener -> listener.changed(status));
    }

    @Override
    public AdapterStatus status() {
        return status;
    }

    @Override
    public CompletableFuture<TxAdmission> submit(ByteString tx, boolean execute) {
        if (execute) {
            submitted.add(tx.toStringUtf8());
        }
        return admission.get();
    }

    @Override
    public CompletableFuture<PoolContents> pool(int limit) {
        long bytes = pool.stream().mapToLong(ByteString::size).sum();
        return CompletableFuture.completedFuture(
                new PoolContents(pool.stream().limit(limit).toList(), pool.size(), bytes));
    }

    @Override
    public CompletableFuture<AbciResponse> query(AbciRequest request) {
        return application.apply(request);
    }

    @Override
    public void listen(Listener listener) {
        listeners.add(listener);
    }
}
