package io.quorate.node.runtime;

import com.google.protobuf.ByteString;
import io.quorate.chain.Chain;
import io.quorate.chain.governance.Configuration;
import io.quorate.chain.governance.Governance;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Sender;
import io.quorate.chain.proto.GovernanceProto.UpgradePlan;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Declares on chain that this validator's member is ready, once the node has all that a scheduled upgrade needs, and
 * its migrations have succeeded in a trial on the latest state. Until then it logs what to do. A trial runs the code of
 * modules, which may never return, so this class needs a thread of its own. Not thread-safe.
 */
final class UpgradeReadiness {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    /** A declaration expires after this time, and is then sent again. A failed trial is repeated as often. */
    static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);

    private final ChainId chainId;
    private final Chain chain;
    private final Signer operator;
    private final Consumer<Transaction> submit;
    private ByteString plan = ByteString.EMPTY;
    private BlockTime expiry = new BlockTime(0);

    /** The warnings that were logged for the scheduled upgrade. They name the few reasons why a node is not ready. */
    private final Set<String> warned = new HashSet<>();

    UpgradeReadiness(ChainId chainId, Chain chain, Signer operator, Consumer<Transaction> submit) {
        this.chainId = chainId;
        this.chain = chain;
        this.operator = operator;
        this.submit = submit;
    }

    /**
     * Looks at the latest final state, which must not change meanwhile.
     *
     * @param time the time of its block
     * @param voting whether this node signs votes. The member's other nodes do not speak for it, and a validator that
     *     has just started may complete a quorum that cannot vote yet
     */
    void check(ReadableState state, BlockTime time, boolean voting) {
        Optional<UpgradePlan> scheduled = Configuration.upgrade(state).filter(found -> !found.getDue());
        if (scheduled.isEmpty()) {
            warned.clear();
            return;
        }
        if (voting) {
            declare(state, scheduled.get(), time);
        }
        chain.unsupported(state, scheduled.get().getUpgrade())
                .map(Rejection::message)
                .ifPresent(this::warn);
    }

    private void declare(ReadableState state, UpgradePlan scheduled, BlockTime time) {
        Sender sender = new Members(state).sender(operator.publicKey());
        if (!(sender instanceof Sender.Active active) || !sender.has(Role.OPERATOR)) {
            warn("cannot declare that this node is ready for upgrade "
                    + scheduled.getUpgrade().getName() + ": its operator key " + sender.address()
                    + " is not an active operator key. The owner adds one with quorate member add-key");
            return;
        }
        boolean pending = plan.equals(scheduled.getProposal()) && !time.isAfter(expiry);
        if (pending || scheduled.getReadyList().contains(active.member().getName())) {
            return;
        }
        plan = scheduled.getProposal();
        expiry = time.plus(RETRY_INTERVAL);
        if (!chain.tryUpgrade(state, scheduled.getUpgrade())) {
            return;
        }
        // The expiry tells the attempts apart, so they need no salt.
        Transaction.Draft draft = new Transaction.Draft(
                chainId,
                operator.publicKey(),
                new Transaction.Salt(0, 0),
                expiry,
                List.of(Governance.declareReady(Proposals.id(plan)).encode()));
        submit.accept(draft.signed(operator.sign(draft.signingBytes())));
    }

    private void warn(String line) {
        if (warned.add(line)) {
            LOG.warn("{}", line);
        }
    }
}
