package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.module.Operation;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Puts transactions into the blocks of a node, and reads them over RPC. */
public abstract class HistoryFixture {

    @AutoClose
    protected RpcHarness rpc;

    protected int salt;

    @BeforeEach
    protected void start(@TempDir Path directory) {
        rpc = new RpcHarness(directory).withLedger();
    }

    protected Transaction signed(DevelopmentKeys member, Operation... operations) {
        Signer signer = member.operator().signer();
        Transaction.Draft draft = new Transaction.Draft(
                FakeNode.CHAIN,
                signer.publicKey(),
                new Transaction.Salt(0, salt++),
                new BlockTime(System.currentTimeMillis() + 1_800_000),
                Stream.of(operations).map(Operation::encode).toList());
        return draft.signed(signer.sign(draft.signingBytes()));
    }

    protected static Operation put(int bytes) {
        return KvCalls.put("alice/k", Bytes.of(new byte[bytes]));
    }

    /** Executes a transaction in a block of its own, without the checks of admission, as a faulty leader can. */
    protected Transaction execute(Operation... operations) {
        Transaction transaction = signed(DevelopmentKeys.ALICE, operations);
        assertThat(rpc.node.submit(transaction).join()).isEmpty();
        return transaction;
    }

    /** Adds a block without executing it, and returns the ids of its transactions. */
    protected List<String> seal(List<Transaction> transactions) {
        rpc.node.seal(
                transactions,
                transactions.stream()
                        .<TransactionResult>map(one -> new TransactionResult.Ok(one.id(), List.of()))
                        .toList());
        return transactions.stream().map(one -> one.id().toString()).toList();
    }

    protected JsonNode inspect(Transaction transaction) {
        return rpc.result("tx.inspect", "['" + transaction.id() + "',true]");
    }

    /** The whole answer to a request for a receipt with the transaction's content. */
    protected JsonNode receipt(Transaction transaction) {
        return rpc.call("chain.receipt", "{'tx':'" + transaction.id() + "','content':true}");
    }

    protected List<String> allPages(String parameters) {
        JsonNode page = rpc.result("tx.list", "{" + parameters + "}");
        List<String> ids = new ArrayList<>(page.findValuesAsString("id"));
        while (page.has("next")) {
            page = rpc.result("tx.list", "{" + parameters + ",'cursor':" + page.get("next") + "}");
            ids.addAll(page.findValuesAsString("id"));
        }
        return ids;
    }
}
