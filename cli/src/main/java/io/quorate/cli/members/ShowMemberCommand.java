package io.quorate.cli.members;

import io.quorate.api.rpc.MemberAnswers.KeyLine;
import io.quorate.api.rpc.MemberAnswers.MemberDetails;
import io.quorate.api.rpc.MemberAnswers.MemberLine;
import io.quorate.api.text.Quoted;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.ConsistencyOptions;
import io.quorate.cli.rpc.MemberPages;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code quorate member show}: a member with all its keys. */
@Command(
        name = "show",
        header = "Show a member: its validator, its keys and its instances.",
        footer = {"", "Example:", "  quorate member show acme"})
final class ShowMemberCommand extends ClientCommand<MemberDetails> {
    private static final Columns TABLE = new Columns("%-10s %s");

    @Parameters(paramLabel = "NAME", description = "The member's name.")
    private String name = "";

    @Mixin
    private final ConsistencyOptions consistency = new ConsistencyOptions();

    ShowMemberCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected MemberDetails execute(RpcClient client, Terminal terminal) throws InterruptedException {
        MemberDetails details = new MemberPages(consistency.forRead(client), name).read();
        ConsistencyOptions.warnIfStale(details.asOf(), terminal);
        return details;
    }

    @Override
    protected void show(MemberDetails details, Terminal terminal) {
        MemberLine member = details.member();
        TABLE.print(
                terminal,
                "member",
                member.name() + ", " + member.status() + "; its owner's next request has the number "
                        + member.nextSequence());
        TABLE.print(
                terminal,
                "validator",
                member.validator()
                        .map(status -> status + ", stake " + member.stake() + ", power " + member.power())
                        .orElse("none"));
        TABLE.print(terminal, "account", member.account().toHex());
        member.storage()
                .ifPresent(storage -> TABLE.print(
                        terminal,
                        "storage",
                        storage.balance() + " of " + storage.budget() + " bytes left; for governance "
                                + storage.governanceBalance() + " of " + storage.governanceBudget()));
        details.addresses().forEach(address -> TABLE.print(terminal, "address", address));
        details.consensusKey()
                .ifPresent(
                        key -> TABLE.print(terminal, "consensus", key.address().toHex()));
        details.nextConsensusKey()
                .ifPresent(key -> TABLE.print(terminal, "consensus", key.address() + " from the next epoch on"));
        for (KeyLine key : details.keys()) {
            String instance = key.instance().map(full -> " " + full).orElse("")
                    + (key.prefixes().isEmpty()
                            ? ""
                            : ", writes under "
                                    + key.prefixes().stream()
                                            .map(prefix -> Quoted.of(member.name() + "/" + prefix))
                                            .toList());
            key.roles().forEach(role -> TABLE.print(terminal, role, key.key() + instance));
        }
    }
}
