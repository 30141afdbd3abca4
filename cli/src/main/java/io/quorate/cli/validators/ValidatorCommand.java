package io.quorate.cli.validators;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ConsensusAnswers.Health;
import io.quorate.api.rpc.ConsensusAnswers.OtherAccount;
import io.quorate.api.rpc.ConsensusAnswers.Stake;
import io.quorate.api.rpc.ConsensusAnswers.ValidatorLine;
import io.quorate.api.rpc.ConsensusAnswers.Validators;
import io.quorate.api.rpc.InstanceAnswers.Identity;
import io.quorate.api.rpc.MemberAnswers.MemberDetails;
import io.quorate.api.rpc.MemberAnswers.MemberLine;
import io.quorate.chain.module.Operation;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.chain.staking.ValidatorStatus;
import io.quorate.cli.members.GovernanceClient;
import io.quorate.cli.members.OwnerOptions;
import io.quorate.cli.options.CommandGroup;
import io.quorate.cli.options.Force;
import io.quorate.cli.options.OperatorKeyOptions;
import io.quorate.cli.options.SchemeOption;
import io.quorate.cli.options.SignerProofFile;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.ExpectedChain;
import io.quorate.cli.rpc.PendingText;
import io.quorate.cli.rpc.QuorumOutlook;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Terminal;
import io.quorate.cli.transactions.SigningClient;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.health.FindingCode;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate validator}: shows the validators, and submits a validator's requests to join, leave or unjail. */
@Command(
        name = "validator",
        addMethodSubcommands = false,
        header = "Manage the validator set: status, join, leave and unjail.",
        synopsisSubcommandLabel = "COMMAND",
        description =
                "%nChanges take effect at the end of an epoch. The node's operator key signs join and unjail, the member's owner key signs leave. Stake comes from quorate proposal.%n",
        footer = {
            "",
            "Examples:",
            "  quorate validator status",
            "  quorate validator join --base-path /var/lib/quorate",
            "  quorate validator unjail --base-path /var/lib/quorate"
        })
public final class ValidatorCommand implements CommandGroup {
    private static final Columns TABLE = new Columns("%-16s %-16s %12s %12s %12s %11s %5s  %s");

    private final Terminal terminal;

    public ValidatorCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Command(
            name = "status",
            header = "Show the validators: power, weight, reputation, age and status.",
            footer = {"", "Example:", "  quorate validator status"})
    int status(@Mixin ClientOptions node) throws InterruptedException {
        RpcClient client = node.client();
        Validators result = client.call("consensus.validators", Validators.class);
        if (node.printed(result, terminal)) {
            return 0;
        }
        Health health = client.call("consensus.health", Health.class);
        if (!health.finalizing()) {
            terminal.show("as of block " + health.finalizedHeight() + ", which may be stale: see quorate diagnose");
        }
        terminal.show(
                "epoch " + result.epoch() + ", power " + result.totalPower() + ", quorum " + result.quorumPower());
        TABLE.print(terminal, "name", "status", "power", "weight", "stake", "reputation", "age", "status changes in");
        result.validators().forEach(each -> show(each.stake(), each.power().toString(), Long.toString(each.weight())));
        result.others().forEach(each -> show(each.stake(), "-", "-"));
        return 0;
    }

    private void show(Stake stake, String power, String weight) {
        String account = stake.account().map(PublicKey::toHex).orElse("");
        TABLE.print(
                terminal,
                stake.name()
                        .filter(name -> !name.isEmpty())
                        .orElse(account.substring(0, Math.min(8, account.length()))),
                stake.status().orElse("-"),
                power,
                weight,
                stake.stake().map(String::valueOf).orElse("-"),
                percent(stake.reputation()),
                percent(stake.age()),
                stake.changesIn().map(epoch -> "epoch " + epoch).orElse(""));
    }

    private static String percent(Optional<Integer> basisPoints) {
        return basisPoints.map(value -> value / 100 + "%").orElse("-");
    }

    @Command(
            name = "join",
            header = "Request to join the validator set with the member's stake.",
            footer = {"", "Example:", "  quorate validator join --base-path /var/lib/quorate"})
    int join(
            @Mixin ClientOptions node,
            @Mixin ExpectedChain expected,
            @Mixin OperatorKeyOptions keys,
            @Mixin SchemeOption scheme,
            @Option(
                            names = "--proof",
                            paramLabel = "FILE",
                            description = "Join with a key at a signer: a file from quorate signer prove --for join.")
                    Optional<Path> proofFile,
            @Mixin Force force)
            throws InterruptedException {
        SigningClient operator = new SigningClient(node.client(), keys.operator(terminal, scheme.scheme()));
        MemberLine member = memberOf(operator);
        force.accept(harmOfJoining(operator.client(), member.name()), terminal);
        PublicKey account = member.account();
        ChainId chain = operator.chain();
        SignerProofFile proof = proofFile
                .map(SignerProofFile::read)
                .orElseGet(() -> SignerProofFile.toJoin(keys.consensus(terminal, scheme.scheme()), chain, account));
        Operation join = StakingCalls.join(proof.key(), proof.proof());
        return printPending(node, operator, account, join, "the validator is active");
    }

    /** Only the member's own node shows that the validator will vote: it follows the chain, and is meant to vote. */
    private static List<String> harmOfJoining(RpcClient node, String member) throws InterruptedException {
        Health health = node.call("consensus.health", Health.class);
        boolean isReady = health.finalizing()
                && node.call("system.identity", Identity.class).member().equals(Optional.of(member))
                && health.findings().stream()
                        .anyMatch(finding -> Stream.of(FindingCode.NOT_JOINED, FindingCode.LEFT, FindingCode.JAILED)
                                .anyMatch(code -> code.label().equals(finding.code())));
        QuorumOutlook now = QuorumOutlook.of(node.call("consensus.validators", Validators.class), health);
        QuorumOutlook after = now.joinedBy(member, isReady);
        List<String> harms = new ArrayList<>();
        now.harmOf(after)
                .forEach(harm -> harms.add(harm + ": start the node of " + member
                        + " with --validator, let it catch up, and name it in --rpc"));
        harms.addAll(new GovernanceClient(node).harmToEpochs(now.size(), chain -> chain.withValidators(after.size())));
        return harms;
    }

    private static MemberLine memberOf(SigningClient operator) throws InterruptedException {
        return new GovernanceClient(operator.client())
                .findMember(operator.signer().publicKey())
                .map(MemberDetails::member)
                .orElseThrow(
                        () -> OperatorException.failure(
                                "the operator key "
                                        + operator.signer().publicKey().address()
                                        + " is not an active key of a member: see quorate member list; a new member must first be admitted with quorate proposal new --admit FILE --stake N"));
    }

    @Command(
            name = "leave",
            header = "Request to leave the validator set. Returning takes a proposal.",
            description = "%nThe member's owner signs the request. The member keeps its keys and its namespace.%n",
            footer = {"", "Example:", "  quorate validator leave --owner-key owner.json"})
    int leave(@Mixin OwnerOptions owner) throws InterruptedException {
        return owner.leave(terminal);
    }

    @Command(
            name = "unjail",
            header = "Request to rejoin after being jailed for an invalid proposal.",
            footer = {"", "Example:", "  quorate validator unjail --base-path /var/lib/quorate"})
    int unjail(
            @Mixin ClientOptions node,
            @Mixin ExpectedChain expected,
            @Mixin OperatorKeyOptions keys,
            @Mixin SchemeOption scheme,
            @Mixin Force force)
            throws InterruptedException {
        SigningClient operator = new SigningClient(node.client(), keys.operator(terminal, scheme.scheme()));
        MemberLine member = memberOf(operator);
        force.accept(harmOfJoining(operator.client(), member.name()), terminal);
        return printPending(node, operator, member.account(), StakingCalls.unjail(), "the validator is active again");
    }

    /** Submits a request that takes effect at the end of an epoch, and says which. */
    private int printPending(
            ClientOptions node, SigningClient operator, PublicKey stakeAccount, Operation request, String what)
            throws InterruptedException {
        SigningClient.Submitted done = operator.submit(request);
        ObjectNode answer = Json.of(done);
        Validators set = operator.client().call("consensus.validators", Validators.class);
        Optional<PublicKey> key = Optional.of(stakeAccount);
        // If the epoch has ended in the meantime, the change has begun.
        Optional<Epoch> epoch = Stream.concat(
                        set.validators().stream().map(ValidatorLine::stake),
                        set.others().stream().map(OtherAccount::stake))
                .filter(line -> line.account().equals(key))
                .findFirst()
                .flatMap(line -> effectiveEpoch(line, set.epoch()));
        epoch.ifPresent(number -> answer.put("epoch", number.number()));
        if (!node.printed(answer, terminal)) {
            terminal.show("final in block " + done.height() + ": " + what + " from " + describe(epoch, set));
        }
        return 0;
    }

    private static Optional<Epoch> effectiveEpoch(Stake account, Epoch current) {
        if (account.changesIn().isPresent()) {
            return account.changesIn();
        }
        boolean waits = Stream.of(ValidatorStatus.values())
                .filter(ValidatorStatus::isWaiting)
                .anyMatch(status -> status.label().equals(account.status().orElse("")));
        return waits ? Optional.empty() : Optional.of(current);
    }

    private static String describe(Optional<Epoch> from, Validators set) {
        String next = PendingText.nextEpoch(set, Instant.now());
        if (from.isEmpty()) {
            return "a later epoch (queued); the next is " + next;
        }
        return from.get().equals(set.epoch().next()) ? next : "epoch " + from.get();
    }
}
