package io.quorate.apps.log.cli;

import io.quorate.api.json.Json;
import io.quorate.api.module.ProtoJson;
import io.quorate.api.rpc.GovernanceAnswers.ChainParameters;
import io.quorate.api.rpc.GovernanceAnswers.ModuleLine;
import io.quorate.api.rpc.MemberAnswers.MemberDetails;
import io.quorate.api.text.Durations;
import io.quorate.api.text.Quoted;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.cli.members.ProposalOptions;
import io.quorate.cli.profiles.SavedSettings;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.log.LogAccess;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.log.LogModuleV2;
import io.quorate.modules.log.LogModuleV3;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.modules.proto.LogV3Proto.Settings;
import io.quorate.node.errors.OperatorException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code quorate log share}. */
@Command(
        name = "share",
        header = "Say who may append to a log or read a private one, and set its retention time.",
        sortOptions = false,
        description = {
            "%nFor an own log, your node signs the change, and it applies at once. Entries keep the retention time under"
                    + " which they were appended, and not even the owner can delete them earlier.%n",
            "A log whose name begins with + is private: only its owner, its writers and its other readers can decrypt it. A change of readers applies to new entries.%n",
            "For a shared log, @NAME, this makes a proposal. The other members approve with quorate proposal approve, and"
                    + " the change takes effect with the next epoch. It is refused while another proposal for the module's"
                    + " settings is open.%n"
        },
        footer = {
            "",
            "Examples:",
            "  quorate log share orders --writers bolt --retention 90d --expire",
            "  quorate log share +invoices --readers bolt,cargo --writers bolt --retention 7y",
            "  quorate log share acme/+invoices --grant cargo",
            "  quorate log share @orders --members acme,bolt --retention 90d --owner-key owner.json",
            "  quorate log share @orders --attested --window 1000 --owner-key owner.json",
            "  quorate log share @orders --close --member acme --out request.json"
        })
final class LogShareCommand implements Callable<Integer> {
    private static final Pattern OWN_LOG_OPTIONS =
            Pattern.compile("--(writers|members|readers|grant|retention|expire|close|json|profile|timeout|rpc.*)");

    private final Terminal terminal;

    @Parameters(paramLabel = "LOG", description = LogCommand.LOG)
    private String log = "";

    @Option(
            names = {"--writers", "--members"},
            paramLabel = "NAME",
            split = ",",
            description =
                    "All members that may append; the owner of an own log always may. Default: those that the log has.")
    private List<String> members = List.of();

    @Option(
            names = "--readers",
            paramLabel = "NAME",
            split = ",",
            description =
                    "All members that may read the new entries of a private log; the owner and --writers always may. A writer that is in neither list is removed. Default: those that the log has.")
    private List<String> readers = List.of();

    @Option(
            names = "--grant",
            paramLabel = "NAME",
            description =
                    "Let this reader of a private log decrypt its earlier entries too. Any reader can do that, and nobody can undo it.")
    private Optional<String> grant = Optional.empty();

    @Option(
            names = "--retention",
            paramLabel = "TIME|none",
            description =
                    "Let its members trim the entries that are older than this. Default: unchanged, or none for a new log.")
    private Optional<String> retention = Optional.empty();

    @Option(
            names = "--expire",
            arity = "0..1",
            fallbackValue = "true",
            paramLabel = "true|false",
            description =
                    "Let the chain delete the entries whose retention time has passed. They stay in old blocks until"
                            + " those are pruned. Default: unchanged, or false for a new log.")
    private Optional<Boolean> expire = Optional.empty();

    @Mixin
    private final AttestationOptions attestation = new AttestationOptions();

    @Option(
            names = "--close",
            description =
                    "Remove all writers of an own log, or let nobody append to a shared log or trim it. The entries stay readable.")
    private boolean close;

    @Mixin
    private final ProposalOptions proposal = new ProposalOptions();

    @Spec
    private @Nullable CommandSpec command;

    LogShareCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        if ((!readers.isEmpty() || grant.isPresent()) && !LogNames.isPrivate(log)) {
            throw OperatorException.usage(
                    "--readers and --grant are for a private log, which is a new log whose name begins with +, such as +orders");
        }
        if (close ? changesTerms() : !changesTerms() && grant.isEmpty()) {
            throw OperatorException.usage("log share: specify either --close, or what to change, such as --writers");
        }
        return LogNames.isShared(log) ? propose() : shareOwnLog();
    }

    private boolean changesTerms() {
        return !members.isEmpty()
                || !readers.isEmpty()
                || retention.isPresent()
                || expire.isPresent()
                || attestation.isAnyGiven();
    }

    private int shareOwnLog() throws InterruptedException {
        for (OptionSpec given : SavedSettings.typed(Objects.requireNonNull(command))) {
            if (!OWN_LOG_OPTIONS.matcher(given.longestName()).matches()) {
                throw OperatorException.usage(given.longestName()
                        + " is only for a shared log, whose name begins with @:" + " an own log needs no proposal");
            }
        }
        if (retention
                .filter(text -> text.equals("none") || millis(text) > LogCalls.MAX_RETENTION.toMillis())
                .isPresent()) {
            throw OperatorException.usage("--retention: the terms of an own log need a time, of up to 99y");
        }
        Optional<List<String>> writers = Optional.of(members).filter(given -> close || !given.isEmpty());
        if (close || changesTerms()) {
            new OwnLogChange(
                            log,
                            writers,
                            Optional.of(readers).filter(given -> !given.isEmpty()),
                            retention.map(LogShareCommand::millis),
                            expire)
                    .apply(proposal.node(), terminal);
        }
        if (grant.isPresent()) {
            new Granting(log, grant.get()).apply(proposal.node(), terminal);
        }
        return 0;
    }

    private int propose() throws InterruptedException {
        RpcClient client = proposal.client();
        ChainParameters parameters = proposal.parameters();
        // Those of the next epoch, so that the proposal keeps what an executed one has changed.
        Settings before = settings(
                        parameters.next().orElse(parameters.current()).modules())
                .orElseThrow(() -> OperatorException.failure(LogAnswers.NO_MODULE));
        SharedLog inForce = settings(parameters.current().modules())
                .flatMap(current -> LogAccess.find(current.getSharedList(), log))
                .orElse(SharedLog.getDefaultInstance());
        Settings after = OperatorException.check("", () -> changed(before, inForce));
        if (after.getExpiringCount() > 0
                && module(parameters.current().modules()).orElseThrow().version() < 2) {
            throw OperatorException.failure(LogAnswers.OLD_MODULE);
        }
        if (after.equals(before)) {
            throw OperatorException.failure("nothing was proposed: " + log
                    + (close ? " is not an open shared log" : " has these settings already"));
        }
        attestation.checkSkips(client, log);
        for (String member : Stream.concat(members.stream(), attestation.skipMembers().stream())
                .toList()) {
            // The chain would accept a misspelt name, which a later member might then take.
            client.call("member.get", Json.object().put("name", member).put("limit", 0), MemberDetails.class);
        }
        Action.Builder action = Action.newBuilder();
        action.getSetParametersBuilder()
                .addSettingsBuilder()
                .setModule(LogModule.NAME)
                .setSettings(Encoding.embed(after));
        return proposal.propose(List.of(action.build()), terminal);
    }

    private static Optional<ModuleLine> module(List<ModuleLine> modules) {
        return modules.stream()
                .filter(line -> line.name().equals(LogModule.NAME) && line.jar().isEmpty())
                .findFirst();
    }

    private static Optional<Settings> settings(List<ModuleLine> modules) {
        // The earlier versions refuse the fields that version 3 has added, even with their defaults.
        return module(modules)
                .map(module -> OperatorException.check(
                        "the node's settings of the module log: ",
                        () -> Encoding.decodeStrictly(
                                Settings.getDefaultInstance(),
                                Encoding.embed(ProtoJson.parseSettings(
                                        module.version() < LogModuleV3.SCHEMA.version()
                                                ? LogModuleV2.SCHEMA
                                                : LogModuleV3.SCHEMA,
                                        RpcClient.required(module.settings()))))));
    }

    private Settings changed(Settings before, SharedLog inForce) {
        Map<String, SharedLog> logs = new LinkedHashMap<>();
        before.getSharedList().forEach(shared -> logs.put(shared.getName(), shared));
        if (close) {
            logs.remove(log);
        } else {
            SharedLog.Builder shared = logs.getOrDefault(log, SharedLog.getDefaultInstance()).toBuilder()
                    .setName(log);
            if (!members.isEmpty()) {
                shared.clearMembers().addAllMembers(members);
            }
            retention.ifPresent(text -> shared.setRetentionMillis(text.equals("none") ? 0 : millis(text)));
            attestation.applyTo(shared, inForce.getAttestation());
            logs.put(log, shared.build());
        }
        Set<String> expiring = new LinkedHashSet<>(before.getExpiringList());
        if (expire.orElse(false)) {
            expiring.add(log);
        } else if (close || expire.isPresent() || retention.equals(Optional.of("none"))) {
            expiring.remove(log);
        }
        Settings after = before.toBuilder()
                .clearShared()
                .addAllShared(logs.values())
                .clearExpiring()
                .addAllExpiring(expiring)
                .build();
        LogAccess.check(after);
        return after;
    }

    private static long millis(String text) {
        long millis = OperatorException.check(
                        "--retention: " + Quoted.of(text) + " ", () -> Durations.parseWithDays(text))
                .toMillis();
        if (millis == 0) {
            throw OperatorException.usage("--retention must be positive, or none to keep all entries");
        }
        return millis;
    }
}
