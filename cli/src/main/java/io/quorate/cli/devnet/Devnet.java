package io.quorate.cli.devnet;

import io.quorate.api.genesis.DevelopmentChains;
import io.quorate.api.rpc.ConsensusAnswers.ToleratedFaults;
import io.quorate.api.rpc.ConsensusAnswers.Validators;
import io.quorate.cli.genesis.DevelopmentMembers;
import io.quorate.cli.genesis.NodeKeySet;
import io.quorate.cli.options.BasePathOption;
import io.quorate.cli.options.NewModuleOptions;
import io.quorate.cli.options.SchemeOption;
import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Draft;
import io.quorate.cli.terminal.Scratch;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.node.config.Chains;
import io.quorate.node.config.GenesisFile;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.memory.MachineMemory;
import io.quorate.node.memory.MemoryBudget;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs the validators of a development network as child processes. */
final class Devnet implements Demonstration.Companions, AutoCloseable {
    private static final String GENESIS = "genesis.json";
    private static final Columns PROCESSES = new Columns("  %-9s process %d, RPC %s, metrics %s");

    private final Terminal terminal;
    private final Path directory;
    private final boolean temporary;
    private final SignatureScheme votes;
    private final NewModuleOptions modules;
    private final Optional<DevnetProfiles> profiles;
    private final List<ValidatorProcess> validators = new ArrayList<>();
    private final List<DevnetProcess> companions = new ArrayList<>();
    private final List<Path> pidFiles = new ArrayList<>();
    private final FreePorts ports = new FreePorts();
    private boolean closed;

    Devnet(
            Terminal terminal,
            Path directory,
            boolean temporary,
            SignatureScheme votes,
            NewModuleOptions modules,
            Optional<DevnetProfiles> profiles) {
        this.profiles = profiles;
        this.modules = modules;
        this.terminal = terminal;
        this.directory = directory;
        this.temporary = temporary;
        this.votes = votes;
    }

    /** The validators in the order of their start. The first is the bootnode of all others. */
    List<ValidatorProcess> validators() {
        return List.copyOf(validators);
    }

    /** The peer address of the first validator. */
    Multiaddr bootnode() {
        return aliceAt(validators.getFirst().peerPort());
    }

    /** The peer address of alice's node on this machine. */
    static Multiaddr aliceAt(int port) {
        return Multiaddr.parse("/ip4/127.0.0.1/tcp/" + port)
                .withPeer(PeerIds.of(DevelopmentKeys.ALICE.node().publicKey()));
    }

    /** The number of validators that an earlier run has left in a directory. */
    static int validatorsIn(Path directory) {
        int count = 0;
        while (Files.isDirectory(directory.resolve(name(count)))) {
            count++;
        }
        return count;
    }

    /** Whether an earlier run has left a genesis file in a directory. No other chain can then be founded there. */
    static boolean hasGenesis(Path directory) {
        return FileErrors.exists(directory.resolve(GENESIS));
    }

    static String name(int index) {
        DevelopmentKeys[] builtIn = DevelopmentKeys.values();
        return index < builtIn.length ? builtIn[index].id() : "validator-" + (index + 1);
    }

    /** Starts all validators with these further options, and returns their genesis when each of them answers. */
    Genesis start(int count, DevnetPorts choice, List<String> options) throws InterruptedException {
        List<DevnetPorts.OfValidator> reserved = IntStream.range(0, count)
                .mapToObj(index -> choice.reserve(index, ports))
                .toList();
        terminal.print("Starting " + count + (count == 1 ? " validator" : " validators") + "; data and logs are in "
                + directory + (temporary ? ", deleted on exit (unless --keep is set)" : ""));
        List<Identity> identities = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            identities.add(identity(i));
        }
        String chain = chain(identities);
        Genesis genesis = Chains.load(chain);
        List<String> jars = modules.copyTo(directory).stream()
                .map(name -> "--module=" + directory.resolve(name))
                .toList();
        MemoryBudget memory = MemoryBudget.byDefault(MachineMemory.read(), count);
        for (Identity identity : identities) {
            DevnetPorts.OfValidator own = reserved.get(validators.size());
            forgetPeers(identity.name());
            Optional<String> bootnode = validators.isEmpty()
                    ? Optional.empty()
                    : Optional.of(bootnode().toString());
            synchronized (this) {
                if (closed) {
                    return genesis;
                }
                validators.add(ValidatorProcess.start(
                        directory,
                        Stream.of(identity.arguments(), jars, options)
                                .flatMap(List::stream)
                                .toList(),
                        identity.name(),
                        chain,
                        own,
                        bootnode,
                        memory));
            }
        }
        for (ValidatorProcess validator : validators) {
            validator.awaitReady(terminal);
            writePid(validator);
            PROCESSES.print(terminal, validator.name(), validator.pid(), validator.rpcUrl(), validator.metricsUrl());
        }
        if (!choice.isDefault()) {
            terminal.print("Commands need --rpc " + validators.getFirst().rpcUrl() + ", and further nodes --bootnodes "
                    + bootnode());
        }
        ToleratedFaults tolerance = tolerance();
        terminal.print("Crash faults tolerated: " + tolerance.crashes() + ". Byzantine faults tolerated: "
                + tolerance.byzantine() + ". Commands that verify need --chain " + chain);
        if (profiles.isPresent()) {
            for (ValidatorProcess validator : validators) {
                new DemoNode(validator, terminal).awaitTakingWrites();
            }
            profiles.get().publish(validators(), chain);
        }
        terminal.print("");
        return genesis;
    }

    /** An earlier run may have changed the set, and may have gone on after some of its validators had stopped. */
    private ToleratedFaults tolerance() throws InterruptedException {
        List<Validators> sets = new ArrayList<>();
        for (ValidatorProcess validator : validators) {
            sets.add(new DemoNode(validator, terminal).validators());
        }
        return Collections.max(sets, Comparator.comparing(Validators::epoch)).tolerated();
    }

    /**
     * Another devnet may listen by now at the addresses of an earlier run. It has the same keys, so the validators would
     * accept it, and slash each other.
     */
    private void forgetPeers(String name) {
        Path known = directory.resolve(name).resolve("net").resolve("peers");
        FileErrors.explain("cannot delete " + known, () -> Files.deleteIfExists(known));
    }

    private synchronized void writePid(ValidatorProcess validator) {
        if (!closed) {
            Path file = directory.resolve(validator.name() + ".pid");
            byte[] line = (validator.pid() + "\n").getBytes(StandardCharsets.UTF_8);
            pidFiles.add(FileErrors.explain("cannot write " + file, () -> Draft.replace(file, line)));
        }
    }

    @Override
    public int freePort(int first) {
        return ports.from(first);
    }

    @Override
    public synchronized DevnetProcess launch(String name, List<String> javaOptions, List<String> arguments)
            throws InterruptedException {
        if (closed) {
            throw new InterruptedException();
        }
        DevnetProcess companion = DevnetProcess.start(directory, name, javaOptions, arguments);
        companions.add(companion);
        return companion;
    }

    /** A validator's keys, and the command-line arguments that select them. */
    private record Identity(String name, Genesis.Member member, List<String> arguments) {}

    private Identity identity(int index) {
        DevelopmentKeys[] builtIn = DevelopmentKeys.values();
        if (index < builtIn.length) {
            DevelopmentKeys keys = builtIn[index];
            BasePathOption.checkFormat(directory.resolve(keys.id()));
            return new Identity(keys.id(), DevelopmentMembers.of(keys, votes), List.of("--" + keys.id()));
        }
        String name = name(index);
        Keystore keystore = Keystore.open(NodeKeys.directory(directory.resolve(name)));
        BiFunction<KeyPurpose, SignatureScheme, KeyEntry> stored =
                (purpose, scheme) -> keystore.loadOrGenerate(purpose.id(), purpose, scheme, Optional.empty());
        NodeKeySet keys = NodeKeySet.of(votes, true, stored);
        Genesis.Member member = DevelopmentMembers.of(name, stored.apply(KeyPurpose.OWNER, votes.newest()), keys);
        return new Identity(
                name,
                member,
                List.of("--name", name, "--owner", member.account().toHex()));
    }

    /** A built-in chain if one has this scheme and this number of validators, otherwise a new genesis file. */
    private String chain(List<Identity> identities) {
        for (String name : DevelopmentChains.NAMES) {
            Genesis known = Chains.load(name);
            if (modules.isDefault()
                    && known.scheme().equals(votes.id())
                    && known.members().size() == identities.size()) {
                return name;
            }
        }
        List<Genesis.Member> founders =
                identities.stream().map(Identity::member).toList();
        Path file = directory.resolve(GENESIS);
        Optional<Genesis> existing = hasGenesis(directory) ? Optional.of(GenesisFile.read(file)) : Optional.empty();
        Genesis template = Chains.load("local");
        Genesis genesis = new Genesis(
                        template.chain(),
                        "devnet-" + identities.size(),
                        true,
                        template.time(),
                        votes.id(),
                        template.delta(),
                        template.blockInterval(),
                        template.epochDuration(),
                        SchemeOption.widened(template.limits(), votes),
                        founders)
                .withModules(existing.map(modules::developmentSpecsLike)
                        .orElseGet(() -> modules.developmentSpecs(founders)));
        byte[] bytes = GenesisFile.write(genesis);
        ChainId id = modules.check(bytes, "devnet").chain();
        if (existing.filter(earlier -> !earlier.chain().equals(id)).isPresent()) {
            throw OperatorException.usage(
                    directory + " contains a chain with different validators, modules or settings: choose another"
                            + " --base-path");
        }
        FileErrors.explain("cannot write " + file, () -> Draft.replace(file, bytes));

        return file.toString();
    }

    /** Whether the validators are being stopped, so that their exit is expected. */
    synchronized boolean isClosed() {
        return closed;
    }

    /** Messages about processes that have exited unexpectedly. Each is returned once. */
    List<String> exitMessages() {
        List<String> lines = Stream.concat(validators.stream().map(ValidatorProcess::child), companions.stream())
                .flatMap(process -> process.unexpectedExit().stream())
                .map(OperatorException::getMessage)
                .toList();
        return isClosed() ? List.of() : lines;
    }

    /** Whether all validators have exited unexpectedly. */
    boolean allExited() {
        return validators.stream().noneMatch(ValidatorProcess::isAlive) && !isClosed();
    }

    /**
     * Stops all processes, by force if needed. Deletes the temporary directory, unless one of them had exited
     * unexpectedly.
     */
    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        profiles.ifPresent(DevnetProfiles::withdraw);
        // The user may want the log of a process that exited unexpectedly.
        boolean delete = temporary
                && validators.stream().allMatch(ValidatorProcess::isAlive)
                && companions.stream().noneMatch(DevnetProcess::hasFailed);
        stop(companions);
        stop(validators.stream().map(ValidatorProcess::child).toList());
        pidFiles.forEach(Scratch::delete);
        ports.close();
        if (delete) {
            delete();
        }
        // Ctrl-C also ends the reader of a pipe, which is no failure.
        if (!validators.isEmpty()) {
            terminal.out()
                    .println("All validators have stopped"
                            + (delete ? "." : "; data and logs are in " + directory + "."));
        }
    }

    private static void stop(List<DevnetProcess> processes) {
        processes.forEach(DevnetProcess::requestStop);
        processes.forEach(DevnetProcess::awaitStop);
    }

    private void delete() {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            terminal.err().println("quorate: could not delete " + directory + ": " + FileErrors.reason(e));
        }
    }
}
