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
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.log.LogAccess;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.proto.LogProto.Settings;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.node.errors.OperatorException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate log share}. */
@Command(
        name = "share",
        header = "Propose to create, change or close a shared log.",
        sortOptions = false,
        description =
                "%nThe other members approve with quorate proposal approve, and the change takes effect with the next epoch."
                        + " The proposal replaces all settings of the module, and copies the unchanged ones from the node. Read them"
                        + " before you sign, and let one such proposal be executed before you make the next.%n",
        footer = {
            "",
            "Examples:",
            "  quorate log share @orders --members acme,bolt --retention 90d --owner-key owner.json",
            "  quorate log share @orders --attested --window 1000 --owner-key owner.json",
            "  quorate log share @orders --close --member acme --out request.json"
        })
final class LogShareCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(paramLabel = "@NAME", description = "The shared log.")
    private String log = "";

    @Option(
            names = "--members",
            paramLabel = "NAME",
            split = ",",
            description = "All members that may append. Default: those that the log has.")
    private List<String> members = List.of();

    @Option(
            names = "--retention",
            paramLabel = "TIME|none",
            description =
                    "Let its members trim the entries that are older than this. Default: unchanged, or none for a new log.")
    private Optional<String> retention = Optional.empty();

    @Mixin
    private final AttestationOptions attestation = new AttestationOptions();

    @Option(names = "--close", description = "Let nobody append or trim any more. The entries stay readable.")
    private boolean close;

    @Mixin
    private final ProposalOptions proposal = new ProposalOptions();

    LogShareCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (close == (!members.isEmpty() || retention.isPresent() || attestation.isAnyGiven())) {
            throw OperatorException.usage("log share: specify either --close, or what to change, such as --members");
        }
        RpcClient client = proposal.client();
        ChainParameters parameters = client.call("chain.parameters", ChainParameters.class);
        // Those of the next epoch, so that the proposal keeps what an executed one has changed.
        Settings before = settings(
                        parameters.next().orElse(parameters.current()).modules())
                .orElseThrow(() -> OperatorException.failure(LogAnswers.NO_MODULE));
        SharedLog inForce = settings(parameters.current().modules())
                .flatMap(current -> LogAccess.find(current, log))
                .orElse(SharedLog.getDefaultInstance());
        Settings after = OperatorException.check("", () -> changed(before, inForce));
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

    private static Optional<Settings> settings(List<ModuleLine> modules) {
        return modules.stream()
                .filter(line -> line.name().equals(LogModule.NAME) && line.jar().isEmpty())
                .findFirst()
                .map(module -> (Settings) OperatorException.check(
                        "the node's settings of the module log: ",
                        () -> ProtoJson.parseSettings(LogModule.SCHEMA, RpcClient.required(module.settings()))));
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
        Settings after =
                before.toBuilder().clearShared().addAllShared(logs.values()).build();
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
