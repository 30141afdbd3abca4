package io.quorate.system.nightly.applications;

import com.google.protobuf.ByteString;
import io.quorate.apps.abci.proto.AbciProto.AbciRequest;
import io.quorate.apps.abci.proto.AbciProto.AbciResponse;
import io.quorate.apps.abci.proto.AbciProto.FinalizeResponse;
import io.quorate.apps.abci.proto.AbciProto.InfoResponse;
import io.quorate.apps.abci.proto.AbciProto.InitChainResponse;
import io.quorate.apps.abci.proto.AbciProto.NoFields;
import io.quorate.apps.abci.proto.AbciProto.PrepareResponse;
import io.quorate.apps.abci.proto.AbciProto.ProcessResponse;
import io.quorate.apps.abci.proto.AbciProto.QueryResponse;
import io.quorate.apps.abci.proto.AbciProto.TxResult;
import io.quorate.system.support.AdapterProcess;
import io.quorate.system.support.TestPorts;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** An ABCI application in the test's process, whose state is the list of its transactions. Thread-safe. */
final class JournalApplication implements AdapterProcess.OperatedApplication {
    /** Passes every check, and ends the application in FinalizeBlock. */
    static final String CRASH = "crash";
    /** ProcessProposal rejects a batch with this transaction. */
    static final String INVALID = "invalid";

    private final int port = TestPorts.free();
    private final List<Closeable> sockets = new ArrayList<>();
    private List<String> committed = List.of();
    private List<String> finalized = List.of();
    private long height;
    private boolean faulty;
    private int rejections;

    String address() {
        return "tcp://127.0.0.1:" + port;
    }

    synchronized List<String> journal() {
        return committed;
    }

    synchronized int rejections() {
        return rejections;
    }

    /** Makes this copy record transactions differently from now on. */
    synchronized void diverge() {
        faulty = true;
    }

    /** Deletes the data, and restores the correct rules. */
    synchronized void reinstall() {
        committed = List.of();
        height = 0;
        faulty = false;
    }

    @Override
    public synchronized void start() throws IOException {
        ServerSocket server = new ServerSocket(port, 0, InetAddress.getByName("127.0.0.1"));
        sockets.add(server);
        new Thread(() -> accept(server), "journal-listener").start();
    }

    @Override
    public synchronized void kill() {
        try {
            for (Closeable socket : sockets) {
                socket.close();
            }
            sockets.clear();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void accept(ServerSocket server) {
        try {
            while (true) {
                Socket socket = server.accept();
                synchronized (this) {
                    if (server.isClosed()) {
                        socket.close();
                        return;
                    }
                    sockets.add(socket);
                }
                new Thread(() -> serve(socket), "journal-connection").start();
            }
        } catch (IOException e) {
            // The application was killed.
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            socket.setTcpNoDelay(true);
            while (true) {
                AbciRequest request = AbciRequest.parseDelimitedFrom(socket.getInputStream());
                synchronized (this) {
                    if (request == null || socket.isClosed()) {
                        return;
                    }
                    answer(request).build().writeDelimitedTo(socket.getOutputStream());
                }
            }
        } catch (IOException e) {
            // The application or its adapter was killed.
        }
    }

    private AbciResponse.Builder answer(AbciRequest request) {
        AbciResponse.Builder response = AbciResponse.newBuilder();
        return switch (request.getKindCase()) {
            case FLUSH -> response.setFlush(NoFields.getDefaultInstance());
            case INFO ->
                response.setInfo(
                        InfoResponse.newBuilder().setLastBlockHeight(height).setLastBlockAppHash(hash(committed)));
            case INIT_CHAIN -> response.setInitChain(InitChainResponse.getDefaultInstance());
            case QUERY -> response.setQuery(QueryResponse.newBuilder().setHeight(height));
            case CHECK_TX -> response.setCheckTx(TxResult.getDefaultInstance());
            case PREPARE_PROPOSAL ->
                response.setPrepareProposal(PrepareResponse.newBuilder()
                        .addAllTxs(request.getPrepareProposal().getTxsList()));
            case PROCESS_PROPOSAL ->
                response.setProcessProposal(ProcessResponse.newBuilder()
                        .setStatus(process(request.getProcessProposal().getTxsList())));
            case FINALIZE_BLOCK ->
                response.setFinalizeBlock(execute(request.getFinalizeBlock().getTxsList()));
            case COMMIT -> {
                committed = finalized;
                height++;
                yield response.setCommit(NoFields.getDefaultInstance());
            }
            case KIND_NOT_SET -> throw new AssertionError("an unknown request: " + request);
        };
    }

    private ProcessResponse.Status process(List<ByteString> txs) {
        if (txs.contains(ByteString.copyFromUtf8(INVALID))) {
            rejections++;
            return ProcessResponse.Status.REJECT;
        }
        return ProcessResponse.Status.ACCEPT;
    }

    private FinalizeResponse.Builder execute(List<ByteString> txs) {
        if (txs.contains(ByteString.copyFromUtf8(CRASH))) {
            kill();
        }
        FinalizeResponse.Builder results = FinalizeResponse.newBuilder();
        finalized = new ArrayList<>(committed);
        for (ByteString tx : txs) {
            finalized.add(tx.toStringUtf8() + (faulty ? " (faulty)" : ""));
            results.addTxResults(TxResult.getDefaultInstance());
        }
        return results.setAppHash(hash(finalized));
    }

    private static ByteString hash(List<String> journal) {
        return ByteString.copyFromUtf8(Integer.toHexString(journal.hashCode()));
    }
}
