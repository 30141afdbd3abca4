package io.quorate.apps.abci.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import io.quorate.apps.abci.core.AttestedLog.FinalEntry;
import io.quorate.apps.abci.proto.AbciProto.BlockRequest;
import io.quorate.apps.abci.proto.AbciProto.FinalizeResponse;
import io.quorate.apps.abci.proto.AbciProto.InitChainResponse;
import io.quorate.apps.abci.proto.AbciProto.TxResult;
import io.quorate.apps.abci.proto.AdapterProto.CopyState;
import io.quorate.crypto.hash.Hash;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What adapters of all releases must compute alike. The values were derived from adapter.md without this code. */
class AdapterVectorsTest {
    private final AdapterSettings settings = new AdapterSettings(AdapterWorld.GENESIS, ByteString.EMPTY, 0);

    @Test
    void aBatch() {
        assertThat(BatchFormat.encode(7, List.of(ByteString.copyFromUtf8("a=1"), ByteString.EMPTY)))
                .containsExactly(ByteString.fromHex("0907000000000000001001180122070a03613d310a00"));
    }

    @Test
    void theDigestsBeforeAndAfterABlock() {
        CopyState initial = CopyStates.initial(settings, InitChainResponse.getDefaultInstance());
        BlockRequest block = CopyStates.propose(
                initial, new FinalEntry(1, "alice", 1_500, Hash.ZERO, ByteString.EMPTY), List.of(ByteString.EMPTY));
        FinalizeResponse results = FinalizeResponse.newBuilder()
                .setAppHash(ByteString.fromHex("aa"))
                .addTxResults(TxResult.newBuilder()
                        .setCode(1)
                        .setData(ByteString.fromHex("02"))
                        .setGasWanted(3)
                        .setGasUsed(4))
                .build();

        assertThat(initial.getDigest())
                .isEqualTo(ByteString.fromHex("74ee992031b99f2e3a4d7557bf974608e683930b460f49d9f1268b43551248db"));
        assertThat(block.getHash())
                .isEqualTo(ByteString.fromHex("b6d2e3e36fd729c8be938661e7648582404af001ef497451e43f8fe0fb6f8e64"));
        assertThat(block.getTime())
                .isEqualTo(Timestamp.newBuilder()
                        .setSeconds(1)
                        .setNanos(500_000_000)
                        .build());
        assertThat(CopyStates.executed(initial, block, results).getAfter().getDigest())
                .isEqualTo(ByteString.fromHex("70a32956228ce44555ef24af642970a9d7a6320815a52e8393415364170be30f"));
    }

    @Test
    void theProposerHasTheLowestAddress() {
        InitChainResponse.Builder response = InitChainResponse.newBuilder();
        for (String key : List.of("01", "00", "02")) {
            response.addValidatorsBuilder().getPubKeyBuilder().setEd25519(ByteString.fromHex(key.repeat(32)));
        }
        assertThat(CopyStates.initial(settings, response.build()).getProposer())
                .isEqualTo(ByteString.fromHex("66687aadf862bd776c8fc18b8e9f8e2008971485"));
    }
}
