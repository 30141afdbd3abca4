package io.quorate.cli;

import io.quorate.apps.approvals.cli.ApprovalCommand;
import io.quorate.apps.approvals.cli.ApproveCommand;
import io.quorate.apps.approvals.cli.PolicyCommand;
import io.quorate.apps.approvals.cli.RejectCommand;
import io.quorate.apps.approvals.cli.RequestCommand;
import io.quorate.apps.approvals.cli.WebhookCommand;
import io.quorate.apps.approvals.cli.WithdrawCommand;
import io.quorate.apps.decisions.cli.DecisionCommand;
import io.quorate.apps.decisions.cli.VoteCommand;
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
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** All commands. The class of a command is loaded only when it is needed, which keeps start-up fast. */
enum Command {
    NODE(Group.NODE),
    DEVNET(Group.NODE),
    STATUS(Group.NODE),
    DIAGNOSE(Group.NODE),
    BLOCK(Group.NODE),
    PEERS(Group.NODE),
    TOKEN(Group.NODE),
    WEBHOOK(Group.NODE),
    PROFILE(Group.NODE),
    INSTANCE(Group.DECISIONS),
    DECISION(Group.DECISIONS),
    VOTE(Group.DECISIONS),
    POLICY(Group.DECISIONS),
    REQUEST(Group.DECISIONS),
    APPROVE(Group.DECISIONS),
    REJECT(Group.DECISIONS),
    WITHDRAW(Group.DECISIONS),
    APPROVAL(Group.DECISIONS),
    GATE(Group.DECISIONS),
    RECEIPT(Group.DECISIONS),
    VERIFY(Group.DECISIONS),
    KV(Group.MODULES),
    CALL(Group.MODULES),
    QUERY(Group.MODULES),
    TX(Group.MODULES),
    GENESIS(Group.NETWORK),
    TESTNET(Group.NETWORK),
    MEMBER(Group.NETWORK),
    PROPOSAL(Group.NETWORK),
    VALIDATOR(Group.NETWORK),
    KEY(Group.KEYS),
    SIGNER(Group.KEYS),
    SNAPSHOT(Group.RECOVERY),
    INSPECT(Group.RECOVERY),
    FORENSICS(Group.RECOVERY),
    RESTART(Group.RECOVERY),
    BENCH(Group.TESTING),
    EQUIVOCATE(Group.TESTING),
    SIMULATE(Group.TESTING),
    REPLAY(Group.TESTING);

    /** The sections of {@code quorate --help}, in their order there. */
    enum Group {
        NODE("Run and monitor a node"),
        DECISIONS("Decide and prove"),
        MODULES("Store data and call modules"),
        NETWORK("Found and govern a network"),
        KEYS("Manage keys"),
        RECOVERY("Back up and recover"),
        TESTING("Test");

        private final String heading;

        Group(String heading) {
            this.heading = heading;
        }

        String heading() {
            return heading;
        }

        List<Command> commands() {
            return Stream.of(Command.values())
                    .filter(command -> command.group == this)
                    .toList();
        }
    }

    private final Group group;

    Command(Group group) {
        this.group = group;
    }

    record Context(Terminal terminal, NodeRunner runner, ScryptCost keyCost) {}

    String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether the command creates and verifies so few signatures that loading a native library would take longer. */
    boolean usesFewSignatures() {
        return EnumSet.of(
                        INSTANCE, DECISION, VOTE, POLICY, REQUEST, APPROVAL, KV, CALL, MEMBER, PROPOSAL, VALIDATOR, KEY,
                        GENESIS)
                .contains(this);
    }

    /**
     * Which saved settings the command receives. Commands that run or repair a node, manage keys or generate load act
     * only on what their own options name.
     */
    SavedSettings.Scope savedSettings() {
        return switch (this) {
            case STATUS, DIAGNOSE, BLOCK, PEERS, TOKEN, INSTANCE, MEMBER, PROPOSAL, VALIDATOR ->
                SavedSettings.Scope.NETWORK;
            case SNAPSHOT -> SavedSettings.Scope.NETWORK_IF_CALLING;
            default ->
                group == Group.DECISIONS || group == Group.MODULES
                        ? SavedSettings.Scope.NETWORK_AND_IDENTITY
                        : SavedSettings.Scope.NONE;
        };
    }

    /** @param subcommand the word after the command; empty text if there is none */
    Object create(Context context, String subcommand) {
        Terminal terminal = context.terminal();
        return switch (this) {
            case NODE -> new NodeCommand(terminal, context.runner(), context.keyCost());
            case DEVNET -> new DevnetCommand(terminal);
            case STATUS -> new StatusCommand(terminal);
            case PEERS -> new PeersCommand(terminal);
            case DIAGNOSE -> new DiagnoseCommand(terminal);
            case INSTANCE -> new InstanceCommand(terminal).specification();
            case DECISION -> new DecisionCommand(terminal).specification();
            case VOTE -> new VoteCommand(terminal);
            case POLICY -> new PolicyCommand(terminal).specification();
            case REQUEST -> new RequestCommand(terminal);
            case APPROVE -> new ApproveCommand(terminal);
            case REJECT -> new RejectCommand(terminal);
            case WITHDRAW -> new WithdrawCommand(terminal);
            case APPROVAL -> new ApprovalCommand(terminal).specification();
            case GATE -> new GateCommand(terminal);
            case KV -> new KvCommand(terminal);
            case CALL -> new CallCommand(terminal);
            case QUERY -> new QueryCommand(terminal);
            case BLOCK -> new BlockCommand(terminal);
            case TX -> new TxCommand(terminal).specification();
            case RECEIPT -> new ReceiptCommand(terminal);
            case VERIFY -> new VerifyCommand(terminal);
            case MEMBER -> new MemberCommand(terminal, context.keyCost()).specification();
            case PROPOSAL -> new ProposalCommand(terminal).specification();
            case VALIDATOR -> new ValidatorCommand(terminal);
            case KEY -> new KeyCommand(terminal, context.keyCost()).specification(subcommand);
            case SIGNER -> new SignerCommand(terminal).specification();
            case TOKEN -> new TokenCommand(terminal);
            case WEBHOOK -> new WebhookCommand(terminal);
            case PROFILE -> new ProfileCommand(terminal);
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

    static Optional<Command> byId(String id) {
        return Stream.of(values()).filter(command -> command.id().equals(id)).findFirst();
    }

    static List<String> ids() {
        return Stream.of(values()).map(Command::id).toList();
    }
}
