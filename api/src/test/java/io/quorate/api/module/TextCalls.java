package io.quorate.api.module;

import com.google.protobuf.StringValue;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.chain.Chain;
import io.quorate.chain.governance.Governance;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.chain.module.Table;
import io.quorate.chain.proto.GovernanceProto.Upgrade;
import io.quorate.chain.proto.GovernanceProto.UpgradePlan;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.store.TableStore;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Calls the test modules whose calls and results are texts. */
final class TextCalls {
    private TextCalls() {}

    /** The result of a call in the first block, or the code of its failure. */
    static String execute(Genesis genesis, Chain chain, MerkleState state, String module, String call) {
        Transaction transaction = new Transaction.Draft(
                        genesis.chain(),
                        DevelopmentKeys.ALICE.operator().publicKey(),
                        new Transaction.Salt(0, 0),
                        genesis.time(),
                        List.of(Operation.of(module, StringValue.of(call)).encode()))
                .signed(Signature.of(new byte[64]));
        BlockContext block = new BlockContext(
                new Height(1), new Epoch(1), genesis.time(), genesis.validators(), new ValidatorIndex(0), false);
        TransactionResult result = ((Execution) chain.execute(state, block, List.of(transaction)))
                .results()
                .get(0);
        return result instanceof TransactionResult.Ok ok
                ? Result.decode(StringValue.getDefaultInstance(), ok.results().get(0))
                        .getValue()
                : ((TransactionResult.Failed) result).code();
    }

    /** A state after which the next block applies an upgrade. */
    static MerkleState withDueUpgrade(MerkleState state, Upgrade upgrade) {
        Overlay changed = new Overlay(state);
        new TableStore(changed, Governance.SCHEMA)
                .put(
                        Table.of(Governance.MODULE, "upgrade", UpgradePlan.getDefaultInstance()),
                        "",
                        UpgradePlan.newBuilder()
                                .setUpgrade(upgrade)
                                .setDue(true)
                                .build());
        return StateChanges.of(state, changed.changes()).over(state);
    }

    static Genesis developmentChain() throws IOException {
        // The modules that use this class lie at different depths below the repository's root.
        Path file = Path.of("../config/chains/dev.json");
        byte[] json =
                Files.readAllBytes(Files.exists(file) ? file : Path.of("..").resolve(file));
        return GenesisFormat.parse(GenesisFormat.withBuiltInModules(json), "dev");
    }
}
