package io.quorate.node.rpc;

import io.quorate.chain.module.Operation;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Serves the RPC of a node with the real ledger, and signs transactions for it. */
public abstract class LedgerRpcFixture {
    @TempDir
    protected Path directory;

    protected RpcHarness rpc;

    @BeforeEach
    protected void start() {
        rpc = new RpcHarness(directory).withLedger();
    }

    @AfterEach
    protected void stop() {
        rpc.close();
    }

    protected static Transaction transaction(String key) {
        return signed(KvCalls.put("alice/" + key, Bytes.ofText("v")));
    }

    protected static Transaction signed(Operation... operations) {
        return signedBy(DevelopmentKeys.ALICE, operations);
    }

    protected static Transaction signedBy(DevelopmentKeys keys, Operation... operations) {
        Signer signer = keys.operator().signer();
        Transaction.Draft draft = new Transaction.Draft(
                FakeNode.CHAIN,
                signer.publicKey(),
                new Transaction.Salt(1, 2),
                new BlockTime(System.currentTimeMillis() + 1_800_000),
                Stream.of(operations).map(Operation::encode).toList());
        return draft.signed(signer.sign(draft.signingBytes()));
    }

    protected static String hex(Transaction transaction) {
        return HexFormat.of().formatHex(transaction.bytes());
    }
}
