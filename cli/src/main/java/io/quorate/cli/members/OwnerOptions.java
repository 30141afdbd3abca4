package io.quorate.cli.members;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.MemberAnswers.MemberDetails;
import io.quorate.api.rpc.MemberAnswers.MemberLine;
import io.quorate.api.text.Durations;
import io.quorate.chain.governance.Governance;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.OwnerRequest;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.cli.options.Force;
import io.quorate.cli.options.JsonFiles;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.BlockTime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/**
 * The options of every command that makes an owner request: it is signed and submitted at once, or written to a file.
 */
public final class OwnerOptions {
    /** A node that withholds a request cannot keep it for a moment of its choice. */
    private static final Duration LIFETIME_IF_SUBMITTED = Duration.ofMinutes(5);

    private static final Duration LIFETIME_OF_FILE = Duration.ofDays(7);

    @Mixin
    private final OwnerKeyOptions key = new OwnerKeyOptions();

    @Option(
            names = "--member",
            paramLabel = "NAME",
            description = "The requesting member. Default: that of the owner key.")
    private Optional<String> member = Optional.empty();

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Write the unsigned request to a new file, for quorate member sign. Requires --member.")
    private Optional<Path> out = Optional.empty();

    @Option(
            names = "--valid-for",
            paramLabel = "TIME",
            description = "Lifetime of the request, at most 720h. Default: 168h with --out, else 5m.")
    private Optional<String> validFor = Optional.empty();

    @Option(
            names = "--sequence",
            paramLabel = "N",
            description = "The sequence number, to write several files in advance. Default: the owner's next.")
    private Optional<Long> sequence = Optional.empty();

    @Mixin
    private final Force force = new Force();

    @Mixin
    private final ClientOptions node = new ClientOptions();

    ClientOptions node() {
        return node;
    }

    GovernanceClient client() {
        return new GovernanceClient(node.client());
    }

    /** Asks that the member's validator leaves the set. */
    public int leave(Terminal terminal) throws InterruptedException {
        OwnerAction.Builder action = OwnerAction.newBuilder();
        action.getLeaveBuilder();
        return request(terminal, asking -> List.of(action.build()));
    }

    /** Approves a proposal for one owner, or for several with development keys. Returns the exit status. */
    int approve(Terminal terminal, Proposal proposal) throws InterruptedException {
        if (admitsDevelopmentKeys(proposal) && !client().isDevelopmentChain()) {
            throw OperatorException.failure(
                    "nothing was signed: the member to be admitted has the public development keys, and this is not a development chain; ask for a file from quorate member new --name NAME");
        }
        List<OwnerAction> approval =
                List.of(OwnerAction.newBuilder().setApprove(proposal).build());
        Map<String, Signer> owners = key.severalDevelopmentOwners();
        if (owners.isEmpty()) {
            requireOneWayToSign();
            return request(terminal, asking -> approval, review(proposal, terminal));
        }
        if (member.isPresent() || out.isPresent() || sequence.isPresent()) {
            throw OperatorException.usage(
                    "--member, --out and --sequence are for the request of one owner: remove them, or name only one");
        }
        GovernanceClient client = client();
        RequestSubmission submission = new RequestSubmission(client, node, review(proposal, terminal), terminal);
        List<RequestFile> signed = new ArrayList<>();
        for (Map.Entry<String, Signer> owner : owners.entrySet()) {
            Optional<MemberDetails> found = client.findMember(owner.getValue().publicKey());
            if (found.isPresent() && found.get().member().power().units() > 0) {
                signed.add(unsigned(found.get(), LIFETIME_IF_SUBMITTED, asking -> approval)
                        .signedBy(owner.getValue()));
            } else {
                terminal.messages().print(owner.getKey() + " has no voting power on this chain, and does not approve");
            }
        }
        if (signed.isEmpty()) {
            throw OperatorException.failure(
                    "none of these development keys can approve: check --scheme, and see quorate member list");
        }
        submission.check(signed.getFirst(), force);
        return submission.submitApprovals(Proposals.id(proposal), signed);
    }

    /** The node key shows this in every scheme, because it is always an Ed25519 key. */
    private static boolean admitsDevelopmentKeys(Proposal proposal) {
        return proposal.getActionsList().stream()
                .flatMap(action -> MemberFiles.keys(action.getAdmit().getFile(), Role.NODE).stream())
                .anyMatch(key -> DevelopmentKeys.isDevelopmentKey(SignatureSchemes.ed25519(), key));
    }

    /** Makes a request with the actions for the member that asks. Returns the exit status. */
    int request(Terminal terminal, Function<MemberLine, List<OwnerAction>> actions) throws InterruptedException {
        requireOneWayToSign();
        return request(terminal, actions, ProposalReview.NONE);
    }

    private int request(Terminal terminal, Function<MemberLine, List<OwnerAction>> actions, ProposalReview review)
            throws InterruptedException {
        GovernanceClient client = client();
        if (out.isPresent()) {
            force.accept(review.conflicts(), terminal);
            RequestFile request = unsigned(client.member(member.orElseThrow()), LIFETIME_OF_FILE, actions);
            Force.warn(RequestHarms.of(client.client(), request.decoded(), terminal), terminal);
            write(request, out.get(), terminal);
            return 0;
        }
        Signer owner = key.load(terminal);
        MemberDetails asking = member.isPresent() ? client.member(member.get()) : client.member(owner.publicKey());
        if (!asking.member().owner().equals(owner.publicKey().address())) {
            throw OperatorException.failure("the key " + owner.publicKey().address()
                    + " is not the owner key of member " + asking.member().name() + ", which is "
                    + asking.member().owner());
        }
        RequestFile request = unsigned(asking, LIFETIME_IF_SUBMITTED, actions);
        RequestSubmission submission = new RequestSubmission(client, node, review, terminal);
        submission.check(request, force);
        return submission.submit(key.sign(request, owner, terminal));
    }

    private void requireOneWayToSign() {
        if (key.isGiven() == out.isPresent() || (out.isPresent() && member.isEmpty())) {
            throw OperatorException.usage(
                    "either sign now with --owner-key FILE, or write the request for an offline owner with --member NAME --out FILE");
        }
    }

    private ProposalReview review(Proposal proposal, Terminal terminal) throws InterruptedException {
        return ProposalReview.beforeApproval(
                client(), OperatorException.check("", () -> wellFormed(proposal)), terminal);
    }

    private static Proposal wellFormed(Proposal proposal) {
        Proposals.checkForm(proposal);
        return proposal;
    }

    private RequestFile unsigned(
            MemberDetails asking, Duration fallback, Function<MemberLine, List<OwnerAction>> actions) {
        BlockTime expiry = expiry("--valid-for", validFor, fallback);
        MemberLine line = asking.member();
        OwnerRequest request = OperatorException.check(
                "",
                () -> OwnerRequests.of(
                        asking.chainId(),
                        member.orElse(line.name()),
                        sequence.orElse(line.nextSequence()),
                        expiry,
                        actions.apply(line)));
        key.checkChain(request);
        return RequestFile.of(request);
    }

    /**
     * The block time at which a lifetime ends that begins now, by this machine's clock. With a time from the node, that
     * node could obtain a signature that stays valid for weeks.
     */
    static BlockTime expiry(String option, Optional<String> given, Duration fallback) {
        Duration lifetime = given.map(
                        text -> OperatorException.check(option + ": \"" + text + "\" ", () -> Durations.parse(text)))
                .orElse(fallback);
        if (lifetime.isZero() || lifetime.compareTo(Governance.MAX_LIFETIME) > 0) {
            throw OperatorException.usage(
                    option + ": must be positive, and at most " + Durations.format(Governance.MAX_LIFETIME));
        }
        // The chain measures from a block's time, which lags this machine's clock.
        Duration longest = Governance.MAX_LIFETIME.minus(LIFETIME_IF_SUBMITTED);
        return new BlockTime(System.currentTimeMillis()).plus(lifetime.compareTo(longest) > 0 ? longest : lifetime);
    }

    private void write(RequestFile request, Path file, Terminal terminal) {
        JsonFiles.write(file, request);
        ObjectNode answer = Json.object().put("file", file.toString());
        OwnerAction first = request.decoded().getActions(0);
        if (first.hasApprove()) {
            answer.put("id", Proposals.id(first.getApprove()).toHex());
        }
        request.words().forEach(answer.putArray("text")::add);
        if (!node.printed(answer, terminal)) {
            request.words().forEach(terminal::show);
            terminal.show("wrote the unsigned request. Where the owner key is, run: quorate member sign " + file
                    + " --owner-key FILE --out signed.json");
        }
    }
}
