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
import io.quorate.protocol.port.Application;
import io.quorate.protocol.types.Transaction;
import java.util.Optional;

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

    static Optional<Application.Share> share(Sender sender, Transaction transaction) {
        return sender.active().map(key -> new Application.Share(key.member().getName(), isInLane(sender, transaction)));
    }

    /** Whether a member's transaction is a call of governance, a revocation or evidence, which nothing else may crowd out. */
    static boolean isInLane(Sender sender, Transaction transaction) {
        // An instance key, the likeliest to leak, must not fill the lane that its revocation takes.
        return !sender.has(Role.INSTANCE)
                && transaction.operations().size() == 1
                && (isAlone(Governance.MODULE, transaction)
                        || SubmitEvidence.isAloneIn(transaction)
                        || InstanceKeyRules.isRevocation(
                                transaction.operations().get(0)));
    }

    private static boolean isAlone(String module, Transaction transaction) {
        return transaction.operations().size() == 1
                && Operation.isFor(module, transaction.operations().get(0));
    }
}
