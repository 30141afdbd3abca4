package io.quorate.apps.abci.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import io.quorate.apps.abci.proto.AbciProto.AbciRequest;
import io.quorate.apps.abci.proto.AbciProto.AbciResponse;
import io.quorate.apps.abci.proto.AbciProto.BlockRequest;
import io.quorate.apps.abci.proto.AbciProto.FinalizeResponse;
import io.quorate.apps.abci.proto.AbciProto.PrepareRequest;
import io.quorate.apps.abci.proto.AbciProto.PrepareResponse;
import io.quorate.apps.abci.proto.AbciProto.ProcessResponse;
import io.quorate.apps.abci.proto.AbciProto.TxResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * An application that checks the order of its calls. Its state is the list of executed transactions, which are texts:
 *
 * <ul>
 *   <li>{@code USER#N ...} is valid only as that user's transaction number N, counted from 0;
 *   <li>{@code reject ...} passes CheckTx, but not ProcessProposal;
 *   <li>{@code rewrite ...} is changed by PrepareProposal, and {@code alone ...} ends its proposal;
 *   <li>{@code panic CALL} fails that call, while the process lives on;
 *   <li>all others are valid, however often they are replayed.
 * </ul>
 */
final class ModelApplication {
    final List<BlockRequest> blocks = new ArrayList<>();
    final List<List<String>> proposals = new ArrayList<>();
    /** Changes the results of blocks. */
    UnaryOperator<FinalizeResponse.Builder> fault = results -> results;

    private Optional<BlockRequest> open = Optional.empty();
    private final List<ByteString> hashes = new ArrayList<>();
    private ByteString openHash = ByteString.EMPTY;
    private List<String> checked = new ArrayList<>();
    private boolean initialized;

    static List<String> texts(List<ByteString> txs) {
        return txs.stream()
                .map(tx ->
                        tx.substring(0, Math.min(tx.size(), 40)).toStringUtf8().strip())
                .toList();
    }

    List<String> executed() {
        return blocks.stream()
                .flatMap(block -> texts(block.getTxsList()).stream())
                .toList();
    }

    /** Starts a new process, whose data has this many blocks. */
    void restart(int kept) {
        blocks.subList(kept, blocks.size()).clear();
        hashes.subList(kept, hashes.size()).clear();
        open = Optional.empty();
        initialized = kept > 0;
        checked = new ArrayList<>(executed());
    }

    /** Empty if the call panics. */
    Optional<AbciResponse> call(AbciRequest request) {
        assertThat(open.isPresent())
                .as("a block is open at %s", request.getKindCase())
                .isEqualTo(request.hasCommit());
        assertThat(initialized || request.hasInfo() || request.hasInitChain()).isTrue();
        if (request.hasFinalizeBlock()) {
            open = Optional.of(request.getFinalizeBlock());
        }
        if (texts(open.orElse(request.getProcessProposal()).getTxsList()).contains("panic " + request.getKindCase())) {
            return Optional.empty();
        }
        AbciResponse.Builder response = AbciResponse.newBuilder();
        switch (request.getKindCase()) {
            case INFO ->
                response.getInfoBuilder().setLastBlockHeight(last().getHeight()).setLastBlockAppHash(hash());
            case INIT_CHAIN -> {
                assertThat(blocks).isEmpty();
                initialized = true;
            }
            case CHECK_TX ->
                response.getCheckTxBuilder()
                        .setGasWanted(10)
                        .setCode(
                                admit(
                                                checked,
                                                texts(List.of(request.getCheckTx()
                                                                .getTx()))
                                                        .get(0))
                                        ? 0
                                        : 1);
            case PREPARE_PROPOSAL -> response.setPrepareProposal(prepare(request.getPrepareProposal()));
            case PROCESS_PROPOSAL ->
                response.getProcessProposalBuilder().setStatus(process(request.getProcessProposal()));
            case FINALIZE_BLOCK -> response.setFinalizeBlock(execute(request.getFinalizeBlock()));
            case COMMIT -> {
                blocks.add(open.orElseThrow());
                hashes.add(openHash);
                restart(blocks.size());
            }
            default -> throw new AssertionError(request);
        }
        return Optional.of(response.build());
    }

    private PrepareResponse prepare(PrepareRequest request) {
        requireNext(request.getHeight(), request.getTime());
        PrepareResponse.Builder response = PrepareResponse.newBuilder();
        for (ByteString tx : request.getTxsList()) {
            response.addTxs(ByteString.copyFromUtf8(tx.toStringUtf8().replace("rewrite", "rewritten")));
            if (tx.toStringUtf8().startsWith("alone")) {
                break;
            }
        }
        return response.build();
    }

    private ProcessResponse.Status process(BlockRequest request) {
        requireNext(request.getHeight(), request.getTime());
        List<String> state = new ArrayList<>(executed());
        List<String> txs = texts(request.getTxsList());
        proposals.add(txs);
        return txs.stream().allMatch(tx -> !tx.startsWith("reject") && admit(state, tx))
                ? ProcessResponse.Status.ACCEPT
                : ProcessResponse.Status.REJECT;
    }

    private FinalizeResponse execute(BlockRequest request) {
        requireNext(request.getHeight(), request.getTime());
        FinalizeResponse results = fault.apply(FinalizeResponse.newBuilder()
                        .addAllTxResults(Collections.nCopies(request.getTxsCount(), TxResult.getDefaultInstance()))
                        .setAppHash(CopyStates.bytes(BatchFormat.txHash(hash().concat(request.toByteString())))))
                .build();
        openHash = results.getAppHash();
        return results;
    }

    private void requireNext(long height, Timestamp time) {
        if (!blocks.isEmpty()) {
            assertThat(height).isEqualTo(last().getHeight() + 1);
            assertThat(nanos(time)).isGreaterThan(nanos(last().getTime()));
        }
    }

    private static long nanos(Timestamp time) {
        return time.getSeconds() * 1_000_000_000 + time.getNanos();
    }

    private static boolean admit(List<String> state, String tx) {
        String user = tx.substring(0, tx.indexOf('#') + 1);
        if (!user.isEmpty()
                && !(tx + " ")
                        .startsWith(user
                                + state.stream()
                                        .filter(old -> old.startsWith(user))
                                        .count() + " ")) {
            return false;
        }
        return state.add(tx);
    }

    private BlockRequest last() {
        return blocks.isEmpty() ? BlockRequest.getDefaultInstance() : blocks.get(blocks.size() - 1);
    }

    private ByteString hash() {
        return hashes.isEmpty() ? ByteString.EMPTY : hashes.get(hashes.size() - 1);
    }
}
