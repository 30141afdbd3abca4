package io.quorate.node.health;

import io.quorate.api.rpc.GovernanceAnswers.Upgrade;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.Balances;
import io.quorate.chain.members.MemberRegistry;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Payer;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.BlockTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Derives what is left under the limits that every chain has, whatever its modules are. */
public final class ChainHeadroom {
    /** Above a half, at which a node begins to refuse what its member would pay for on behalf of others. */
    private static final double LOW_BALANCE = 0.6;

    /** More bytes would leave the balances as they are, so that all members would have only a small part of theirs. */
    private static final String RAISE_BUDGET =
            "make budgets refill faster with quorate proposal new --set storage-budget-period=DURATION";

    private static final String UPGRADE_TIME = "upgrade_time";
    private static final Duration LAST_CALL = Duration.ofHours(12);

    private ChainHeadroom() {}

    /**
     * The headroom of the chain, and that of a node's member.
     *
     * @param balances those of the state to examine
     * @param key tells the node's member, if it is an active key of one
     */
    public static List<Headroom> of(Balances balances, PublicKey key, BlockTime now) {
        Members members = new Members(balances.state());
        List<Member> all = members.all();
        Optional<Member> own = members.sender(key).active().map(active -> active.member());
        List<Headroom> found = new ArrayList<>();
        found.add(Headroom.of(
                "members",
                "the chain's list of members",
                (long) Members.MAX_MEMBERS - all.size(),
                Members.MAX_MEMBERS,
                "places",
                "plan further members on another chain: an expelled member keeps its place"));
        own.ifPresent(member -> found.addAll(keys(member)));
        own.ifPresent(member -> found.add(proposals(new Proposals(balances.state()), member, now)));
        if (!balances.budget().isUnlimited()) {
            own.ifPresent(member -> found.addAll(budgets(balances, member.getName(), now)));
            found.add(ofOthers(
                    all.stream()
                            .filter(member -> !member.getExpelled() && !own.equals(Optional.of(member)))
                            .map(Member::getName)
                            .filter(name -> budgets(balances, name, now).stream()
                                    .anyMatch(budget -> budget.level() == Headroom.Level.EXHAUSTED))
                            .toList(),
                    all.size()));
        }
        return found;
    }

    /**
     * The time to get ready for the scheduled upgrade. It is low while this node lacks something for it, and exhausted
     * from some hours before the upgrade may begin, so that the critical alert comes in time.
     */
    public static Headroom ofUpgrade(Optional<Upgrade> scheduled, BlockTime now) {
        String remedy = "install what quorate status names for the upgrade, and restart the node";
        if (scheduled.flatMap(Upgrade::lacks).isEmpty()) {
            return new Headroom(
                    UPGRADE_TIME, 1, Headroom.Level.ENOUGH, "this node lacks nothing for an upgrade", remedy);
        }
        Upgrade upgrade = scheduled.orElseThrow();
        return new Headroom(
                UPGRADE_TIME,
                0,
                now.plus(LAST_CALL).millis() < upgrade.timeMillis() ? Headroom.Level.LOW : Headroom.Level.EXHAUSTED,
                "this node is not ready for upgrade " + upgrade.name() + ", which may begin after "
                        + Instant.ofEpochMilli(upgrade.timeMillis()) + " and then stops this node",
                remedy);
    }

    /** In place of {@link #ofUpgrade}, if the upgrade installs an unmetered jar. It cannot stop this node, so it is never urgent. */
    public static Headroom ofDeclinedUpgrade(String name) {
        return new Headroom(
                UPGRADE_TIME,
                0,
                Headroom.Level.LOW,
                "this node is not ready for upgrade " + name + ", which installs a jar that is not metered",
                "run quorate proposal new --cancel-upgrade " + name
                        + ", and propose a jar that is compiled with --release 25");
    }

    private static Headroom proposals(Proposals proposals, Member member, BlockTime now) {
        return Headroom.of(
                "open_proposals",
                "the list of open proposals that member " + member.getName() + " has approved",
                Proposals.MAX_OPEN_PER_MEMBER - proposals.openApprovals(member, now),
                Proposals.MAX_OPEN_PER_MEMBER,
                "places",
                "run quorate proposal withdraw ID for those that will not pass");
    }

    private static List<Headroom> budgets(Balances balances, String member, BlockTime now) {
        Payer general = Payer.general(member);
        Payer governance = Payer.governance(member);
        return List.of(
                Headroom.of(
                        "storage_budget",
                        "the storage budget of member " + member,
                        balances.at(general, now),
                        general.capacity(balances.budget()),
                        "bytes",
                        "write less until the budget has refilled, revoke the key that writes so much, or "
                                + RAISE_BUDGET,
                        LOW_BALANCE),
                Headroom.of(
                        "governance_budget",
                        "the governance budget of member " + member,
                        balances.at(governance, now),
                        governance.capacity(balances.budget()),
                        "bytes",
                        "send fewer owner requests until the budget has refilled"));
    }

    /** This node's operator can only pass the word on, so it is never more than a warning. */
    private static Headroom ofOthers(List<String> spent, int members) {
        return new Headroom(
                "other_budgets",
                1 - (double) spent.size() / Math.max(1, members),
                spent.isEmpty() ? Headroom.Level.ENOUGH : Headroom.Level.LOW,
                "members with less than 1% of a storage budget left: "
                        + (spent.isEmpty() ? "none" : Finding.names(spent)),
                "ask each whether it means to write so much: if not, it must revoke the key that does; if so, "
                        + RAISE_BUDGET);
    }

    private static List<Headroom> keys(Member member) {
        String of = " of member " + member.getName();
        int added = Math.max(
                member.getServiceKeys().getAdded(), member.getInstanceKeys().getAdded());
        return List.of(
                Headroom.of(
                        "service_keys",
                        "the list of operator and node keys" + of,
                        (long) MemberRegistry.MAX_SERVICE_KEYS
                                - member.getServiceKeys().getActive(),
                        MemberRegistry.MAX_SERVICE_KEYS,
                        "places",
                        "revoke the operator and node keys that are no longer used"),
                Headroom.of(
                        "instance_keys",
                        "the list of instance keys" + of,
                        (long) MemberRegistry.MAX_INSTANCE_KEYS
                                - member.getInstanceKeys().getActive(),
                        MemberRegistry.MAX_INSTANCE_KEYS,
                        "places",
                        "revoke the keys of the instances that are no longer used"),
                Headroom.of(
                        "added_keys",
                        "the allowance of new keys" + of,
                        (long) MemberRegistry.MAX_ADDED_KEYS - added,
                        MemberRegistry.MAX_ADDED_KEYS,
                        "keys",
                        "replace keys less often: only a proposal that replaces the owner key renews the allowance"));
    }
}
