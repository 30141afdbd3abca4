package io.quorate.chain.governance;

import io.quorate.chain.members.Members;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.GovernanceProto.Upgrade;
import io.quorate.chain.proto.GovernanceProto.UpgradePlan;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.chain.staking.MemberStake;
import io.quorate.chain.staking.StakingContext;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.store.TableStore;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import java.util.Optional;

/**
 * The life of an upgrade: a proposal schedules it, members declare that they are ready, the end of an epoch makes it
 * due, and the next block applies or abandons it. At most one is scheduled at a time.
 */
public final class Upgrades {
    private Upgrades() {}

    static void checkForm(Upgrade upgrade) {
        Identifiers.require("the name of an upgrade", upgrade.getName());
        Governance.require(
                upgrade.getTime() >= 0 && upgrade.getProtocolVersion() >= 1,
                "an upgrade needs a time and a protocol version from 1");
        for (GovernanceProto.Module module : upgrade.getModulesList()) {
            Identifiers.require("the name of a module", module.getName());
            boolean builtIn =
                    module.getJarSha256().isEmpty() && module.getSchema().isEmpty();
            Governance.require(
                    module.getVersion() >= 1
                            && (builtIn || module.getJarSha256().size() == Hash.SIZE),
                    "module " + module.getName() + " needs a version from 1, and with a schema the SHA-256 of its jar");
        }
        Governance.require(
                upgrade.getModulesList().stream()
                                .map(GovernanceProto.Module::getName)
                                .distinct()
                                .count()
                        == upgrade.getModulesCount(),
                "an upgrade lists a module twice");
    }

    static void schedule(StakingContext context, ModuleChecks checks, Hash proposal, Upgrade upgrade) {
        Configuration.upgrade(context.state()).ifPresent(other -> {
            throw GovernanceFailures.UPGRADE_PENDING.reject(other.getUpgrade().getName());
        });
        Configuration configuration = new Configuration(context.rules().genesis(), context.state());
        if (upgrade.getProtocolVersion() < configuration.protocolVersion()) {
            throw GovernanceFailures.PROTOCOL_DOWNGRADE.reject(configuration.protocolVersion());
        }
        List<ModuleSpec> before = configuration.modules();
        List<ModuleSpec> after = configuration.modulesAfter(upgrade);
        for (ModuleSpec spec : listed(upgrade, after)) {
            Optional<ModuleSpec> old = before.stream()
                    .filter(each -> each.name().equals(spec.name()))
                    .findFirst();
            if (old.isPresent() && spec.version() <= old.get().version()) {
                throw GovernanceFailures.MODULE_DOWNGRADE.reject(
                        spec.name(), old.get().version());
            }
            if (!checks.isWellFormed(spec, after.size())
                    || (old.isPresent()
                            && old.get().jar().isPresent() != spec.jar().isPresent())) {
                throw GovernanceFailures.INVALID_MODULE.reject(spec.name());
            }
        }
        store(context.state(), UpgradePlan.newBuilder().setUpgrade(upgrade).setProposal(Proposals.bytes(proposal)));
        context.emit(Governance.event(
                "upgrade.scheduled", "name", upgrade.getName(), "time", Long.toString(upgrade.getTime())));
    }

    /** Those of the modules after an upgrade that it replaces or adds. */
    public static List<ModuleSpec> listed(Upgrade upgrade, List<ModuleSpec> after) {
        return after.stream()
                .filter(spec -> upgrade.getModulesList().stream()
                        .anyMatch(module -> module.getName().equals(spec.name())))
                .toList();
    }

    static void cancel(StakingContext context, String name) {
        if (Configuration.upgrade(context.state())
                .filter(plan -> plan.getUpgrade().getName().equals(name))
                .isEmpty()) {
            throw GovernanceFailures.NO_SUCH_UPGRADE.reject();
        }
        context.emit(abandon(context.state(), name, "proposal"));
    }

    static void declareReady(StakingContext context, Member member, Hash proposal) {
        UpgradePlan plan = Configuration.upgrade(context.state())
                .filter(found -> found.getProposal().equals(Proposals.bytes(proposal)))
                .orElseThrow(GovernanceFailures.NO_SUCH_UPGRADE::reject);
        if (plan.getReadyList().contains(member.getName())) {
            throw GovernanceFailures.ALREADY_READY.reject(member.getName());
        }
        store(context.state(), plan.toBuilder().addReady(member.getName()));
        context.emit(
                Governance.event("upgrade.ready", "name", plan.getUpgrade().getName(), "member", member.getName()));
    }

    /** The power of the members that are ready, in a validator set. */
    public static VotingPower readyPower(ReadableState state, UpgradePlan plan, ValidatorSet set) {
        Members members = new Members(state);
        return new VotingPower(plan.getReadyList().stream()
                .flatMap(name -> members.find(name).stream())
                .mapToLong(member -> MemberStake.power(state, set, member))
                .sum());
    }

    /** The quorum is that of the next set, which has to finalize the blocks after the upgrade. */
    static void endEpoch(Overlay state, BlockTime time, ValidatorSet next, List<Event> events) {
        Configuration.upgrade(state)
                .filter(plan -> time.millis() >= plan.getUpgrade().getTime()
                        && readyPower(state, plan, next).isQuorumOf(next.total()))
                .ifPresent(plan -> {
                    store(state, plan.toBuilder().setDue(true));
                    events.add(Governance.event(
                            "upgrade.due", "name", plan.getUpgrade().getName()));
                });
    }

    /**
     * Puts the versions of a due upgrade in force.
     *
     * @return the event that says so
     * @throws IllegalArgumentException if a module's schema and settings are too long for the state
     */
    public static Event complete(Overlay state, Genesis genesis, Upgrade upgrade) {
        Configuration configuration = new Configuration(genesis, state);
        listed(upgrade, configuration.modulesAfter(upgrade))
                .forEach(spec -> Configuration.store(state, Configuration.message(spec)));
        TableStore tables = Governance.tables(state);
        tables.put(
                Configuration.CURRENT,
                Configuration.ONLY,
                configuration.stored().toBuilder()
                        .setProtocolVersion(upgrade.getProtocolVersion())
                        .build());
        tables.delete(Configuration.UPGRADE, Configuration.ONLY);
        return Governance.event("upgrade.applied", "name", upgrade.getName());
    }

    /**
     * Deletes the plan.
     *
     * @param reason "proposal", or the code of the failure of a migration
     * @return the event that says so
     */
    public static Event abandon(Overlay state, String name, String reason) {
        Governance.tables(state).delete(Configuration.UPGRADE, Configuration.ONLY);
        return Governance.event("upgrade.cancelled", "name", name, "reason", reason);
    }

    private static void store(Overlay state, UpgradePlan.Builder plan) {
        Governance.tables(state).put(Configuration.UPGRADE, Configuration.ONLY, plan.build());
    }
}
