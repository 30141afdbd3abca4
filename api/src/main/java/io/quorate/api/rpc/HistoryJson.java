package io.quorate.api.rpc;

import io.quorate.api.json.Doc;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The results of the methods {@code tx.list}, {@code tx.inspect} and {@code tx.pending}. None of them is proven. */
public final class HistoryJson {

    /** Maximum number of transactions in one answer. */
    public static final int MAX_LISTED = 100;

    private HistoryJson() {}

    public record TransactionOrigin(
            @Doc("the transaction's id") TransactionId id,

            @Doc("the member that has or had the sender's key")
            Optional<String> member,

            @Doc("the address of the key that signed it") PublicKey sender,

            @Doc("the last block time at which it may execute")
            BlockTime expiryMillis) {}

    public record TransactionSummary(
            TransactionOrigin origin,
            @Doc("the block it is in") Height height,
            @Doc("its index in that block, from 0") int index,
            @Doc("that block's time") BlockTime timeMillis,

            @Doc("the distinct names of its calls, such as kv.put")
            List<String> callNames,

            @Doc("why it failed; absent if it succeeded") Optional<CallFailure> failure,

            @Doc("present if the transaction succeeded, but a module refused one of its calls or found it repeated")
            Optional<Caveat> caveat,

            @Doc("the penalties that its evidence caused") List<SlashedValidator> slashed) {}

    public record Caveat(
            @Doc("the outcomes of the calls, for people") String outcome,

            @Doc("whether the sender did not get what it asked for in some call")
            boolean refused) {}

    public record CallFailure(
            @Doc("index of the failed call, from 0") int operation,
            @Doc("the failure code") String code,
            @Doc("the error message") String message) {}

    public record SlashedValidator(
            @Doc("the validator's name") String name,
            @Doc("kind of fault") String reason,
            @Doc("epoch of the fault") Epoch epoch,
            @Doc("view of the fault") View view,
            @Doc("lost stake") VotingPower penalty,
            @Doc("remaining stake") VotingPower stakeLeft) {}

    public record TransactionPage(
            @Doc("the matching transactions; there may be none although the range goes on")
            List<TransactionSummary> transactions,

            @Doc("the cursor of the next call; absent at the end of the range")
            Optional<String> next,

            @Doc("lowest height from which all blocks are stored")
            Height oldestHeight) {}

    public record TransactionDetails(
            TransactionSummary summary,

            @Doc("its calls, in order; none if they are withheld")
            List<DecodedCall> calls,

            @Doc("whether calls and bytes are withheld because they may disclose a secret early")
            boolean withheld,

            @Doc("the whole transaction, signature included, if requested and not withheld")
            Optional<Bytes> signedBytes) {}

    public record DecodedCall(
            @Doc("the module, and the kind of call if the module has several")
            String name,

            @Doc("the call as JSON, or else in hex; absent for evidence of more than 64 KiB")
            Optional<JsonNode> call,

            @Doc("its result as JSON, or else in hex; absent if the transaction failed")
            Optional<JsonNode> result,

            @Doc("what the result means, if the module's application says so")
            Optional<CallMeaning> meaning) {}

    public record PendingPage(
            @Doc("the matching transactions, oldest first") List<PendingTransaction> transactions,

            @Doc("number of all transactions in the mempool")
            int total) {}

    public record PendingTransaction(
            TransactionOrigin origin,
            @Doc("the modules that it calls") List<String> modules) {}
}
