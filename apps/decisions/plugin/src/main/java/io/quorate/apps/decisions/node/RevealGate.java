package io.quorate.apps.decisions.node;

import io.quorate.api.application.Applications;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.text.Quoted;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.Decisions;
import io.quorate.modules.decisions.execution.QuorumFailures;
import io.quorate.modules.decisions.execution.QuorumModule;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.methods.TransactionGate;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import java.util.Optional;

/** Refuses reveals of secret ballots before the commit deadline, since they would make votes public too early. */
final class RevealGate implements TransactionGate {
    private final NodeService node;

    RevealGate(NodeService node) {
        this.node = node;
    }

    /**
     * Checks a transaction signed by a client.
     *
     * @throws RpcException if it reveals a ballot too early, or one of a decision that this node does not know
     */
    @Override
    public void check(Transaction transaction) throws RpcException {
        for (byte[] bytes : transaction.operations()) {
            if (!Operation.isFor(QuorumModule.NAME, bytes)) {
                continue;
            }
            Operation operation;
            try {
                operation = Applications.modules().operation(bytes);
            } catch (IllegalArgumentException e) {
                continue; // the ledger will refuse it with a better message
            }
            if (operation.call() instanceof QuorumProto.Call call && call.hasReveal()) {
                check(call.getReveal().getDecision());
            }
        }
    }

    /**
     * Checks whether ballots on a decision may be revealed. An unknown decision is refused: this node may be behind, or
     * the decision's opening may not be final yet.
     *
     * @throws RpcException if it is too early, or this node does not know the decision
     */
    void check(String decision) throws RpcException {
        BlockTime now = node.consensus().head().time();
        Optional<Decision> known = Decisions.find(new TableReader(node.blocks().state()), decision);
        if (known.isEmpty()) {
            throw RpcError.of(
                            ErrorCode.NOT_FOUND,
                            "no decision " + Quoted.of(decision) + " in this node's final state, as of block "
                                    + node.consensus().head().height()
                                    + ": nothing was sent, because the commit phase may still be open")
                    .with("code", QuorumFailures.NO_SUCH_DECISION.code())
                    .asException();
        }
        if (known.get().rules().ballot() instanceof BallotRule.Secret secret
                && secret.commits().isAfter(now)) {
            // ledger.md, Secret ballots: only once a block at or after the commit deadline is final
            long wait = secret.commits().millis() - now.millis();
            throw RpcError.of(
                            ErrorCode.TOO_EARLY,
                            "the commit phase is open for another " + wait
                                    + " ms of block time: reveal when a block at or after the commit deadline is final")
                    .with("waitMillis", wait)
                    .with("commitDeadlineMillis", secret.commits().millis())
                    .with("chainTimeMillis", now.millis())
                    .asException();
        }
    }

    /** Whether a transaction has no reveal that may be early. A malformed reveal discloses a vote like any other. */
    @Override
    public boolean mayShow(Transaction transaction) {
        try {
            for (byte[] bytes : transaction.operations()) {
                if (Operation.isFor(QuorumModule.NAME, bytes)) {
                    QuorumProto.Call call = Encoding.decodeStrictly(
                            QuorumModule.SCHEMA.call(),
                            Operation.envelope(bytes).getCall());
                    if (call.hasReveal()) {
                        check(call.getReveal().getDecision());
                    }
                }
            }
            return true;
        } catch (RpcException | IllegalArgumentException e) {
            return false;
        }
    }
}
