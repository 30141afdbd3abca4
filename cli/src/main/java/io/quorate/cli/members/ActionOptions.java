package io.quorate.cli.members;

import com.google.protobuf.ByteString;
import io.quorate.api.governance.ParameterText;
import io.quorate.api.governance.SettingsBase;
import io.quorate.api.module.ModuleJar;
import io.quorate.api.module.ModuleNames;
import io.quorate.api.rpc.GovernanceAnswers.ChainParameters;
import io.quorate.api.text.Durations;
import io.quorate.chain.ModuleSchemas;
import io.quorate.chain.governance.Configuration;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.Admit;
import io.quorate.chain.proto.GovernanceProto.CancelUpgrade;
import io.quorate.chain.proto.GovernanceProto.Expel;
import io.quorate.chain.proto.GovernanceProto.NewOwner;
import io.quorate.chain.proto.GovernanceProto.ReplaceOwner;
import io.quorate.chain.proto.GovernanceProto.SetParameters;
import io.quorate.chain.proto.GovernanceProto.SetStake;
import io.quorate.chain.proto.GovernanceProto.Upgrade;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.cli.options.KeyProofFile;
import io.quorate.cli.options.MemberFileOption;
import io.quorate.cli.options.NewModuleOptions;
import io.quorate.cli.rpc.QuorumOutlook;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.QuorateClient;
import io.quorate.node.config.Chains;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that say what a new proposal does. */
final class ActionOptions {
    @Option(
            names = "--admit",
            paramLabel = "FILE",
            description = "Admit the member of this file, from quorate member new.")
    private Optional<Path> admit = Optional.empty();

    @Option(
            names = "--stake",
            paramLabel = "N",
            description = "With --admit: the stake that its validator joins with. Default: none.")
    private Optional<Long> stake = Optional.empty();

    @Option(names = "--set-stake", paramLabel = "NAME=N", description = "Set a member's stake. May be repeated.")
    private Map<String, Long> stakes = Map.of();

    @Option(
            names = "--replace-owner",
            paramLabel = "PROOF",
            description = "Replace a lost or stolen owner key by the key of this file, from quorate member prove-key.")
    private Optional<Path> newOwner = Optional.empty();

    @Option(
            names = "--revoke-keys",
            description = "With --replace-owner: also revoke that member's operator, node and instance keys.")
    private boolean revokeKeys;

    @Option(names = "--expel", paramLabel = "NAME", description = "Expel a member permanently. May be repeated.")
    private List<String> expel = List.of();

    @Option(
            names = "--set",
            paramLabel = "PARAMETER=VALUE",
            description =
                    "Set a parameter from the next epoch on; quorate proposal parameters lists them. May be repeated.")
    private Map<String, String> parameters = Map.of();

    @Option(
            names = "--module-settings",
            paramLabel = "NAME=JSON",
            description =
                    "Change settings of a module, such as its quotas. Omitted ones stay as they are, and null restores a default. NAME=@FILE reads a file. May be repeated.")
    private Map<String, String> settings = Map.of();

    @Option(names = "--cancel-upgrade", paramLabel = "NAME", description = "Cancel the scheduled upgrade.")
    private Optional<String> cancel = Optional.empty();

    @Option(names = "--upgrade", paramLabel = "NAME", description = "Schedule an upgrade under this name.")
    private Optional<String> upgrade = Optional.empty();

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description =
                    "With --upgrade: its earliest time, such as 2027-03-01T09:00:00Z, or 48h from now. Less than 24h after an approval needs --force. Default: 72h; with one validator, now.")
    private Optional<String> at = Optional.empty();

    @Option(
            names = "--module",
            paramLabel = "FILE.jar",
            description =
                    "With --upgrade: add or replace the modules of a jar for Java 25. This checks the jar, and runs its code. May be repeated.")
    private List<Path> jars = List.of();

    @Option(
            names = "--built-in",
            paramLabel = "NAME=VERSION",
            description = "With --upgrade: add a built-in module, or a new version of one. May be repeated.")
    private Map<String, Integer> builtIn = Map.of();

    @Option(
            names = "--protocol-version",
            paramLabel = "N",
            description = "With --upgrade: the protocol version from then on. Default: the one in force.")
    private Optional<Integer> protocolVersion = Optional.empty();

    /**
     * The actions, in the order of the options above. The node is asked only for the schemas and settings of modules, and
     * for the protocol version and the validators.
     */
    List<Action> actions(ProposalOptions proposal) throws InterruptedException {
        RpcClient client = proposal.client();
        requireWith("--admit", admit.isPresent(), "--stake", stake.isPresent());
        requireWith("--replace-owner", newOwner.isPresent(), "--revoke-keys", revokeKeys);
        requireWith(
                "--upgrade",
                upgrade.isPresent(),
                "each of --at, --module, --built-in and --protocol-version",
                at.isPresent() || !jars.isEmpty() || !builtIn.isEmpty() || protocolVersion.isPresent());
        List<Action.Builder> actions = new ArrayList<>();
        admit.ifPresent(file -> actions.add(Action.newBuilder()
                .setAdmit(
                        Admit.newBuilder().setFile(MemberFileOption.read(file)).setStake(stake.orElse(0L)))));
        stakes.forEach((name, units) -> actions.add(Action.newBuilder()
                .setSetStake(SetStake.newBuilder().setMember(name).setStake(units))));
        newOwner.ifPresent(file ->
                actions.add(Action.newBuilder().setReplaceOwner(replaceOwner(KeyProofFile.read(file, Role.OWNER)))));
        expel.forEach(name ->
                actions.add(Action.newBuilder().setExpel(Expel.newBuilder().setMember(name))));
        Optional<Upgrade> scheduled =
                upgrade.isPresent() ? Optional.of(upgrade(upgrade.get(), client)) : Optional.empty();
        Map<String, String> inForce = new LinkedHashMap<>(settings);
        scheduled.ifPresent(plan -> plan.getModulesList().stream()
                .filter(GovernanceProto.Module::hasSettings)
                .forEach(module -> inForce.remove(module.getName())));
        if (!parameters.isEmpty() || !inForce.isEmpty()) {
            actions.add(Action.newBuilder().setSetParameters(setParameters(proposal, inForce)));
        }
        cancel.ifPresent(name -> actions.add(
                Action.newBuilder().setCancelUpgrade(CancelUpgrade.newBuilder().setName(name))));
        scheduled.ifPresent(plan -> actions.add(Action.newBuilder().setScheduleUpgrade(plan)));
        if (actions.isEmpty()) {
            throw OperatorException.usage("proposal new: no action is specified (see quorate proposal new --help)");
        }
        return actions.stream().map(Action.Builder::build).toList();
    }

    private static void requireWith(String main, boolean hasMain, String dependent, boolean hasDependent) {
        if (hasDependent && !hasMain) {
            throw OperatorException.usage(dependent + " requires " + main);
        }
    }

    private ReplaceOwner.Builder replaceOwner(KeyProofFile proof) {
        return ReplaceOwner.newBuilder()
                .setMember(proof.member())
                .setOwner(NewOwner.newBuilder().setKey(proof.message()).setRevokeOtherKeys(revokeKeys));
    }

    private SetParameters.Builder setParameters(ProposalOptions proposal, Map<String, String> modules)
            throws InterruptedException {
        SetParameters.Builder action = SetParameters.newBuilder()
                .setParameters(OperatorException.check("--set: ", () -> ParameterText.parse(parameters)));
        if (!modules.isEmpty()) {
            ModuleSchemas schemas = proposal.client().typed("module.list", QuorateClient::schemas);
            SettingsBase base = SettingsBase.of(proposal.parameters());
            modules.forEach((name, text) -> action.addSettingsBuilder()
                    .setModule(name)
                    .setSettings(NewModuleOptions.changedSettings(
                            OperatorException.check("--module-settings: ", () -> ModuleNames.require(schemas, name)),
                            base.of(name),
                            text)));
        }
        return action;
    }

    private Upgrade upgrade(String name, RpcClient client) throws InterruptedException {
        long time = time(client).toEpochMilli();
        // This program may be newer than the nodes, so its own version is no safe default.
        int protocol = protocolVersion.isPresent()
                ? protocolVersion.get()
                : client.call("chain.parameters", ChainParameters.class).protocolVersion();
        Upgrade.Builder plan = Upgrade.newBuilder().setName(name).setTime(time).setProtocolVersion(protocol);
        builtIn.forEach(
                (module, version) -> plan.addModulesBuilder().setName(module).setVersion(version));
        for (Path file : jars) {
            ModuleJar jar = Chains.meteredJar(file);
            for (ChainModule<?, ?, ?, ?> module : OperatorException.check("", jar::load)) {
                ModuleSchema<?, ?, ?, ?> schema = module.schema();
                // Without settings, a module keeps those in force.
                GovernanceProto.Module.Builder entry =
                        Configuration.message(jar.spec(schema)).toBuilder().clearSettings();
                Optional<ByteString> given = Optional.ofNullable(settings.get(schema.name()))
                        .map(text -> NewModuleOptions.settings(schema, text));
                given.ifPresent(entry::setSettings);
                plan.addModules(entry);
            }
        }
        return plan.build();
    }

    private Instant time(RpcClient client) throws InterruptedException {
        // Two days for the approvals, and the day that RequestHarms leaves the validators after them.
        String text = at.isPresent() ? at.get() : QuorumOutlook.of(client).size() > 1 ? "72h" : "0s";
        try {
            return text.contains("T") ? Instant.parse(text) : Instant.now().plus(Durations.parse(text));
        } catch (DateTimeParseException | IllegalArgumentException e) {
            throw OperatorException.usage(
                    "--at " + text + ": expected a time such as 2027-03-01T09:00:00Z, or a duration such as 48h");
        }
    }
}
