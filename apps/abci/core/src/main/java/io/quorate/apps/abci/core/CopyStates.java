package io.quorate.apps.abci.core;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import io.quorate.apps.abci.proto.AbciProto.BlockRequest;
import io.quorate.apps.abci.proto.AbciProto.ConsensusParams;
import io.quorate.apps.abci.proto.AbciProto.FinalizeResponse;
import io.quorate.apps.abci.proto.AbciProto.InitChainRequest;
import io.quorate.apps.abci.proto.AbciProto.InitChainResponse;
import io.quorate.apps.abci.proto.AbciProto.NoFields;
import io.quorate.apps.abci.proto.AbciProto.TxResult;
import io.quorate.apps.abci.proto.AbciProto.ValidatorPower;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.proto.AdapterProto.CopyState;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Computes what must be equal in all copies: blocks, and the digests after them (adapter.md, Blocks and digests). */
final class CopyStates {
    private static final int ADDRESS_BYTES = 20;

    private CopyStates() {}

    static ByteString genesisDigest(AdapterSettings settings) {
        return hash(
                "quorate.abci.genesis.v1", bytes(Sha256.hash(settings.genesis().toByteArray())), settings.appHash());
    }

    static CopyState initial(AdapterSettings settings, InitChainResponse response) {
        InitChainRequest genesis = settings.genesis();
        ByteString digest = genesisDigest(settings);
        return CopyState.newBuilder()
                .setGenesis(digest)
                .setDigest(digest)
                .setHeight(genesis.getInitialHeight() - 1)
                .setTime(genesis.getTime())
                .setAppHash(response.getAppHash().isEmpty() ? settings.appHash() : response.getAppHash())
                .setParams(updated(genesis.getConsensusParams(), response.getConsensusParams()))
                .setProposer(proposer(
                        response.getValidatorsCount() > 0 ? response.getValidatorsList() : genesis.getValidatorsList()))
                .build();
    }

    /** The block that a batch becomes if the application accepts it. The entry is its last part. */
    static BlockRequest propose(CopyState state, AttestedLog.FinalEntry entry, List<ByteString> txs) {
        return BlockRequest.newBuilder()
                .addAllTxs(txs)
                .setLastCommit(NoFields.getDefaultInstance())
                .setHash(hash("quorate.abci.block.v1", state.getDigest(), bytes(entry.hash())))
                .setHeight(state.getHeight() + 1)
                .setTime(nextTime(state, entry.timeMillis()))
                .setProposerAddress(state.getProposer())
                .build();
    }

    static AbciBlock executed(CopyState before, BlockRequest block, FinalizeResponse results) {
        return AbciBlock.newBuilder()
                .setAfter(before.toBuilder()
                        .setHeight(block.getHeight())
                        .setTime(block.getTime())
                        .setBlockHash(block.getHash())
                        .setAppHash(results.getAppHash())
                        .setDigest(hash(
                                "quorate.abci.state.v1",
                                block.getHash(),
                                deterministic(results).toByteString()))
                        .setParams(updated(before.getParams(), results.getConsensusParamUpdates())))
                .addAllTxs(block.getTxsList())
                .setResults(results)
                .setPreviousBlockHash(before.getBlockHash())
                .setPreviousAppHash(before.getAppHash())
                .build();
    }

    /** Several entries can have the same time, but ABCI promises that it increases. */
    static Timestamp nextTime(CopyState state, long millis) {
        Timestamp last = state.getTime();
        long next = Math.max(millis, last.getSeconds() * 1_000 + last.getNanos() / 1_000_000 + 1);
        return Timestamp.newBuilder()
                .setSeconds(next / 1_000)
                .setNanos((int) (next % 1_000) * 1_000_000)
                .build();
    }

    static ByteString bytes(Hash hash) {
        return ByteString.copyFrom(hash.toBytes());
    }

    /** ABCI lets events and texts differ between correct copies. */
    private static FinalizeResponse deterministic(FinalizeResponse results) {
        FinalizeResponse.Builder kept = FinalizeResponse.newBuilder().setAppHash(results.getAppHash());
        for (TxResult result : results.getTxResultsList()) {
            kept.addTxResults(TxResult.newBuilder()
                    .setCode(result.getCode())
                    .setData(result.getData())
                    .setGasWanted(result.getGasWanted())
                    .setGasUsed(result.getGasUsed()));
        }
        return kept.build();
    }

    private static ConsensusParams updated(ConsensusParams params, ConsensusParams update) {
        ConsensusParams.Builder next = params.toBuilder();
        update.getAllFields().forEach(next::setField);
        return next.build();
    }

    /** The lowest address, because an application may list its validators in any order. */
    private static ByteString proposer(List<ValidatorPower> validators) {
        return validators.stream()
                .map(ValidatorPower::getPubKey)
                .filter(ValidatorPower.Key::hasEd25519)
                .map(key -> bytes(Sha256.hash(key.getEd25519().toByteArray())).substring(0, ADDRESS_BYTES))
                .min(ByteString.unsignedLexicographicalComparator())
                .orElse(ByteString.copyFrom(new byte[ADDRESS_BYTES]));
    }

    /** The first value has 32 bytes, so the concatenation is unambiguous. */
    private static ByteString hash(String tag, ByteString first, ByteString rest) {
        return bytes(Sha256.hash(tag.getBytes(StandardCharsets.US_ASCII), first.toByteArray(), rest.toByteArray()));
    }
}
