package io.quorate.node.rpc.methods;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.NodeAnswers.Ban;
import io.quorate.api.rpc.NodeAnswers.Banned;
import io.quorate.api.rpc.NodeAnswers.Bans;
import io.quorate.api.rpc.NodeAnswers.Unbanned;
import io.quorate.chain.members.Members;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.node.health.NodeHealth;
import io.quorate.node.health.ValidatorHealth;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.gossip.BanTarget;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.types.ValidatorSet;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** The methods that impose, lift and list the operator's bans (network.md, Bans by the operator). */
final class BanMethods {
    private static final long MAX_BAN_SECONDS = 30 * 24 * 3_600;
    private static final String TARGET =
            "a member's name, or a peer id; the id of a member's node stands for the member";

    private final NodeService node;

    BanMethods(NodeService node) {
        this.node = node;
    }

    @RpcFunction(value = "net.ban", scope = Scope.ADMIN)
    @Doc("Disconnects all nodes of a member, or one peer of no member, and refuses their connections for a time.")
    Banned ban(
            @Doc(TARGET) @Values(min = 1, max = 128) String target,
            @Doc("duration of the ban") @Values(min = 1, max = MAX_BAN_SECONDS, fallback = "3600") long seconds)
            throws RpcException {
        BanTarget requested = parse(target);
        if (requested instanceof BanTarget.Member && !isMember(target)) {
            throw Arguments.invalid("target", "is neither the name of a member nor a peer id");
        }
        Duration time = Duration.ofSeconds(seconds);
        Optional<BanTarget> banned = node.ban(requested, time);

        NodeHealth health = node.health();
        ValidatorSet set = health.replica().epoch().set();
        Predicate<ValidatorHealth> unbanned =
                validator -> node.banOf(set.get(validator.index()).key()).isEmpty();
        return new Banned(
                banned.map(whom -> describe(whom, time)),
                health.power(unbanned),
                health.power(unbanned.and(ValidatorHealth::isConnected)),
                set.total().leastQuorum());
    }

    @RpcFunction(value = "net.unban", scope = Scope.ADMIN)
    @Doc("Lifts the ban of a member or a peer.")
    Unbanned unban(@Doc(TARGET) @Values(min = 1, max = 128) String target) {
        return new Unbanned(
                node.unban(parse(target)).stream().map(BanTarget::text).toList());
    }

    @RpcFunction(value = "net.bans", scope = Scope.READ)
    @Doc("The members and peers that this node's operator has banned.")
    Bans bans() {
        return new Bans(node.bans().stream()
                .map(ban -> describe(ban.target(), ban.left()))
                .toList());
    }

    /** No member's name is a peer id, because a name has no capital letters. */
    private static BanTarget parse(String target) {
        try {
            return new BanTarget.Peer(PeerIds.parse(target));
        } catch (IllegalArgumentException notAPeerId) {
            return new BanTarget.Member(target);
        }
    }

    private boolean isMember(String name) {
        try (StateSnapshot state = node.blocks().snapshot()) {
            return new Members(state).find(name).isPresent();
        }
    }

    private static Ban describe(BanTarget target, Duration left) {
        return new Ban(target.text(), target instanceof BanTarget.Member, left.toMillis());
    }
}
