package io.quorate.cli.approvals;

import io.quorate.api.rpc.BuiltInAnswers.Instance;
import io.quorate.chain.module.Names;
import io.quorate.cli.options.PolicyOption;
import io.quorate.cli.rpc.NodeOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.Approver;
import io.quorate.client.Policy;
import io.quorate.client.QuorateClient;
import io.quorate.modules.statements.VoterKey;
import io.quorate.node.config.Chains;
import io.quorate.node.config.FileErrors;
import io.quorate.node.config.OperatorException;
import io.quorate.protocol.types.ChainId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate policy create}: approvals.md, Policies. */
@Command(
        name = "create",
        header = "Write a policy from the chain's instances to standard output, for review.",
        description = "%nBy default the approvers are all instances with an SSH key, in one group for each member."
                + " Instances with other keys are often programs, so they are included only by name.%n%nThe keys are"
                + " the node's word. Confirm each fingerprint with its owner before you rely on the policy.%n",
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate policy create --min-groups 3 > policy.json",
            "  quorate policy create --group acme/ann,acme/ben --group acme/cleo > policy.json",
            "  quorate policy create --add-to policy.json --instances acme/dan"
        })
final class CreatePolicyCommand implements Callable<Integer> {
    private static final int MAX_NAMES_LEFT_OUT = 10;

    private final Terminal terminal;

    @Option(
            names = "--instances",
            split = ",",
            paramLabel = "ID",
            description = "Take these instances. Each joins the group of its member.")
    private List<String> instances = List.of();

    @Option(
            names = "--group",
            paramLabel = "ID,ID...",
            description = "Take these instances as one group. May be repeated.")
    private List<String> namedGroups = List.of();

    @Option(
            names = "--add-to",
            paramLabel = "FILE",
            description =
                    "Change this policy file instead of printing a new one. An approver whom it has already gets their current key, and their other keys end now.")
    private Optional<Path> addTo = Optional.empty();

    @Option(names = "--min-groups", paramLabel = "K", description = "Number of groups that must approve. Default: all.")
    private Optional<Integer> minGroups = Optional.empty();

    @Option(
            names = "--per-group",
            paramLabel = "N",
            description = "Number of signatures with which a group approves. Default: 1.")
    private Optional<Integer> perGroup = Optional.empty();

    @Option(names = "--chain", paramLabel = "GENESIS|NAME", description = "Fail unless the node is on this chain.")
    private Optional<String> genesis = Optional.empty();

    @Mixin
    private final NodeOptions node = new NodeOptions();

    CreatePolicyCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        boolean isChosen = !instances.isEmpty() || !namedGroups.isEmpty();
        if (addTo.isPresent() && !isChosen) {
            throw OperatorException.usage("--add-to requires --instances or --group");
        }
        Optional<Policy> base = addTo.map(file -> PolicyOption.read("--add-to", file));
        RpcClient client = node.client();
        ChainId chain = client.typed("system.get_state", QuorateClient::chain);
        requireChain("--chain", genesis.map(name -> Chains.load(name).chain()), chain);
        requireChain("--add-to", base.map(Policy::chain), chain);

        List<List<Approver>> groups = new ArrayList<>();
        base.ifPresent(policy -> policy.groups().forEach(group -> groups.add(new ArrayList<>(group))));
        for (String group : namedGroups) {
            groups.add(named(client, List.of(group.split(",", -1))));
        }
        for (Approver approver : isChosen ? named(client, instances) : withSshKeys(client)) {
            List<Approver> group = groupOf(approver, groups);
            Optional<Approver> known =
                    base.flatMap(policy -> policy.approver(approver.name())).filter(group::contains);
            if (known.isPresent()) {
                group.set(
                        group.indexOf(known.get()),
                        withNewKey(known.get(), approver.keys().get(0).key()));
            } else {
                group.add(approver);
            }
        }
        Policy policy = OperatorException.check(
                "",
                () -> new Policy(
                        chain,
                        groups,
                        minGroups.or(() -> base.map(Policy::minGroups)).orElse(groups.size()),
                        perGroup.or(() -> base.map(Policy::perGroup)).orElse(1),
                        base.flatMap(Policy::trusted)));
        String json = policy.toJson().toPrettyString();
        if (addTo.isPresent()) {
            Path file = addTo.get();
            FileErrors.explain("cannot write " + file, () -> Files.writeString(file, json + "\n"));
            terminal.show("changed " + file);
        } else {
            terminal.print(json);
        }
        describe(policy, base);
        return 0;
    }

    /** The earlier keys stay for the votes that they have signed. */
    private static Approver withNewKey(Approver approver, VoterKey current) {
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        if (approver.keys().stream().anyMatch(key -> key.key().equals(current) && !key.hasEndedAt(now))) {
            throw OperatorException.failure("the policy already has the current key of " + approver.name());
        }
        return OperatorException.check("", () -> {
            List<Approver.Key> keys = new ArrayList<>();
            for (Approver.Key key : approver.keys()) {
                keys.add(key.hasEndedAt(now) ? key : new Approver.Key(key.key(), key.validFrom(), Optional.of(now)));
            }
            keys.add(new Approver.Key(current, Optional.empty(), Optional.empty()));
            return new Approver(approver.name(), keys);
        });
    }

    private static void requireChain(String option, Optional<ChainId> expected, ChainId actual) {
        if (expected.isPresent() && !expected.get().equals(actual)) {
            throw OperatorException.usage("the node is on another chain than " + option + " names: check --rpc");
        }
    }

    private static List<Approver> named(RpcClient client, List<String> names) throws InterruptedException {
        List<Approver> approvers = new ArrayList<>();
        for (String name : names) {
            Instance instance = RegisteredInstances.named(client, name);
            if (instance.revoked()) {
                throw OperatorException.failure(
                        instance.instanceId() + " is revoked: leave it out, or let its member register a new key");
            }
            approvers.add(approver(instance));
        }
        return approvers;
    }

    private List<Approver> withSshKeys(RpcClient client) throws InterruptedException {
        List<Instance> active = RegisteredInstances.active(client);
        if (active.stream().noneMatch(Instance::ssh)) {
            throw OperatorException.failure("no instance has an SSH key: register approvers with quorate instance"
                    + " register NAME --ssh-key FILE.pub, or name others with --instances");
        }
        List<String> others = active.stream()
                .filter(each -> !each.ssh())
                .map(Instance::instanceId)
                .toList();
        if (!others.isEmpty()) {
            int shown = Math.min(others.size(), MAX_NAMES_LEFT_OUT);
            terminal.messages()
                    .show("left out for lack of an SSH key (see --instances): "
                            + String.join(", ", others.subList(0, shown))
                            + (shown < others.size() ? " and " + (others.size() - shown) + " more" : ""));
        }
        return active.stream()
                .filter(Instance::ssh)
                .map(CreatePolicyCommand::approver)
                .toList();
    }

    private static Approver approver(Instance instance) {
        return OperatorException.check(
                "", () -> new Approver(instance.instanceId(), RegisteredInstances.key(instance)));
    }

    /** The group that has the approver, or else the approver's member. It is added if there is none. */
    private static List<Approver> groupOf(Approver approver, List<List<Approver>> groups) {
        for (List<Approver> group : groups) {
            if (group.stream().anyMatch(other -> other.name().equals(approver.name()))) {
                return group;
            }
        }
        Optional<String> member = Names.member(approver.name());
        List<List<Approver>> own = groups.stream()
                .filter(group -> group.stream()
                        .anyMatch(other -> Names.member(other.name()).equals(member)))
                .toList();
        if (own.size() > 1) {
            throw OperatorException.usage("the member of " + approver.name()
                    + " has approvers in several groups: list all groups with --group, or edit the policy");
        }
        if (!own.isEmpty()) {
            return own.get(0);
        }
        List<Approver> added = new ArrayList<>();
        groups.add(added);
        return added;
    }

    private void describe(Policy policy, Optional<Policy> base) {
        Terminal messages = terminal.messages();
        for (int i = 0; i < policy.groups().size(); i++) {
            for (Approver approver : policy.groups().get(i)) {
                List<VoterKey> before = base.flatMap(old -> old.approver(approver.name())).stream()
                        .flatMap(old -> old.keys().stream())
                        .map(Approver.Key::key)
                        .toList();
                for (Approver.Key key : approver.keys()) {
                    String remark =
                            key.validUntil().map(end -> " (until " + end + ")").orElse("")
                                    + (base.isPresent() && !before.contains(key.key()) ? " (new)" : "");
                    messages.printf(
                            "group %-3d %-24s %s%s",
                            i + 1, approver.name(), key.key().fingerprint(), remark);
                }
            }
        }
        messages.printf(
                "An approval needs %d of %d groups, each with %d or more signatures.",
                policy.minGroups(), policy.groups().size(), policy.perGroup());
        messages.print("These keys are the node's word. Confirm each fingerprint with its owner over another channel:"
                + " ssh-keygen -l -f FILE.pub prints it.");
    }
}
