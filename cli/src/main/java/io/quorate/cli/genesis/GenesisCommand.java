package io.quorate.cli.genesis;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.json.Json;
import io.quorate.api.text.Durations;
import io.quorate.cli.options.NewModuleOptions;
import io.quorate.cli.options.SchemeOption;
import io.quorate.cli.terminal.CliJson;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.node.config.Chains;
import io.quorate.node.config.FileErrors;
import io.quorate.node.config.GenesisFile;
import io.quorate.node.config.OperatorException;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.Staking;
import io.quorate.protocol.types.VotingPower;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate genesis}: creates and shows genesis files. */
@Command(
        name = "genesis",
        header = "Create and show genesis files.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {"", "Examples:", "  quorate genesis show local4", "  quorate genesis new --development 4 > four.json"
        })
public record GenesisCommand(Terminal terminal) {
    /** Duration of an epoch, unless the chain is for development. */
    static final String EPOCH = "1h";

    private static final int MAX_BLOCK_BYTES = 1 << 20;

    @Command(
            name = "new",
            header = "Create a genesis file.",
            sortOptions = false,
            description = "%nEach validator is specified by its public keys: see quorate key generate and"
                    + " quorate key inspect.%n",
            footer = {
                "",
                "Examples:",
                "  quorate genesis new --name mine --validator a=CONSENSUSKEY,ACCOUNTKEY,100 --out mine.json",
                "  quorate genesis new --name four --development 4"
            })
    int create(
            @Option(names = "--name", defaultValue = "local", paramLabel = "NAME", description = "Name of the chain.")
                    String name,
            @Mixin MemberOptions validators,
            @Option(
                            names = "--development",
                            paramLabel = "N",
                            description = "Create a development chain with the first N (1 to 6) development keys:"
                                    + " alice, bob, ...")
                    Optional<Integer> development,
            @Mixin SchemeOption votes,
            @Mixin NewModuleOptions modules,
            @Option(names = "--time", paramLabel = "TIME", description = "Time of the genesis block. Default: now.")
                    Optional<String> time,
            @Option(
                            names = "--delta",
                            defaultValue = "250ms",
                            description = "Assumed bound on message delay. Default: 250ms.")
                    String delta,
            @Option(
                            names = "--block-interval",
                            defaultValue = "1s",
                            description = "Block interval when idle. Default: 1s.")
                    String interval,
            @Option(
                            names = "--epoch-duration",
                            paramLabel = "DURATION",
                            description = "Epoch length; the validator set changes only between epochs. Default: "
                                    + EPOCH + "; 20s for development.")
                    Optional<String> epoch,
            @Option(
                            names = "--max-block-bytes",
                            paramLabel = "N",
                            description = "Maximum block size. Default: " + MAX_BLOCK_BYTES
                                    + ", or more if the scheme needs it.")
                    Optional<Integer> maxBytes,
            @Option(
                            names = "--max-block-transactions",
                            defaultValue = "5000",
                            description = "Maximum transactions per block. Default: 5000.")
                    int maxTransactions,
            @Option(
                            names = "--max-block-operations",
                            defaultValue = "" + BlockLimits.DEFAULT_OPERATIONS,
                            description =
                                    "Maximum operations per block. Default: " + BlockLimits.DEFAULT_OPERATIONS + ".")
                    int maxOperations,
            @Option(
                            names = "--out",
                            paramLabel = "FILE",
                            description = "Output file; must not exist. Default: standard output.")
                    Optional<Path> out) {
        boolean forDevelopment = development.isPresent();
        SignatureScheme scheme = votes.scheme();
        List<Genesis.Member> members = new ArrayList<>();
        development.ifPresent(count -> members.addAll(developmentMembers(count, scheme)));
        members.addAll(validators.members());
        if (members.isEmpty()) {
            throw OperatorException.usage("genesis new: no validators specified: pass --validator or --development N");
        }
        Genesis genesis = new Genesis(
                        new ChainId(Hash.ZERO),
                        name,
                        forDevelopment,
                        time(time),
                        scheme.id(),
                        duration("--delta", delta),
                        duration("--block-interval", interval),
                        duration("--epoch-duration", epoch.orElse(forDevelopment ? "20s" : EPOCH)),
                        maxBytes.map(bytes -> new BlockLimits(bytes, maxTransactions, maxOperations))
                                .orElseGet(() -> SchemeOption.widened(
                                        new BlockLimits(MAX_BLOCK_BYTES, maxTransactions, maxOperations), scheme)),
                        members)
                .withModules(modules.specs());
        byte[] bytes = GenesisFile.write(genesis);
        ChainId chain = modules.check(bytes, "genesis new").chain();
        if (out.isEmpty()) {
            terminal.out().print(new String(bytes, StandardCharsets.UTF_8));
            return 0;
        }
        FileErrors.explain(
                "cannot write " + out.get(), () -> Files.write(out.get(), bytes, StandardOpenOption.CREATE_NEW));
        terminal.print("wrote " + out.get() + ": chain " + name + " with " + members.size()
                + (members.size() == 1 ? " validator" : " validators") + ", id " + chain);
        return 0;
    }

    private static List<Genesis.Member> developmentMembers(int count, SignatureScheme scheme) {
        DevelopmentKeys[] all = DevelopmentKeys.values();
        if (count < 1 || count > all.length) {
            throw OperatorException.usage("--development: must be between 1 and " + all.length);
        }
        List<Genesis.Member> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            members.add(DevelopmentMembers.of(all[i], scheme));
        }
        return members;
    }

    private static BlockTime time(Optional<String> text) {
        try {
            Instant time =
                    text.map(Instant::parse).orElseGet(() -> Instant.now().truncatedTo(ChronoUnit.SECONDS));
            return new BlockTime(time.toEpochMilli());
        } catch (DateTimeParseException | IllegalArgumentException e) {
            throw OperatorException.usage(
                    "--time " + text.orElse("") + ": expected a time such as 2025-01-01T00:00:00Z");
        }
    }

    static Duration duration(String option, String text) {
        return OperatorException.check(option + ": \"" + text + "\" ", () -> Durations.parse(text));
    }

    @Command(
            name = "show",
            header = "Validate and show a genesis file.",
            footer = {"", "Examples:", "  quorate genesis show local", "  quorate genesis show mine.json --json"})
    int show(
            @Parameters(paramLabel = "CHAIN", description = "dev, local, local4, local4-pq or a file.") String chain,
            @Option(names = "--json", description = "Print JSON.") boolean json) {
        Genesis genesis = Chains.load(chain);
        VotingPower total = genesis.validators().total();
        if (json) {
            ObjectNode node = Json.object();
            node.put("chainId", genesis.chain().toString())
                    .put("name", genesis.name())
                    .put("development", genesis.development())
                    .put("time", Instant.ofEpochMilli(genesis.time().millis()).toString())
                    .put("scheme", genesis.scheme())
                    .put("totalPower", total.units())
                    .put("quorum", total.leastQuorum().units())
                    .put("toleratedByzantine", total.toleratedByzantine().units());
            node.setAll(GenesisFormat.tree(genesis).retain("validators", "staking", "modules", "restart"));
            terminal.print(CliJson.pretty(node));
            return 0;
        }
        terminal.print("chain       " + genesis.name() + (genesis.development() ? " (for development)" : ""));
        terminal.print("chain id    " + genesis.chain());
        genesis.restart().ifPresent(restart -> terminal.print(line(restart)));
        terminal.print("time        " + Instant.ofEpochMilli(genesis.time().millis()));
        terminal.print("scheme      " + genesis.scheme());
        terminal.print("timing      delta " + Durations.format(genesis.delta()) + ", block interval "
                + Durations.format(genesis.blockInterval()) + ", epoch " + Durations.format(genesis.epochDuration()));
        terminal.print("blocks      at most " + genesis.limits());
        terminal.print("power       " + total + ", quorum " + total.leastQuorum() + ", Byzantine power tolerated "
                + total.toleratedByzantine());
        Staking staking = genesis.staking();
        terminal.print("penalties   equivocation " + percent(staking.equivocationPenalty()) + ", invalid proposal "
                + percent(staking.invalidProposalPenalty()) + " of the stake");
        terminal.print("leaders     weighted by stake" + (staking.reputation() ? " x reputation" : "")
                + (staking.age() ? " x age" : ""));
        for (ModuleSpec module : genesis.modules()) {
            terminal.printf(
                    "module      %-12s version %d, %s",
                    module.name(),
                    module.version(),
                    module.jar().map(jar -> "jar SHA-256 " + jar.hash()).orElse("built in"));
        }
        for (Staking.Allotment allotment : staking.allotments()) {
            terminal.printf("allotment   stake %-8s account %s", allotment.stake(), allotment.account());
        }
        for (Genesis.Member member : genesis.members()) {
            terminal.printf(
                    "validator   %-12s stake %-8s %s",
                    member.name(), member.stake(), member.consensusKey().brief());
        }
        return 0;
    }

    public static String line(Genesis.Restart restart) {
        return "follows     block " + restart.height() + " (" + restart.block() + ") of chain " + restart.chain();
    }

    private static String percent(int basisPoints) {
        return basisPoints / 100
                + (basisPoints % 100 == 0 ? "" : String.format(Locale.ROOT, ".%02d", basisPoints % 100)) + "%";
    }
}
