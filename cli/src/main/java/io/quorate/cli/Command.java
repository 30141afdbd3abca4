package io.quorate.cli;

import io.quorate.cli.CommandEntry.Group;
import io.quorate.cli.audit.ForensicsCommand;
import io.quorate.cli.audit.GateCommand;
import io.quorate.cli.audit.ReceiptCommand;
import io.quorate.cli.audit.VerifyCommand;
import io.quorate.cli.bench.BenchCommand;
import io.quorate.cli.blocks.BlockCommand;
import io.quorate.cli.devnet.DevnetCommand;
import io.quorate.cli.devnet.EquivocateCommand;
import io.quorate.cli.genesis.GenesisCommand;
import io.quorate.cli.genesis.TestnetCommand;
import io.quorate.cli.instances.InstanceCommand;
import io.quorate.cli.keys.KeyCommand;
import io.quorate.cli.keys.TokenCommand;
import io.quorate.cli.members.MemberCommand;
import io.quorate.cli.members.ProposalCommand;
import io.quorate.cli.node.NodeCommand;
import io.quorate.cli.node.NodeRunner;
import io.quorate.cli.profiles.ClientSetting;
import io.quorate.cli.profiles.ProfileCommand;
import io.quorate.cli.profiles.SavedSettings;
import io.quorate.cli.signer.SignerCommand;
import io.quorate.cli.simulate.ReplayCommand;
import io.quorate.cli.simulate.SimulateCommand;
import io.quorate.cli.status.DiagnoseCommand;
import io.quorate.cli.status.PeersCommand;
import io.quorate.cli.status.StatusCommand;
import io.quorate.cli.store.InspectCommand;
import io.quorate.cli.store.RestartCommand;
import io.quorate.cli.store.SnapshotCommand;
import io.quorate.cli.terminal.Terminal;
import io.quorate.cli.transactions.CallCommand;
import io.quorate.cli.transactions.KvCommand;
import io.quorate.cli.transactions.QueryCommand;
import io.quorate.cli.transactions.TxCommand;
import io.quorate.cli.validators.ValidatorCommand;
import io.quorate.crypto.keystore.ScryptCost;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** The platform's commands. The class of a command is loaded only when it is needed, which keeps start-up fast. */
enum Command {
    NODE(Group.NODE),
    DEVNET(Group.NODE),
    STATUS(Group.NODE),
    DIAGNOSE(Group.NODE),
    BLOCK(Group.NODE),
    PEERS(Group.NODE),
    TOKEN(Group.NODE),
    PROFILE(Group.NODE),
    RECEIPT(Group.DATA),
    VERIFY(Group.DATA),
    KV(Group.DATA),
    CALL(Group.DATA),
    QUERY(Group.DATA),
    TX(Group.DATA),
    GENESIS(Group.NETWORK),
    TESTNET(Group.NETWORK),
    MEMBER(Group.NETWORK),
    PROPOSAL(Group.NETWORK),
    VALIDATOR(Group.NETWORK),
    KEY(Group.KEYS),
    INSTANCE(Group.KEYS),
    SIGNER(Group.KEYS),
    SNAPSHOT(Group.RECOVERY),
    INSPECT(Group.RECOVERY),
    FORENSICS(Group.RECOVERY),
    RESTART(Group.RECOVERY),
    BENCH(Group.TESTING),
    EQUIVOCATE(Group.TESTING),
    SIMULATE(Group.TESTING),
    REPLAY(Group.TESTING),
    GATE(Group.APPLICATIONS);

    private final Group group;

    Command(Group group) {
        this.group = group;
    }

    record Context(Terminal terminal, NodeRunner runner, ScryptCost keyCost, List<CommandPlugin> plugins) {
        /** What the applications add to one command. */
        <T> List<T> parts(Function<CommandPlugin, Optional<T>> part) {
            List<T> parts = new ArrayList<>();
            for (CommandPlugin plugin : plugins) {
                part.apply(plugin).ifPresent(found -> parts.add(0, found));
            }
            return parts;
        }

        List<ClientSetting> settings() {
            SortedSet<ClientSetting> settings = new TreeSet<>(ClientSetting.OF_PLATFORM);
            for (CommandPlugin plugin : plugins) {
                settings.addAll(plugin.savedOptions());
            }
            return List.copyOf(settings);
        }
    }

    private String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether a command may verify so many signatures that the native library saves more time than it takes to load. */
    static boolean usesManySignatures(String name) {
        return Stream.of(NODE, SIGNER, SNAPSHOT, INSPECT, FORENSICS, RESTART, BENCH, SIMULATE, REPLAY)
                .anyMatch(command -> command.id().equals(name));
    }

    /**
     * Which saved settings the command receives. Commands that run or repair a node, manage keys or generate load act
     * only on what their own options name.
     */
    private SavedSettings.Scope savedSettings() {
        return switch (this) {
            case STATUS, DIAGNOSE, BLOCK, PEERS, TOKEN, INSTANCE, MEMBER, PROPOSAL, VALIDATOR ->
                SavedSettings.Scope.NETWORK;
            case SNAPSHOT -> SavedSettings.Scope.NETWORK_IF_CALLING;
            default -> group.savedSettings();
        };
    }

    private CommandEntry entry(Context context) {
        return new CommandEntry(id(), group, savedSettings(), terminal -> create(terminal, context));
    }

    private Object create(Terminal terminal, Context context) {
        return switch (this) {
            case NODE -> new NodeCommand(terminal, context.runner(), context.keyCost());
            case DEVNET -> new DevnetCommand(terminal, context.parts(CommandPlugin::demonstration)).specification();
            case STATUS -> new StatusCommand(terminal, context.parts(CommandPlugin::ledgerSource));
            case PEERS -> new PeersCommand(terminal);
            case DIAGNOSE -> new DiagnoseCommand(terminal);
            case INSTANCE -> new InstanceCommand(terminal);
            case GATE -> new GateCommand(terminal, context.parts(CommandPlugin::gateCondition)).specification();
            case KV -> new KvCommand(terminal);
            case CALL -> new CallCommand(terminal);
            case QUERY -> new QueryCommand(terminal);
            case BLOCK -> new BlockCommand(terminal);
            case TX -> new TxCommand(terminal);
            case RECEIPT -> new ReceiptCommand(terminal, context.parts(CommandPlugin::receiptKind)).specification();
            case VERIFY -> new VerifyCommand(terminal, context.parts(CommandPlugin::receiptCheck)).specification();
            case MEMBER -> new MemberCommand(terminal, context.keyCost(), context.parts(CommandPlugin::nodeUrlSetting));
            case PROPOSAL -> new ProposalCommand(terminal);
            case VALIDATOR -> new ValidatorCommand(terminal);
            case KEY -> new KeyCommand(terminal, context.keyCost());
            case SIGNER -> new SignerCommand(terminal);
            case TOKEN -> new TokenCommand(terminal);
            case PROFILE -> new ProfileCommand(terminal, context.settings()).specification();
            case GENESIS -> new GenesisCommand(terminal);
            case TESTNET -> new TestnetCommand(terminal, context.keyCost());
            case SNAPSHOT -> new SnapshotCommand(terminal);
            case RESTART -> new RestartCommand(terminal);
            case FORENSICS -> new ForensicsCommand(terminal);
            case INSPECT -> new InspectCommand(terminal);
            case BENCH -> new BenchCommand(terminal);
            case EQUIVOCATE -> new EquivocateCommand(terminal);
            case SIMULATE -> new SimulateCommand(terminal);
            case REPLAY -> new ReplayCommand(terminal);
        };
    }

    /** The command of this name. Only if it is not one of the platform are the applications asked. */
    static Optional<CommandEntry> find(String name, Context context) {
        for (Command command : values()) {
            if (command.id().equals(name) && command.exists(context)) {
                return Optional.of(command.entry(context));
            }
        }
        return ofApplications(context).stream()
                .filter(entry -> entry.name().equals(name))
                .findFirst();
    }

    /** All commands in the order of {@code quorate --help}. In each group, those that plugins add come first. */
    static List<CommandEntry> all(Context context) {
        List<CommandEntry> all = ofApplications(context);
        for (Command command : values()) {
            if (command.exists(context)) {
                all.add(command.entry(context));
            }
        }
        all.sort(Comparator.comparing(CommandEntry::group));
        return all;
    }

    private boolean exists(Context context) {
        return this != GATE || !context.parts(CommandPlugin::gateCondition).isEmpty();
    }

    private static List<CommandEntry> ofApplications(Context context) {
        List<CommandEntry> entries = new ArrayList<>();
        for (CommandPlugin plugin : context.plugins()) {
            entries.addAll(plugin.commands());
        }
        return entries;
    }
}
