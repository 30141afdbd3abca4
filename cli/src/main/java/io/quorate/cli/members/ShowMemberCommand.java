package io.quorate.cli.members;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.MemberAnswers.KeyLine;
import io.quorate.api.rpc.MemberAnswers.MemberDetails;
import io.quorate.api.rpc.MemberAnswers.MemberLine;
import io.quorate.api.text.Quoted;
import io.quorate.chain.members.MemberRegistry;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.ConsistencyOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code quorate member show}: a member with all its keys. */
@Command(
        name = "show",
        header = "Show a member: its validator, its keys and its instances.",
        footer = {"", "Example:", "  quorate member show acme"})
final class ShowMemberCommand extends ClientCommand<MemberDetails> {
    private static final int PAGE = 500;
    private static final int MAX_KEYS = 1 + MemberRegistry.MAX_SERVICE_KEYS + MemberRegistry.MAX_INSTANCE_KEYS;

    @Parameters(paramLabel = "NAME", description = "The member's name.")
    private String name = "";

    @Mixin
    private final ConsistencyOptions consistency = new ConsistencyOptions();

    ShowMemberCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected MemberDetails execute(RpcClient client, Terminal terminal) throws InterruptedException {
        RpcClient reader = consistency.forRead(client);
        MemberDetails first = page(reader, 0);
        List<KeyLine> keys = new ArrayList<>(first.keys());
        for (int offset = PAGE; offset < Math.min(first.keyCount(), MAX_KEYS); offset += PAGE) {
            keys.addAll(page(reader, offset).keys());
        }
        ConsistencyOptions.warnIfStale(first.asOf(), terminal);
        return new MemberDetails(
                first.chainId(),
                first.member(),
                first.consensusKey(),
                first.nextConsensusKey(),
                first.addresses(),
                keys,
                first.keyCount(),
                first.asOf());
    }

    private MemberDetails page(RpcClient client, int offset) throws InterruptedException {
        return client.call(
                "member.get",
                Json.object().put("name", name).put("offset", offset).put("limit", PAGE),
                MemberDetails.class);
    }

    @Override
    protected void show(MemberDetails details, Terminal terminal) {
        MemberLine member = details.member();
        terminal.show(line(
                "member",
                member.name() + ", " + member.status() + "; its owner's next request has the number "
                        + member.nextSequence()));
        terminal.show(line(
                "validator",
                member.validator()
                        .map(status -> status + ", stake " + member.stake() + ", power " + member.power())
                        .orElse("none")));
        terminal.show(line("account", member.account().toHex()));
        member.storage()
                .ifPresent(storage -> terminal.show(line(
                        "storage",
                        storage.balance() + " of " + storage.budget() + " bytes left; for governance "
                                + storage.governanceBalance() + " of " + storage.governanceBudget())));
        details.addresses().forEach(address -> terminal.show(line("address", address)));
        details.consensusKey()
                .ifPresent(key -> terminal.show(line("consensus", key.address().toHex())));
        details.nextConsensusKey()
                .ifPresent(key -> terminal.show(line("consensus", key.address() + " from the next epoch on")));
        for (KeyLine key : details.keys()) {
            String instance = key.instance().map(full -> " " + full).orElse("")
                    + (key.prefixes().isEmpty()
                            ? ""
                            : ", writes under "
                                    + key.prefixes().stream()
                                            .map(prefix -> Quoted.of(member.name() + "/" + prefix))
                                            .toList());
            key.roles().forEach(role -> terminal.show(line(role, key.key() + instance)));
        }
    }

    private static String line(String label, String text) {
        return String.format(Locale.ROOT, "%-10s %s", label, text);
    }
}
