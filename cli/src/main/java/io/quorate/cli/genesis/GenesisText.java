package io.quorate.cli.genesis;

import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.json.Json;
import io.quorate.api.text.Durations;
import io.quorate.chain.members.MemberFiles;
import io.quorate.cli.terminal.Columns;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Staking;
import io.quorate.protocol.types.StorageBudget;
import io.quorate.protocol.types.VotingPower;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;

/** Describes a genesis, with everything that its founders must agree on. */
public final class GenesisText {
    private static final Columns VALIDATORS = new Columns("validator   %-12s stake %-8s %5.1f%%  %s");
    private static final Columns MODULES = new Columns("module      %-12s version %d, %s");

    private GenesisText() {}

    static List<String> lines(Genesis genesis) {
        List<String> lines = new ArrayList<>();
        lines.add("chain       " + genesis.name() + (genesis.development() ? " (for development)" : ""));
        lines.add("chain id    " + genesis.chain());
        genesis.restart().ifPresent(restart -> lines.add(line(restart)));
        lines.add("time        " + Instant.ofEpochMilli(genesis.time().millis()));
        lines.add("scheme      " + genesis.scheme());
        lines.addAll(lines(genesis.parameters()));
        Staking staking = genesis.staking();
        lines.add("leaders     weighted by stake" + (staking.reputation() ? " x reputation" : "")
                + (staking.age() ? " x age" : ""));
        JsonNode modules = GenesisFormat.tree(genesis).path("modules");
        for (int i = 0; i < genesis.modules().size(); i++) {
            ModuleSpec module = genesis.modules().get(i);
            lines.add(MODULES.row(
                    module.name(),
                    module.version(),
                    module.jar().map(jar -> "jar SHA-256 " + jar.hash()).orElse("built in")));
            lines.add("  settings  " + Json.printable(modules.path(i).path("settings")));
        }
        VotingPower total = genesis.validators().total();
        lines.add("power       " + total + ", quorum " + total.leastQuorum() + ", Byzantine power tolerated "
                + total.toleratedByzantine());
        for (Genesis.Member member : genesis.members()) {
            lines.add(VALIDATORS.row(
                    member.name(),
                    member.stake(),
                    100.0 * member.stake().units() / total.units(),
                    member.consensusKey().brief()));
            MemberFiles.of(member).ifPresent(file -> lines.add("  owner     " + MemberFiles.owner(file)));
        }
        return lines;
    }

    public static List<String> lines(Parameters parameters) {
        return List.of(
                "timing      delta " + Durations.format(parameters.delta()) + ", block interval "
                        + Durations.format(parameters.blockInterval()) + ", epoch "
                        + Durations.format(parameters.epochDuration()),
                "blocks      at most " + parameters.limits(),
                "storage     " + budget(parameters.storageBudget()),
                "penalties   equivocation " + percent(parameters.equivocationPenalty()) + ", invalid proposal "
                        + percent(parameters.invalidProposalPenalty()) + " of the stake");
    }

    private static String budget(StorageBudget budget) {
        return budget.isUnlimited()
                ? "no limit"
                : "at most " + budget.bytes() + " bytes in " + Durations.format(budget.period()) + " for each member";
    }

    public static String line(Genesis.Restart restart) {
        return "follows     block " + restart.height() + " (" + restart.block() + ") of chain " + restart.chain();
    }

    private static String percent(int basisPoints) {
        return basisPoints / 100
                + (basisPoints % 100 == 0 ? "" : String.format(Locale.ROOT, ".%02d", basisPoints % 100)) + "%";
    }
}
