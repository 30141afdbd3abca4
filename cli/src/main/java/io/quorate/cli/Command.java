package io.quorate.cli;

import io.quorate.cli.bench.BenchCommand;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** All commands. The class of a command is loaded only when it is needed, which keeps start-up fast. */
enum Command {
    NODE,
    DEVNET,
    STATUS,
    TOP,
    PEERS,
    DIAGNOSE,
    REGISTER,
    OPEN,
    VOTE,
    COMMIT,
    REVEAL,
    DECISION,
    GATE,
    KV,
    CALL,
    QUERY,
    SEND,
    TX,
    RECEIPT,
    VERIFY,
    VALIDATOR,
    KEY,
    GENESIS,
    TESTNET,
    SNAPSHOT,
    RESTART,
    FORENSICS,
    INSPECT,
    BENCH,
    SIMULATE,
    REPLAY;

    record Context(Terminal terminal, NodeRunner runner) {}

    String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether the command makes and checks so few signatures that loading a native library would take longer. */
    boolean signsLittle() {
        return EnumSet.of(REGISTER, OPEN, VOTE, COMMIT, REVEAL, KV, CALL, VALIDATOR, KEY, GENESIS)
                .contains(this);
    }

    /** @param subcommand the word after the command; empty text if there is none */
    Object create(Context context, String subcommand) {
        Terminal terminal = context.terminal();
        return switch (this) {
            case NODE -> new NodeCommand(context);
            case DEVNET -> new DevnetCommand(terminal);
            case STATUS -> new StatusCommand(terminal);
            case TOP -> new TopCommand(terminal);
            case PEERS -> new PeersCommand(terminal);
            case DIAGNOSE -> new DiagnoseCommand(terminal);
            case REGISTER -> new RegisterCommand(terminal);
            case OPEN -> new OpenCommand(terminal);
            case VOTE -> new VoteCommand(terminal);
            case COMMIT -> new CommitCommand(terminal);
            case REVEAL -> new RevealCommand(terminal);
            case DECISION -> new DecisionCommand(terminal);
            case GATE -> new GateCommand(terminal);
            case KV -> new KvCommand(terminal);
            case CALL -> new CallCommand(terminal);
            case QUERY -> new QueryCommand(terminal);
            case SEND -> new SendCommand(terminal);
            case TX -> new TxCommand(terminal);
            case RECEIPT -> new ReceiptCommand(terminal);
            case VERIFY -> new VerifyCommand(terminal);
            case VALIDATOR ->
                CommandSpec.forAnnotatedObject(new ValidatorCommand(terminal))
                        .addSubcommand("grant", new CommandLine(new GrantCommand(terminal)));
            case KEY -> new KeyCommand(terminal).specification(subcommand);
            case GENESIS -> new GenesisCommand(terminal);
            case TESTNET -> new TestnetCommand(terminal);
            case SNAPSHOT -> new SnapshotCommand(terminal);
            case RESTART -> new RestartCommand(terminal);
            case FORENSICS -> new ForensicsCommand(terminal);
            case INSPECT -> new InspectCommand(terminal);
            case BENCH -> new BenchCommand(terminal.out(), terminal.err(), terminal.interactive());
            case SIMULATE -> new SimulateCommand(terminal);
            case REPLAY -> new ReplayCommand(terminal);
        };
    }

    static Optional<Command> byId(String id) {
        return Stream.of(values()).filter(command -> command.id().equals(id)).findFirst();
    }

    static List<String> ids() {
        return Stream.of(values()).map(Command::id).toList();
    }
}
