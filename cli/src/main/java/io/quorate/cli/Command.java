package io.quorate.cli;

import io.quorate.cli.audit.ForensicsCommand;
import io.quorate.cli.audit.ReceiptCommand;
import io.quorate.cli.audit.VerifyCommand;
import io.quorate.cli.bench.BenchCommand;
import io.quorate.cli.decisions.CommitCommand;
import io.quorate.cli.decisions.DecisionCommand;
import io.quorate.cli.decisions.GateCommand;
import io.quorate.cli.decisions.OpenCommand;
import io.quorate.cli.decisions.RegisterCommand;
import io.quorate.cli.decisions.RevealCommand;
import io.quorate.cli.decisions.RevokeCommand;
import io.quorate.cli.decisions.VoteCommand;
import io.quorate.cli.devnet.DevnetCommand;
import io.quorate.cli.genesis.GenesisCommand;
import io.quorate.cli.genesis.TestnetCommand;
import io.quorate.cli.keys.KeyCommand;
import io.quorate.cli.keys.TokenCommand;
import io.quorate.cli.members.MemberCommand;
import io.quorate.cli.members.ProposalCommand;
import io.quorate.cli.node.NodeCommand;
import io.quorate.cli.node.NodeRunner;
import io.quorate.cli.signer.SignerCommand;
import io.quorate.cli.simulate.ReplayCommand;
import io.quorate.cli.simulate.SimulateCommand;
import io.quorate.cli.status.DiagnoseCommand;
import io.quorate.cli.status.PeersCommand;
import io.quorate.cli.status.StatusCommand;
import io.quorate.cli.status.TopCommand;
import io.quorate.cli.store.InspectCommand;
import io.quorate.cli.store.RestartCommand;
import io.quorate.cli.store.SnapshotCommand;
import io.quorate.cli.terminal.Terminal;
import io.quorate.cli.transactions.CallCommand;
import io.quorate.cli.transactions.KvCommand;
import io.quorate.cli.transactions.QueryCommand;
import io.quorate.cli.transactions.SendCommand;
import io.quorate.cli.transactions.TxCommand;
import io.quorate.cli.validators.ValidatorCommand;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** All commands. The class of a command is loaded only when it is needed, which keeps start-up fast. */
enum Command {
    NODE,
    DEVNET,
    STATUS,
    TOP,
    PEERS,
    DIAGNOSE,
    REGISTER,
    REVOKE,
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
    MEMBER,
    PROPOSAL,
    VALIDATOR,
    KEY,
    SIGNER,
    TOKEN,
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

    /** Whether the command creates and verifies so few signatures that loading a native library would take longer. */
    boolean usesFewSignatures() {
        return EnumSet.of(REGISTER, OPEN, VOTE, COMMIT, REVEAL, KV, CALL, MEMBER, PROPOSAL, VALIDATOR, KEY, GENESIS)
                .contains(this);
    }

    /** @param subcommand the word after the command; empty text if there is none */
    Object create(Context context, String subcommand) {
        Terminal terminal = context.terminal();
        return switch (this) {
            case NODE -> new NodeCommand(terminal, context.runner());
            case DEVNET -> new DevnetCommand(terminal);
            case STATUS -> new StatusCommand(terminal);
            case TOP -> new TopCommand(terminal);
            case PEERS -> new PeersCommand(terminal);
            case DIAGNOSE -> new DiagnoseCommand(terminal);
            case REGISTER -> new RegisterCommand(terminal);
            case REVOKE -> new RevokeCommand(terminal);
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
            case MEMBER -> new MemberCommand(terminal).specification();
            case PROPOSAL -> new ProposalCommand(terminal).specification();
            case VALIDATOR -> new ValidatorCommand(terminal);
            case KEY -> new KeyCommand(terminal).specification(subcommand);
            case SIGNER -> new SignerCommand(terminal).specification();
            case TOKEN -> new TokenCommand(terminal);
            case GENESIS -> new GenesisCommand(terminal);
            case TESTNET -> new TestnetCommand(terminal);
            case SNAPSHOT -> new SnapshotCommand(terminal);
            case RESTART -> new RestartCommand(terminal);
            case FORENSICS -> new ForensicsCommand(terminal);
            case INSPECT -> new InspectCommand(terminal);
            case BENCH -> new BenchCommand(terminal);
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
