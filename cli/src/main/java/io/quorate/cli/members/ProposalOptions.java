package io.quorate.cli.members;

import com.google.protobuf.ByteString;
import io.quorate.api.governance.SettingsBase;
import io.quorate.api.rpc.GovernanceAnswers.ChainParameters;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of every command that makes a proposal, and approves it for an owner. */
public final class ProposalOptions {
    @Option(
            names = "--expires-in",
            paramLabel = "TIME",
            description = "Lifetime of the proposal, at most 720h. Default: 168h.")
    private Optional<String> lifetime = Optional.empty();

    @Mixin
    private final OwnerOptions owner = new OwnerOptions();

    private Optional<ChainParameters> parameters = Optional.empty();

    /** The parameters and settings on which the proposal is built. The node is asked only once. */
    public ChainParameters parameters() throws InterruptedException {
        if (parameters.isEmpty()) {
            parameters = Optional.of(owner.client().parameters());
        }
        return parameters.orElseThrow();
    }

    /** The node that the options name. */
    public RpcClient client() {
        return owner.client().client();
    }

    /** Signs and submits a new proposal, or writes the request for an offline owner. Returns the exit status. */
    public int propose(List<Action> actions, Terminal terminal) throws InterruptedException {
        byte[] salt = new byte[Proposals.SALT_BYTES];
        new SecureRandom().nextBytes(salt);
        Proposal proposal = Proposal.newBuilder()
                .addAllActions(actions)
                .setSalt(ByteString.copyFrom(salt))
                .setExpiry(OwnerOptions.expiry("--expires-in", lifetime, Proposals.DEFAULT_LIFETIME)
                        .millis())
                .build();
        return owner.approve(
                terminal,
                SettingsBase.replacedBy(actions).isEmpty()
                        ? proposal
                        : SettingsBase.of(parameters()).stamp(proposal));
    }

    /** The options that choose the node and the form of the output. */
    public ClientOptions node() {
        return owner.node();
    }
}
