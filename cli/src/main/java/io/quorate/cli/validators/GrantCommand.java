package io.quorate.cli.validators;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ConsensusAnswers.GrantState;
import io.quorate.api.rpc.ConsensusAnswers.Voter;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.chain.staking.Grant;
import io.quorate.chain.staking.StakingOperation.GrantStake;
import io.quorate.cli.options.AccountOptions;
import io.quorate.cli.options.SchemeOption;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.cli.transactions.AccountClient;
import io.quorate.client.RpcErrorException;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.config.OperatorException;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.VotingPower;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code quorate validator grant}: proposes or signs a grant of stake, and shows who has signed. The chain collects the
 * signatures, so nothing has to be sent between the operators but the command itself.
 */
@Command(
        name = "grant",
        header = "Grant an account stake to join with. Requires signatures from a quorum of validators.",
        sortOptions = false,
        description = {
            "%nThe first validator that runs this command proposes the grant. The operators of the others run the same"
                    + " command, each with its own --base-path, until a quorum has signed. Without --base-path, nothing"
                    + " is signed, and the command shows who has signed and who has not.%n"
        },
        footer = {
            "",
            "Examples:",
            "  quorate validator grant --account ACCOUNTKEY --stake 100 --base-path /var/lib/quorate",
            "  quorate validator grant --account ACCOUNTKEY --stake 100"
        })
public final class GrantCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Option(
            names = "--account",
            required = true,
            paramLabel = "KEY",
            description = "The recipient: the accountPublicKey of quorate key inspect.")
    private String account = "";

    @Option(names = "--stake", required = true, paramLabel = "N", description = "Amount to add to the account's stake.")
    private long stake;

    @Option(
            names = "--reference",
            defaultValue = "",
            paramLabel = "TEXT",
            description = "Distinguishes repeated grants of the same amount to the same account.")
    private String reference = "";

    @Mixin
    private final ClientOptions node = new ClientOptions();

    @Mixin
    private final AccountOptions keys = new AccountOptions();

    @Mixin
    private final SchemeOption scheme = new SchemeOption();

    public GrantCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        GrantStake grant = grant();
        RpcClient client = node.client();
        Optional<GrantState> state = find(client, grant);
        if (keys.isGiven()) {
            AccountClient signer = new AccountClient(client, keys.account(terminal, scheme.scheme()));
            if (state.isEmpty()
                    || isMissing(state.get(), signer.account().publicKey().address())) {
                var unused = signer.submit(grant);
                state = find(client, grant);
            }
        }
        GrantState shown = state.orElseThrow(
                () -> OperatorException.failure("no validator has signed this grant: sign it with --base-path DIR"));
        if (!node.printed(shown, terminal)) {
            show(shown);
        }
        return 0;
    }

    private GrantStake grant() {
        PublicKey key = OperatorException.check(
                "--account " + account + ": ", () -> PublicKey.fromHex(account).address());
        return OperatorException.check(
                "validator grant: ", () -> new GrantStake(id(key, stake, reference), key, new VotingPower(stake)));
    }

    /** Derived from the arguments, so that operators do not have to exchange an id. */
    private static Bytes id(PublicKey account, long stake, String reference) {
        String text = "grant " + account.toHex() + " " + stake + " " + reference;
        byte[] hash = Sha256.hash(text.getBytes(StandardCharsets.UTF_8)).toBytes();
        return Bytes.of(Arrays.copyOf(hash, Grant.ID_BYTES));
    }

    private static Optional<GrantState> find(RpcClient client, GrantStake grant) throws InterruptedException {
        return client.typed("consensus.grant", ignored -> {
            try {
                return Optional.of(client.tryCall(
                        "consensus.grant", Json.object().put("id", grant.id().toString()), GrantState.class));
            } catch (RpcErrorException e) {
                if (e.code() == ErrorCode.NOT_FOUND.number()) {
                    return Optional.empty();
                }
                throw e;
            }
        });
    }

    private static boolean isMissing(GrantState state, PublicKey signer) {
        boolean executed = state.executed();
        return !executed
                && state.signed().stream().noneMatch(voter -> voter.account().equals(signer));
    }

    private void show(GrantState state) {
        if (state.executed()) {
            terminal.show("granted: account " + account + " has this stake, and may join:"
                    + " quorate validator join --name NAME --base-path DIR --passphrase-file FILE");
            return;
        }
        terminal.show("a grant of " + stake + " to account " + account + " is pending: signed by voting power "
                + state.power() + ", quorum " + state.quorumPower());
        terminal.show("signed:   " + names(state.signed()));
        terminal.show("missing:  " + names(state.missing()));
        terminal.show("The remaining operators must run the same command until a quorum has signed:");
        terminal.show("  quorate validator grant --account " + account + " --stake " + stake
                + (reference.isEmpty() ? "" : " --reference '" + reference + "'")
                + " --base-path DIR --passphrase-file FILE");
    }

    private static String names(List<Voter> voters) {
        return voters.stream()
                .map(voter -> voter.name().orElse("account " + voter.account()))
                .collect(Collectors.joining(", "));
    }
}
