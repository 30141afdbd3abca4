package io.quorate.chain;

import io.quorate.chain.governance.Governance;
import io.quorate.chain.governance.InstanceKeyRules;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Sender;
import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.RejectedException;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.chain.state.OnlyOperation;
import io.quorate.protocol.port.Application.Share;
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
                || OnlyOperation.isFor(Governance.MODULE, transaction)
                || SubmitEvidence.isAloneIn(transaction)
                || (sender.has(Role.OWNER) && OnlyOperation.isFor(StakingCalls.MODULE, transaction));
    }

    /**
     * Decides whether a member's transaction takes the reserved lane, where nothing else can crowd it out.
     *
     * @param modules those in force; empty if this node lacks one
     */
    static Share.Kind kind(Sender sender, Transaction transaction, Optional<Router> modules) {
        // An instance key, the likeliest to leak, must not fill the lane that its revocation takes.
        if (sender.has(Role.INSTANCE) || transaction.operations().size() != 1) {
            return Share.Kind.GENERAL;
        }
        if (OnlyOperation.isFor(Governance.MODULE, transaction)
                || SubmitEvidence.isAloneIn(transaction)
                || (OnlyOperation.isFor(Members.MODULE, transaction)
                        && InstanceKeyRules.isRevocation(
                                transaction.operations().getFirst()))) {
            return Share.Kind.GOVERNANCE;
        }
        return modules.isPresent() && modules.get().isPrepaid(transaction) ? Share.Kind.PREPAID : Share.Kind.GENERAL;
    }
}
