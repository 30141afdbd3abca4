package io.quorate.chain;

import io.quorate.chain.governance.Governance;
import io.quorate.chain.governance.InstanceKeyRules;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Payer;
import io.quorate.chain.members.Sender;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.OwnerRequest;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.state.Overlay;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides which balance pays for a transaction, and how many bytes. See ledger.md, Storage budget. */
final class StorageCosts {
    /** What a transaction spends for its entries in the indexes and the replay window, and for its result's framing. */
    private static final long TRANSACTION_OVERHEAD = 256;

    /**
     * What a balance spends once in a block: a single transaction causes a header, a certificate and the balance's
     * entry.
     */
    static final int BLOCK_OVERHEAD = 1_024;

    private StorageCosts() {}

    /**
     * The balances that may have to pay for a transaction. Only for one in a lane does that depend on its execution.
     */
    static List<Payer> possiblePayers(Sender.Active sender, Share.Kind kind, Transaction transaction) {
        String member = sender.member().getName();
        if (kind != Share.Kind.GOVERNANCE) {
            return List.of(Payer.general(member));
        }
        String governing = Governance.ownerRequest(transaction.operations().getFirst())
                .map(OwnerRequest::getMember)
                .orElse(member);
        return List.of(Payer.general(member), Payer.governance(governing));
    }

    /**
     * The balance that pays for an executed transaction; empty if it is free.
     *
     * @param before the state on which it was executed
     */
    static Optional<Payer> payer(
            ReadableState before,
            Sender sender,
            Share.Kind kind,
            Transaction transaction,
            ExecutionScope scope,
            TransactionResult result) {
        if (sender instanceof Sender.Revoked revoked) {
            // An earlier transaction of the block has revoked the key.
            return Optional.of(Payer.general(revoked.member().getName()));
        }
        if (!(sender instanceof Sender.Active active)) {
            // A key of no member has no balance. Its transaction is in no valid block.
            return Optional.empty();
        }
        Payer general = Payer.general(active.member().getName());
        if (kind == Share.Kind.GENERAL) {
            return Optional.of(general);
        }
        boolean succeeded = result instanceof TransactionResult.Ok;
        byte[] operation = transaction.operations().getFirst();
        Optional<OwnerRequest> request = Governance.ownerRequest(operation);
        if (request.isPresent()) {
            String owner = request.get().getMember();
            if (succeeded && onlyRevokes(request.get())) {
                return Optional.empty();
            }
            // An authentic request spends its sequence number even if it fails. Its carrier does not pay, since any
            // owner could otherwise use up the balance of a member whose node carries requests.
            boolean authentic = !sequence(before, owner).equals(sequence(scope.onFailure(), owner));
            return Optional.of(authentic ? Payer.governance(owner) : general);
        }
        if (!succeeded || scope.isChargedAsUsual()) {
            return Optional.of(general);
        }
        return kind == Share.Kind.PREPAID
                        || SubmitEvidence.isAloneIn(transaction)
                        || InstanceKeyRules.isRevocation(operation)
                ? Optional.empty()
                : Optional.of(Payer.governance(general.member()));
    }

    /** Whether a request is free if it succeeds. */
    static boolean onlyRevokes(OwnerRequest request) {
        return request.getActionsList().stream().allMatch(OwnerAction::hasRevokeKey);
    }

    private static Optional<Long> sequence(ReadableState state, String member) {
        return new Members(state).find(member).map(Member::getSequence);
    }

    /** What is paid in advance for a call of this many bytes, which may come alone in its transaction and its block. */
    static long ofLaterCall(int bytes) {
        return bytes + TRANSACTION_OVERHEAD + BLOCK_OVERHEAD;
    }

    /** The bytes that an executed transaction spends. */
    static long bytes(Transaction transaction, ExecutionScope scope, TransactionResult result) {
        long bytes = TRANSACTION_OVERHEAD + transaction.size();
        if (result instanceof TransactionResult.Failed failed) {
            return bytes
                    + failed.module().length()
                    + failed.code().length()
                    + failed.details().length
                    + bytes(scope.onFailure());
        }
        for (byte[] each : ((TransactionResult.Ok) result).results()) {
            bytes += each.length;
        }
        for (Event event : scope.events()) {
            bytes += event.name().length();
            for (Map.Entry<String, String> field : event.fields().entrySet()) {
                bytes += field.getKey().length() + field.getValue().getBytes(StandardCharsets.UTF_8).length;
            }
        }
        return bytes + bytes(scope.state()) + scope.extraBytes();
    }

    private static long bytes(Overlay writes) {
        long bytes = 0;
        for (Map.Entry<StateKey, Optional<byte[]>> write : writes.changes().entrySet()) {
            if (!write.getKey().isSideEntry()) {
                bytes += write.getKey().length()
                        + write.getValue().map(value -> value.length).orElse(0);
            }
        }
        return bytes;
    }
}
