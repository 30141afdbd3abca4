package io.quorate.cli.genesis;

import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.json.Json;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.cli.options.CommandGroup;
import io.quorate.cli.options.Force;
import io.quorate.cli.options.MemberFileOption;
import io.quorate.cli.terminal.Draft;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.node.config.Chains;
import io.quorate.node.config.GenesisFile;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.health.Tolerance;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.VotingPower;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate genesis}: creates, verifies and shows genesis files. */
@Command(
        name = "genesis",
        addMethodSubcommands = false,
        header = "Create, verify and show genesis files.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {"", "Examples:", "  quorate genesis show local4", "  quorate genesis new --development 4 > four.json"
        })
public record GenesisCommand(Terminal terminal) implements CommandGroup {
    @Command(
            name = "new",
            header = "Create a genesis file.",
            sortOptions = false,
            description = "%nEach founder writes its member file with quorate member new, and checks the result with"
                    + " quorate genesis verify.%n",
            footer = {
                "",
                "Examples:",
                "  quorate genesis new --name mine --member org-a.json --member org-b.json=200 --out mine.json",
                "  quorate genesis new --name four --development 4"
            })
    int create(
            @Option(names = "--name", defaultValue = "local", paramLabel = "NAME", description = "Name of the chain.")
                    String name,
            @Mixin FounderOptions founders,
            @Option(
                            names = "--development",
                            paramLabel = "N",
                            description = "Create a development chain with the first N (1 to 6) development keys:"
                                    + " alice, bob, ...")
                    Optional<Integer> development,
            @Mixin NewChainOptions options,
            @Option(names = "--time", paramLabel = "TIME", description = "Time of the genesis block. Default: now.")
                    Optional<String> time,
            @Option(
                            names = "--out",
                            paramLabel = "FILE",
                            description = "Output file; must not exist. Default: standard output.")
                    Optional<Path> out,
            @Mixin Force force) {
        List<Genesis.Member> members = new ArrayList<>();
        development.ifPresent(count -> members.addAll(developmentMembers(count, options.scheme())));
        members.addAll(founders.founders(options.scheme()));
        if (members.isEmpty()) {
            throw OperatorException.usage("genesis new: no founders specified: pass --member FILE or --development N");
        }
        Genesis draft = options.draft(
                name, development.isPresent(), time.map(GenesisCommand::time).orElseGet(NewChainOptions::now), members);
        byte[] bytes = GenesisFile.write(draft);
        ChainId chain = options.modules().check(bytes, "genesis new").chain();
        force.accept(ShortEpochs.harmOf(draft), terminal);
        if (out.isEmpty()) {
            terminal.out().print(new String(bytes, StandardCharsets.UTF_8));
            return 0;
        }
        FileErrors.explain("cannot write " + out.get(), () -> Draft.create(out.get(), bytes));
        terminal.print("wrote " + out.get() + ": chain " + name + " with " + members.size()
                + (members.size() == 1 ? " validator" : " validators") + ", id " + chain);
        if (development.isEmpty()) {
            Tolerance tolerance = Tolerance.of(draft.validators());
            if (tolerance.toleratesNoByzantineFault()) {
                terminal.print("A single dishonest validator can " + tolerance.threat()
                        + " this chain. Four with equal stakes tolerate one.");
            }
            if (tolerance.crashes() == 0) {
                terminal.print(
                        "The chain also halts whenever a validator that every quorum needs is down or restarts.");
            }
            terminal.print("Next, send " + out.get() + " to every founder. Each of them, you too, checks it with:");
            terminal.print("  quorate genesis verify " + out.get().getFileName() + " --member NAME.json");
        }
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

    private static BlockTime time(String text) {
        try {
            return new BlockTime(Instant.parse(text).toEpochMilli());
        } catch (DateTimeParseException | IllegalArgumentException e) {
            throw OperatorException.usage("--time " + text + ": expected a time such as 2025-01-01T00:00:00Z");
        }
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
            terminal.print(node.toPrettyString());
            return 0;
        }
        GenesisText.lines(genesis).forEach(terminal::print);
        return 0;
    }

    @Command(
            name = "verify",
            header = "Check that a genesis file holds your member file unchanged.",
            description = "%nChecks the signatures of all founders, and shows everybody's power, the parameters and the"
                    + " chain id. Compare that id with every other founder. The exit status is 0 only if your entry is"
                    + " unchanged.%n",
            footer = {"", "Example:", "  quorate genesis verify genesis.json --member org-a.json"})
    int verify(
            @Parameters(paramLabel = "GENESIS", description = "The genesis file.") Path chain,
            @Option(
                            names = "--member",
                            required = true,
                            paramLabel = "FILE",
                            description = "Your own copy of your member file.")
                    Path member,
            @Mixin Force force) {
        MemberFile own = MemberFileOption.read(member);
        Genesis genesis = GenesisFile.read(chain);
        if (genesis.restart().isPresent()) {
            throw OperatorException.failure(
                    chain + " is of a restarted chain, whose members are in the state of the old"
                            + " one: check it with quorate restart apply, and do not use it to found a chain");
        }
        Genesis.Member entry = genesis.members().stream()
                .filter(founder -> founder.name().equals(own.getName()))
                .findFirst()
                .orElseThrow(() ->
                        OperatorException.failure(chain + " has no founder " + own.getName() + ": do not use it"));
        if (!MemberFiles.of(entry).equals(Optional.of(own))) {
            throw OperatorException.failure("the entry of " + own.getName() + " in " + chain + " is not " + member
                    + ", and has the owner key " + entry.account() + ": do not use this genesis file");
        }
        GenesisText.lines(genesis).forEach(terminal::print);
        force.accept(ShortEpochs.harmOf(genesis), terminal);
        terminal.print("");
        terminal.print("The entry of " + own.getName()
                + " is unchanged. Read the rest, and compare the chain id with every other founder:");
        terminal.print(genesis.chain().toString());
        terminal.print("");
        terminal.print("If all have the same id, keep this file as " + NodeSettings.GENESIS + " beside your "
                + NodeSettings.FILE + ", and start your node there:");
        terminal.print("  quorate --config " + NodeSettings.FILE
                + genesis.modules().stream()
                        .filter(module -> module.jar().isPresent())
                        .map(module -> " --module " + module.name() + ".jar")
                        .collect(Collectors.joining()));
        terminal.print("Then give each person or program that calls the node a token, with quorate token create.");
        return 0;
    }
}
