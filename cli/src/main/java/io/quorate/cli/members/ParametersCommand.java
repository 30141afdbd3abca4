package io.quorate.cli.members;

import io.quorate.api.governance.ParameterText;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.GovernanceAnswers.ChainParameters;
import io.quorate.api.rpc.GovernanceAnswers.ModuleLine;
import io.quorate.api.rpc.GovernanceAnswers.ParameterSet;
import io.quorate.chain.proto.GovernanceProto.Parameters;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.ConsistencyOptions;
import io.quorate.cli.rpc.PendingText;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Terminal;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code quorate proposal parameters}: what proposals can set, with its values now and in the next epoch. */
@Command(
        name = "parameters",
        header = "Show the parameters and modules in force, and what changes with the next epoch.",
        footer = {"", "Example:", "  quorate proposal parameters"})
final class ParametersCommand extends ClientCommand<ChainParameters> {
    private static final Columns TABLE = new Columns("%-25s %s");

    @Mixin
    private final ConsistencyOptions consistency = new ConsistencyOptions();

    private String nextEpoch = "the next epoch";

    ParametersCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected ChainParameters execute(RpcClient client, Terminal terminal) throws InterruptedException {
        ChainParameters answer = consistency.forRead(client).call("chain.parameters", ChainParameters.class);
        ConsistencyOptions.warnIfStale(answer.asOf(), terminal);
        if (answer.next().isPresent()) {
            nextEpoch = PendingText.nextEpoch(new GovernanceClient(client).validators(), Instant.now());
        }
        return answer;
    }

    @Override
    protected void show(ChainParameters answer, Terminal terminal) {
        TABLE.print(terminal, "protocol version", Integer.toString(answer.protocolVersion()));
        Map<String, String> next = values(answer.next().orElse(answer.current()));
        values(answer.current()).forEach((name, value) -> {
            String later = next.getOrDefault(name, value);
            TABLE.print(terminal, name, value + (later.equals(value) ? "" : "; from " + nextEpoch + ": " + later));
        });
    }

    private static Map<String, String> values(ParameterSet set) {
        Map<String, String> values = new LinkedHashMap<>(parameters(set));
        for (ModuleLine module : set.modules()) {
            values.put(
                    "module " + module.name(),
                    "version " + module.version()
                            + module.jar().map(hash -> ", jar SHA-256 " + hash).orElse(", built in"));
            module.settings().ifPresent(json -> values.put("settings of " + module.name(), Json.printable(json)));
        }
        return values;
    }

    /** The values of the parameters, by the names that {@code proposal new --set} takes. */
    private static Map<String, String> parameters(ParameterSet set) {
        return ParameterText.of(Parameters.newBuilder()
                .setDeltaMillis(set.deltaMillis())
                .setBlockIntervalMillis(set.blockIntervalMillis())
                .setEpochDurationMillis(set.epochDurationMillis())
                .setMaxBlockBytes(set.maxBlockBytes())
                .setMaxBlockTransactions(set.maxBlockTransactions())
                .setMaxBlockOperations(set.maxBlockOperations())
                .setEquivocationPenalty(set.equivocationPenalty())
                .setInvalidProposalPenalty(set.invalidProposalPenalty())
                .setStorageBudgetBytes(set.storageBudgetBytes())
                .setStorageBudgetPeriodMillis(set.storageBudgetPeriodMillis())
                .build());
    }
}
