package io.quorate.chain;

import io.quorate.chain.governance.Governance;
import io.quorate.chain.governance.OwnerAuthentication;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Payer;
import io.quorate.chain.members.Sender;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.RejectedException;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.slashing.EvidenceRules;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.ChainRules;
import io.quorate.chain.staking.PastSets;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which transactions a node stores and relays. It refuses more than {@link InclusionRules} does, since a block
 * may hold transactions that can only fail. No block's validity depends on it. Thread-safe.
 */
final class AdmissionRules {
    private final ChainRules rules;
    private final ModuleVersions modules;
    private final InclusionRules inclusion;

    AdmissionRules(ChainRules rules, ModuleVersions modules, InclusionRules inclusion) {
        this.rules = rules;
        this.modules = modules;
        this.inclusion = inclusion;
    }

    Optional<Rejection> checkAdmission(Senders senders, BlockTime time, Transaction transaction) {
        ReadableState last = senders.state();
        // Classes that a fault has left unusable are loaded anew.
        Optional<Router> found = senders.modules().filter(modules::isLoaded).or(() -> modules.of(last));
        if (found.isEmpty()) {
            return Optional.of(modules.missingModule(last));
        }
        Router router = found.get();
        Map<String, List<Router.Call>> calls = new LinkedHashMap<>();
        Optional<Rejection> invalid = inclusion.check(
                router,
                transaction,
                (module, call) ->
                        calls.computeIfAbsent(module, name -> new ArrayList<>()).add(call));
        if (invalid.isPresent()) {
            // A malformed transaction is refused here. In a block it would only fail, but every node would have to
            // store it.
            return invalid;
        }
        try {
            if (SubmitEvidence.isAloneIn(transaction)) {
                // consensus.md, Evidence: a node neither stores nor relays evidence that can punish nobody
                EvidenceRules.admit(
                        last,
                        time,
                        SubmitEvidence.decode(Operation.envelope(
                                                transaction.operations().getFirst())
                                        .getCall())
                                .evidence());
            }
            ExecutionScope scope = new ExecutionScope(last);
            calls.forEach((name, own) -> router.host(name).ifPresent(host -> host.admit(scope, time, own)));
            // The caller has called checkInclusion for all other transactions, with a later time than that of the last
            // block.
            return senders.share(transaction).filter(Share::lane).isPresent()
                    ? checkBudget(last, time, transaction)
                    : Optional.empty();
        } catch (RejectedException e) {
            return Optional.of(Chain.rejection(e));
        }
    }

    Optional<Rejection> checkBudget(ReadableState state, BlockTime time, Transaction transaction) {
        Senders senders = inclusion.senders(state);
        Sender sender = senders.get(transaction.sender());
        Optional<Rejection> usedUp = sender.active().stream()
                .flatMap(key -> StorageCosts.possiblePayers(key, senders.kind(transaction), transaction).stream())
                .flatMap(payer -> inclusion.checkBalance(senders, time, payer).stream())
                .findFirst();
        if (usedUp.isEmpty() || senders.kind(transaction) == Share.Kind.GENERAL) {
            return usedUp;
        }
        Optional<GovernanceProto.SignedOwnerRequest> signed =
                Governance.signedRequest(transaction.operations().getFirst());
        if (signed.isPresent()) {
            GovernanceProto.OwnerRequest request =
                    OwnerRequests.decode(signed.get().getRequest());
            // The owner pays for an authentic request whether it succeeds or fails, so checking the owner's balance is
            // enough. This avoids a trial execution, which for the approval of a proposal can take all the work of a
            // transaction.
            if (!StorageCosts.onlyRevokes(request)
                    && checkOwnerRequest(state, time, signed.get()).isEmpty()) {
                return inclusion.checkBalance(senders, time, Payer.governance(request.getMember()));
            }
        }
        return modules.of(state).flatMap(router -> {
            ExecutionScope scope = BlockExecutor.scope(state, transaction);
            TransactionResult result = trial(router, scope, state, time, transaction, sender);
            return inclusion
                    .spending(state, time)
                    .charge(state, sender, senders.kind(transaction), transaction, scope, result);
        });
    }

    static TransactionResult trial(
            Router router,
            ExecutionScope scope,
            ReadableState state,
            BlockTime time,
            Transaction transaction,
            Sender sender) {
        BlockContext block = PastSets.trialBlock(state, PastSets.of(state).current(), time, false);
        return new TransactionExecutor(router, scope, transaction).execute(block, sender);
    }

    Optional<Rejection> checkOwnerRequest(
            ReadableState state, BlockTime time, GovernanceProto.SignedOwnerRequest signed) {
        try {
            OwnerAuthentication.requireSigned(
                    OwnerAuthentication.requireNext(
                            rules.chain(), new Members(state), time, OwnerRequests.decode(signed.getRequest())),
                    signed,
                    rules.schemes());
            return Optional.empty();
        } catch (RejectedException e) {
            return Optional.of(Chain.rejection(e));
        }
    }
}
