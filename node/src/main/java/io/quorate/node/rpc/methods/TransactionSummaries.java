package io.quorate.node.rpc.methods;

import io.quorate.api.receipt.CallDecoder;
import io.quorate.api.rpc.HistoryJson.CallFailure;
import io.quorate.api.rpc.HistoryJson.SlashedValidator;
import io.quorate.api.rpc.HistoryJson.TransactionOrigin;
import io.quorate.api.rpc.HistoryJson.TransactionSummary;
import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Sender;
import io.quorate.chain.module.Result;
import io.quorate.chain.proto.StakingProto;
import io.quorate.chain.slashing.Slash;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.runtime.NodeService;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Says who sent transactions and how they ended. It remembers each sender's member, so it is for one RPC call. */
final class TransactionSummaries {

    private final NodeService node;
    private final ModuleSchemas schemas;
    private final Map<PublicKey, Optional<String>> members = new TreeMap<>();

    TransactionSummaries(NodeService node) {
        this.node = node;
        this.schemas = node.chain().schemas();
    }

    /** The state keeps revoked keys and never gives a key to another member, so it also answers for old blocks. */
    Optional<String> member(Transaction transaction) {
        return members.computeIfAbsent(transaction.sender(), key -> {
            Sender sender = node.blocks().read(state -> new Members(state).sender(key));
            if (sender instanceof Sender.Revoked revoked) {
                return Optional.of(revoked.member().getName());
            }
            return sender.active().map(active -> active.member().getName());
        });
    }

    TransactionOrigin origin(Transaction transaction) {
        return new TransactionOrigin(transaction.id(), member(transaction), transaction.sender(), transaction.expiry());
    }

    TransactionSummary of(FinalTransaction found) {
        Transaction transaction = found.block().transactions().get(found.index());
        CallDecoder decoder = new CallDecoder(schemas);
        return new TransactionSummary(
                origin(transaction),
                found.height(),
                found.index(),
                found.block().header().time(),
                transaction.operations().stream().map(decoder::name).distinct().toList(),
                found.result() instanceof TransactionResult.Failed failed
                        ? Optional.of(new CallFailure(failed.operation(), failed.code(), schemas.message(failed)))
                        : Optional.empty(),
                decoder.caveat(found.result()),
                found.result() instanceof TransactionResult.Ok ok && SubmitEvidence.isAloneIn(transaction)
                        ? slashed(ok.results().getFirst())
                        : List.of());
    }

    private List<SlashedValidator> slashed(byte[] result) {
        return Result.decode(StakingProto.Slashed.getDefaultInstance(), result).getSlashesList().stream()
                .map(Slash::of)
                .map(slash -> new SlashedValidator(
                        node.names().of(slash.key()),
                        slash.reason().label(),
                        slash.round().epoch(),
                        slash.round().view(),
                        slash.penalty(),
                        slash.left()))
                .toList();
    }
}
