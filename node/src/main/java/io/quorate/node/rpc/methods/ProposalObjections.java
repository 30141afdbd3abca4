package io.quorate.node.rpc.methods;

import io.quorate.api.governance.ParameterText;
import io.quorate.api.governance.SettingsBase;
import io.quorate.api.rpc.AsOf;
import io.quorate.api.rpc.GovernanceAnswers.Objections;
import io.quorate.api.rpc.GovernanceAnswers.ProposalCheck;
import io.quorate.chain.Chain;
import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.governance.Configuration;
import io.quorate.chain.governance.ProposalTrial;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.chain.proto.GovernanceProto.ProposalState;
import io.quorate.chain.proto.GovernanceProto.Status;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the reasons not to approve a proposal (membership.md, What is checked before an approval). The switch has no
 * default, so that a new kind of action cannot be forgotten.
 */
record ProposalObjections(ProposalTrial trial, SettingsBase base, ModuleSchemas schemas, Proposal proposal) {
    /** Bounds the work of one call. */
    private static final int MAX_RIVALS = 50;

    private static final Objections NONE = new Objections(Optional.empty(), List.of());

    /** There are none to a closed proposal, whose approval the chain refuses, nor at a node that lacks a module. */
    static Objections of(Chain chain, ReadableState state, BlockTime time, Proposal proposal) {
        return review(chain, state, time, proposal)
                .map(ProposalObjections::find)
                .orElse(NONE);
    }

    /** The same, with what the proposal would change in the settings that will be in force. */
    static ProposalCheck check(Chain chain, ReadableState state, AsOf asOf, Proposal proposal) {
        Optional<ProposalObjections> review = review(chain, state, asOf.timeMillis(), proposal);
        return new ProposalCheck(
                review.map(ProposalObjections::find).orElse(NONE),
                asOf,
                review.map(open -> open.base.changes(proposal, open.schemas)).filter(lines -> !lines.isEmpty()));
    }

    private static Optional<ProposalObjections> review(
            Chain chain, ReadableState state, BlockTime time, Proposal proposal) {
        boolean isClosed = proposal.getExpiry() < time.millis()
                || new Proposals(state)
                        .find(Proposals.id(proposal))
                        .filter(found -> found.getStatus() != Status.OPEN)
                        .isPresent();
        Optional<ProposalTrial> trial = isClosed ? Optional.empty() : chain.proposalTrial(state, time);
        if (trial.isEmpty()) {
            return Optional.empty();
        }
        Configuration configuration = chain.configuration(state);
        ModuleSchemas schemas = chain.schemas().forModules(configuration.modules());
        SettingsBase base = new SettingsBase(GovernanceMethods.nextModules(configuration, schemas));
        return Optional.of(new ProposalObjections(trial.get(), base, schemas, proposal));
    }

    private Objections find() {
        ProposalTrial.Outcome outcome = trial.execute(proposal);
        if (outcome instanceof ProposalTrial.Failed failed) {
            return new Objections(Optional.of(failed.reason()), List.of());
        }
        List<String> conflicts = new ArrayList<>();
        if (base.isOutdated(proposal, schemas)) {
            conflicts.add(SettingsBase.OUTDATED);
        }
        undoneByUpgrade(((ProposalTrial.Executed) outcome).next().state()).ifPresent(conflicts::add);
        rivals().stream()
                .flatMap(rival -> conflictWith(rival).stream())
                .findFirst()
                .ifPresent(conflicts::add);
        return new Objections(Optional.empty(), conflicts);
    }

    private Optional<String> undoneByUpgrade(ReadableState after) {
        List<String> changed = proposal.getActionsList().stream()
                .flatMap(action -> action.getSetParameters().getSettingsList().stream())
                .map(GovernanceProto.ModuleSettings::getModule)
                .toList();
        return Configuration.upgrade(after)
                .map(GovernanceProto.UpgradePlan::getUpgrade)
                .flatMap(upgrade -> upgrade.getModulesList().stream()
                        .filter(module -> module.hasSettings() && changed.contains(module.getName()))
                        .findFirst()
                        .map(module -> "upgrade " + upgrade.getName() + " will replace the settings of module "
                                + module.getName() + ", and so undo this change: propose it after the upgrade"));
    }

    /**
     * The open proposals that come before this one, which all do if it is new. Every node ranks them alike, so that of
     * two that conflict, only one can gain approvals.
     */
    private List<Proposal> rivals() {
        Proposals proposals = new Proposals(trial.state());
        String own = Proposals.id(proposal).toString();
        record Ranked(String id, long power, long expiry) {}
        List<Ranked> open = new ArrayList<>();
        for (Map.Entry<String, ProposalState> entry :
                new TableReader(trial.state()).scan(Proposals.STATES, "", Integer.MAX_VALUE)) {
            ProposalState state = entry.getValue();
            if (state.getStatus() == Status.OPEN
                    && state.getExpiry() >= trial.block().time().millis()) {
                long power = proposals.power(state, trial.block().validators()).units();
                open.add(new Ranked(entry.getKey(), power, state.getExpiry()));
            }
        }
        return open.stream()
                .sorted(Comparator.comparingLong(Ranked::power)
                        .thenComparingLong(Ranked::expiry)
                        .reversed())
                .takeWhile(other -> !other.id().equals(own))
                .limit(MAX_RIVALS)
                .map(other -> proposals.content(Hash.fromHex(other.id())).orElseThrow())
                .toList();
    }

    /** A rival that would itself be refused is in nobody's way. */
    private Optional<String> conflictWith(Proposal rival) {
        if (base.isOutdated(rival, schemas) || !(trial.execute(rival) instanceof ProposalTrial.Executed first)) {
            return Optional.empty();
        }
        Hash id = Proposals.id(rival);
        if (rival.getActionsList().equals(proposal.getActionsList())) {
            return Optional.of(
                    "an open proposal has the same actions: approve that one with quorate proposal approve " + id);
        }
        if (first.next().execute(proposal) instanceof ProposalTrial.Failed failed) {
            return Optional.of("after the open proposal " + id + ", " + failed.reason()
                    + "; the owners must first withdraw that one with quorate proposal withdraw");
        }
        SortedMap<String, Object> theirs = replaced(rival);
        return replaced(proposal).entrySet().stream()
                .filter(own -> !own.getValue().equals(theirs.getOrDefault(own.getKey(), own.getValue())))
                .findFirst()
                .map(
                        own -> "the open proposal " + id + " also sets " + own.getKey()
                                + ", so the later one would undo the other: wait until that one has passed or is withdrawn, and then propose this change again");
    }

    /** The values that a proposal overwrites whatever they are, by their names. Other actions fail if they collide. */
    private static SortedMap<String, Object> replaced(Proposal proposal) {
        SortedMap<String, Object> values = new TreeMap<>();
        proposal.getActionsList().forEach(action -> values.putAll(replaced(action)));
        SettingsBase.replacedBy(proposal.getActionsList())
                .forEach((module, settings) -> values.put("the settings of module " + module, settings));
        return values;
    }

    private static Map<String, ?> replaced(Action action) {
        return switch (action.getKindCase()) {
            case SET_STAKE -> Map.of("the stake of " + action.getSetStake().getMember(), action.getSetStake());
            case REPLACE_OWNER ->
                Map.of("the owner key of " + action.getReplaceOwner().getMember(), action.getReplaceOwner());
            case SET_PARAMETERS -> ParameterText.of(action.getSetParameters().getParameters());
            case ADMIT, EXPEL, SCHEDULE_UPGRADE, CANCEL_UPGRADE, KIND_NOT_SET -> Map.of();
        };
    }
}
