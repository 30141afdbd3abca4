package io.quorate.cli.members;

import io.quorate.api.governance.ProposalText;
import io.quorate.api.rpc.ConsensusAnswers.ConsensusReport;
import io.quorate.api.rpc.NodeAnswers.Peer;
import io.quorate.api.rpc.NodeAnswers.Peers;
import io.quorate.chain.members.Members;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.OwnerRequest;
import io.quorate.chain.proto.GovernanceProto.Parameters;
import io.quorate.chain.proto.GovernanceProto.Upgrade;
import io.quorate.cli.genesis.ShortEpochs.Figures;
import io.quorate.cli.options.Force;
import io.quorate.cli.rpc.QuorumOutlook;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.p2p.identity.PeerIds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds out whether an owner request could halt the chain, cut a validator off or stop it, or make the epochs too short, as one
 * node sees the network now. The switches have no default, so that a new kind of action cannot be forgotten.
 */
final class RequestHarms {
    private static final Duration UPGRADE_NOTICE = Duration.ofHours(24);

    private final RpcClient node;
    private final QuorumOutlook before;
    private QuorumOutlook after;
    private final List<String> harms = new ArrayList<>();
    private final Parameters.Builder parameters = Parameters.newBuilder();
    private int admittedWithStake;

    private RequestHarms(RpcClient node) throws InterruptedException {
        this.node = node;
        this.before = QuorumOutlook.of(node);
        this.after = before;
    }

    /** Returns the harms, and warns of a lesser risk, which needs no {@code --force}. */
    static List<String> of(RpcClient node, OwnerRequest request, Terminal terminal) throws InterruptedException {
        RequestHarms found = new RequestHarms(node);
        for (OwnerAction action : request.getActionsList()) {
            found.after = found.apply(request.getMember(), action);
        }
        found.harms.addAll(found.before.harmOf(found.after));
        if (found.admittedWithStake > 0 || found.changesTiming()) {
            found.harms.addAll(new GovernanceClient(node).harmToEpochs(found.before.size(), found::changed));
        }
        Force.warn(found.before.riskOf(found.after), terminal);
        return found.harms;
    }

    private QuorumOutlook apply(String member, OwnerAction action) throws InterruptedException {
        return switch (action.getKindCase()) {
            case LEAVE -> after.without(member);
            // Nothing shows whether its node has the new key.
            case REPLACE_CONSENSUS_KEY -> after.silencingLater(member);
            case REVOKE_KEY ->
                revoke(
                        member,
                        key -> Members.bytes(key).equals(action.getRevokeKey().getAddress()));
            case REPLACE_OWNER -> revoke(member, key -> action.getReplaceOwner().getRevokeOtherKeys());
            case APPROVE -> {
                for (Action proposed : action.getApprove().getActionsList()) {
                    after = apply(proposed);
                }
                yield after;
            }
            case ADD_KEY, WITHDRAW, SET_ADDRESSES, KIND_NOT_SET -> after;
        };
    }

    private QuorumOutlook apply(Action action) throws InterruptedException {
        return switch (action.getKindCase()) {
            case EXPEL -> after.without(action.getExpel().getMember());
            case SET_STAKE ->
                after.withStake(
                        action.getSetStake().getMember(), action.getSetStake().getStake());
            case REPLACE_OWNER ->
                revoke(
                        action.getReplaceOwner().getMember(),
                        key -> action.getReplaceOwner().getOwner().getRevokeOtherKeys());
            case SET_PARAMETERS -> {
                parameters.mergeFrom(action.getSetParameters().getParameters());
                yield after;
            }
            // A new member must still ask to join, but only those who admit it can make the epochs longer.
            case ADMIT -> {
                admittedWithStake += action.getAdmit().getStake() == 0 ? 0 : 1;
                yield after;
            }
            case SCHEDULE_UPGRADE -> {
                checkNotice(action.getScheduleUpgrade());
                yield after;
            }
            case CANCEL_UPGRADE, KIND_NOT_SET -> after;
        };
    }

    /** An upgrade waits only until a quorum is ready for it. Any approval may be the one that schedules it. */
    private void checkNotice(Upgrade upgrade) {
        if (after.size() > 1 && upgrade.getTime() < System.currentTimeMillis() + UPGRADE_NOTICE.toMillis()) {
            harms.add("upgrade " + upgrade.getName() + " may begin after " + ProposalText.time(upgrade.getTime())
                    + ", and then stops each validator that is not ready: propose it with an --at that leaves them "
                    + UPGRADE_NOTICE.toHours() + "h after the last approval");
        }
    }

    private boolean changesTiming() {
        return parameters.hasEpochDurationMillis() || parameters.hasBlockIntervalMillis();
    }

    private Figures changed(Figures now) {
        return new Figures(
                parameters.hasEpochDurationMillis()
                        ? Duration.ofMillis(parameters.getEpochDurationMillis())
                        : now.epoch(),
                parameters.hasBlockIntervalMillis()
                        ? Duration.ofMillis(parameters.getBlockIntervalMillis())
                        : now.blockInterval(),
                after.size() + admittedWithStake);
    }

    /** Peers admit a validator by its consensus key, but its sentries only by their node keys. */
    private QuorumOutlook revoke(String member, Predicate<PublicKey> isRevoked) throws InterruptedException {
        if (!after.hasVoter(member)) {
            return after;
        }
        List<Peer> peers = node.call("net.peers", Peers.class).peers();
        List<Peer> lost = new ArrayList<>();
        for (Peer peer : peers) {
            PublicKey key = PeerIds.publicKey(peer.id());
            if (peer.validator().isEmpty() && isRevoked.test(key) && belongsTo(key, member)) {
                lost.add(peer);
            }
        }
        if (lost.isEmpty() || (isOwn(member) ? lost.size() < peers.size() : isConnected(member, peers))) {
            return after;
        }
        harms.add("validator " + member + " is connected to the others through a node whose key this revokes, and may"
                + " be cut off: first connect it through a node with another key");
        return after.silencing(member);
    }

    private boolean belongsTo(PublicKey key, String member) throws InterruptedException {
        return new GovernanceClient(node)
                .findMember(key)
                .filter(found -> found.member().name().equals(member))
                .isPresent();
    }

    private boolean isOwn(String member) throws InterruptedException {
        return node.call("consensus.state", ConsensusReport.class)
                .self()
                .filter(self -> self.label().equals(member))
                .isPresent();
    }

    private static boolean isConnected(String member, List<Peer> peers) {
        return peers.stream().anyMatch(peer -> peer.validator().equals(Optional.of(member)));
    }
}
