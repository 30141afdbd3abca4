package io.quorate.cli;

import io.quorate.cli.audit.GateCondition;
import io.quorate.cli.audit.ReceiptCheck;
import io.quorate.cli.audit.ReceiptKind;
import io.quorate.cli.devnet.Demonstration;
import io.quorate.cli.profiles.ClientSetting;
import io.quorate.cli.status.LedgerSource;
import java.util.List;
import java.util.Optional;

/**
 * What an application adds to the command line. Most need only {@link #commands}:
 *
 * <pre>{@code
 * public List<CommandEntry> commands() {
 *     return List.of(new CommandEntry("holds", Group.APPLICATIONS, terminal -> new HoldsCommand(terminal)));
 * }
 * }</pre>
 *
 * <p>The class is named in the list of {@link io.quorate.api.application.Applications}, and created at every start, so
 * it should have no fields. The methods are called on one thread, and return new objects each time. Where several
 * applications add to one command, the one that is listed last comes first.
 *
 * <p>A command reports a failure by an {@link io.quorate.node.errors.OperatorException}, which is printed as one line.
 * {@link io.quorate.cli.rpc.ClientCommand} is a base class for commands that make one call to a node.
 */
public interface CommandPlugin {
    /** The application's own commands, in the order of {@code quorate --help}. */
    List<CommandEntry> commands();

    /** The options of those commands that a profile or a variable can supply. */
    default List<ClientSetting> savedOptions() {
        return List.of();
    }

    /** A kind of receipt that {@code quorate receipt} fetches. */
    default Optional<ReceiptKind> receiptKind() {
        return Optional.empty();
    }

    /** What {@code quorate verify} makes of the application's receipts. */
    default Optional<ReceiptCheck> receiptCheck() {
        return Optional.empty();
    }

    /** Something that {@code quorate gate} waits for. A program without any has no such command. */
    default Optional<GateCondition> gateCondition() {
        return Optional.empty();
    }

    /** The summary of the ledger in {@code quorate status}, which shows the first that the node can give. */
    default Optional<LedgerSource> ledgerSource() {
        return Optional.empty();
    }

    /** What {@code quorate devnet} shows of the application. */
    default Optional<Demonstration> demonstration() {
        return Optional.empty();
    }

    /** A setting of the application's part of the node, in which {@code quorate member new} saves {@code --rpc-url}. */
    default Optional<String> nodeUrlSetting() {
        return Optional.empty();
    }
}
