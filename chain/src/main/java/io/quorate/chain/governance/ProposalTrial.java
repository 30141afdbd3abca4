package io.quorate.chain.governance;

import com.google.protobuf.ByteString;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Sender;
import io.quorate.chain.module.RejectedException;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.chain.proto.MembersProto;
import io.quorate.chain.staking.ChainRules;
import io.quorate.chain.staking.StakingContext;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.work.WorkMeter;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.Transaction;
import java.util.ArrayList;
import java.util.List;

/**
 * Executes the actions of proposals as if they had a quorum, and discards the changes. No block depends on it. It
 * checks no proof of possession, since the first approval does that.
 *
 * @param state a state that does not change meanwhile
 * @param maxWork the limit for each proposal
 */
public record ProposalTrial(
        ReadableState state, ChainRules rules, ModuleChecks modules, BlockContext block, long maxWork) {
    /** What would become of a proposal. */
    public sealed interface Outcome {}

    /** All actions succeed. {@code next} tries a further proposal after them. */
    public record Executed(ProposalTrial next) implements Outcome {}

    /** An action fails. {@code reason} says which, and why. */
    public record Failed(String reason) implements Outcome {}

    /** Tries a proposal that has passed {@link Proposals#checkForm}. */
    public Outcome execute(Proposal proposal) {
        Overlay changes = new Overlay(state, new WorkMeter(maxWork));
        StakingContext context = context(changes);
        Hash id = Proposals.id(proposal);
        for (int at = 0; at < proposal.getActionsCount(); at++) {
            try {
                ProposalActions.apply(context, modules, id, proposal.getActions(at));
            } catch (RejectedException e) {
                return new Failed(
                        "action " + (at + 1) + " would fail with " + e.failure().code() + ": " + e.getMessage());
            } catch (WorkMeter.ExhaustedException e) {
                return new Failed("action " + (at + 1) + " would exceed the work of a transaction");
            }
        }
        Overlay after = new Overlay(state);
        changes.applyTo(after);
        return new Executed(new ProposalTrial(after, rules, modules, block, maxWork));
    }

    /** No action of a proposal depends on who has carried the last approval, so the sender is nobody. */
    private StakingContext context(Overlay changes) {
        PublicKey nobody = Members.key(ByteString.copyFrom(new byte[32]));
        Transaction empty = new Transaction.Draft(
                        rules.chain(), nobody, new Transaction.Salt(0, 0), block.time(), List.of())
                .signed(Signature.of(new byte[64]));
        Sender.Active sender = new Sender.Active(
                nobody, MembersProto.Member.getDefaultInstance(), MembersProto.Key.getDefaultInstance());
        return new StakingContext(changes, rules, block, empty, sender, new ArrayList<>());
    }
}
