package io.quorate.chain;

import io.quorate.chain.governance.Governance;
import io.quorate.chain.governance.InstanceKeyRules;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Sender;
import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.RejectedException;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.types.Transaction;
import java.util.Optional;
import java.util.function.Predicate;

/** Decides which transactions a key may send, and whose share they use. It does not look at signatures. */
final class SenderRights {
    private SenderRights() {}

    /** Why the sender may not send the transaction; empty if it may. */
    static Optional<RejectedException> denial(Sender sender, Transaction transaction) {
        if (sender instanceof Sender.Revoked revoked) {
            FailureReason reason =
                    revoked.member().getExpelled() ? ChainFailures.MEMBER_EXPELLED : ChainFailures.KEY_REVOKED;
            return Optional.of(reason.reject(sender.address(), revoked.member().getName()));
        }
        if (sender instanceof Sender.Active active) {
            return mayCall(active, transaction)
                    ? Optional.empty()
                    : Optional.of(ChainFailures.NOT_PERMITTED.reject(
                            Members.label(active.key().getRoles(0))));
        }
        return Optional.of(ChainFailures.UNKNOWN_SENDER.reject(sender.address()));
    }

    private static boolean mayCall(Sender sender, Transaction transaction) {
        return sender.has(Role.OPERATOR)
                || sender.has(Role.INSTANCE)
                || transaction.operations().isEmpty()
                || isAlone(Governance.MODULE, transaction)
                || SubmitEvidence.isAloneIn(transaction)
                || (sender.has(Role.OWNER) && isAlone(StakingCalls.MODULE, transaction));
    }

    /**
     * Decides whether a member's transaction takes the reserved lane, where nothing else can crowd it out.
     *
     * @param isPrepaid whether an operation is a prepaid call of a module
     */
    static Share.Kind kind(Sender sender, Transaction transaction, Predicate<byte[]> isPrepaid) {
        // An instance key, the likeliest to leak, must not fill the lane that its revocation takes.
        if (sender.has(Role.INSTANCE) || transaction.operations().size() != 1) {
            return Share.Kind.GENERAL;
        }
        byte[] operation = transaction.operations().get(0);
        if (Operation.isFor(Governance.MODULE, operation)
                || Operation.isFor(SubmitEvidence.MODULE, operation)
                || InstanceKeyRules.isRevocation(operation)) {
            return Share.Kind.GOVERNANCE;
        }
        return isPrepaid.test(operation) ? Share.Kind.PREPAID : Share.Kind.GENERAL;
    }

    private static boolean isAlone(String module, Transaction transaction) {
        return transaction.operations().size() == 1
                && Operation.isFor(module, transaction.operations().get(0));
    }
}
