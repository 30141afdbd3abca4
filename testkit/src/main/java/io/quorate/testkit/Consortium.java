package io.quorate.testkit;

import com.google.protobuf.ByteString;
import io.quorate.api.module.ClassPathModules;
import io.quorate.chain.governance.Configuration;
import io.quorate.chain.governance.Governance;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Sender;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.staking.ConsensusKeys;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.VotingPower;
import io.quorate.simulator.scheme.SimulatedScheme;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Acts for the members of a {@link MemoryChain}, with the owner requests and proposals that a real network needs.
 * Besides the operator key that has the member's name, each member has a second one that only this class uses, so that
 * a test may revoke the first. Not thread-safe.
 */
final class Consortium {
    private static final VotingPower STAKE = new VotingPower(100);

    private final MemoryChain chain;
    private long proposals;

    Consortium(MemoryChain chain) {
        this.chain = chain;
    }

    static Genesis.Member founder(SimulatedScheme scheme, String member) {
        return MemberFiles.founder(file(member, scheme::signerOf), STAKE);
    }

    private static MemberFile file(String member, Function<String, Signer> keys) {
        return MemberFiles.create(
                member,
                List.of(
                        Map.entry(Role.OWNER, keys.apply(ownerKey(member))),
                        Map.entry(Role.OPERATOR, keys.apply(member)),
                        Map.entry(Role.OPERATOR, keys.apply(reservedKey(member))),
                        Map.entry(Role.CONSENSUS, keys.apply("consensus key of " + member))),
                List.of());
    }

    private static String ownerKey(String member) {
        return "owner key of " + member;
    }

    private static String reservedKey(String member) {
        return "reserved operator key of " + member;
    }

    void registerInstance(String instance, List<String> prefixes) {
        String member = Names.member(Names.requireFull("an instance", instance)).orElseThrow();
        chain.send(
                reservedKey(member),
                KeyPossession.registerInstance(
                        instance,
                        chain.key(instance),
                        chain.key(ownerKey(member)).publicKey(),
                        prefixes));
    }

    void addOperatorKey(String member, String key) {
        OwnerAction.Builder action = OwnerAction.newBuilder();
        action.getAddKeyBuilder()
                .setRole(Role.OPERATOR)
                .setKey(OwnerRequests.newKey(
                        chain.key(key), member, chain.key(ownerKey(member)).publicKey(), Role.OPERATOR));
        chain.send(ownerKey(member), request(member, action));
    }

    void revokeKey(String key) {
        Sender.Active active = new Members(chain.state())
                .sender(chain.key(key).publicKey())
                .active()
                .orElseThrow(() -> new AssertionError("no member has an active key named " + key));
        OwnerAction.Builder action = OwnerAction.newBuilder();
        action.getRevokeKeyBuilder().setAddress(Members.bytes(active.address()));
        String member = active.member().getName();
        chain.send(ownerKey(member), request(member, action));
    }

    void admit(String member) {
        Action.Builder action = Action.newBuilder();
        action.getAdmitBuilder().setFile(file(member, chain::key));
        require(approve(proposal(action)));
    }

    void expel(String member) {
        Action.Builder action = Action.newBuilder();
        action.getExpelBuilder().setMember(member);
        require(approve(proposal(action)));
    }

    /** Fails the test if something was refused. */
    void require(Optional<Rejection> refusal) {
        if (refusal.isPresent()) {
            throw chain.failure(refusal.get());
        }
    }

    /**
     * Schedules an upgrade, lets it become due, and executes the block that applies it.
     *
     * @param settings empty to keep those in force
     * @return why the proposal failed or the upgrade was cancelled; empty if the module is in force
     */
    Optional<Rejection> upgrade(ChainModule<?, ?, ?, ?> module, Optional<ByteString> settings) {
        ModuleSchema<?, ?, ?, ?> schema = module.schema();
        List<ChainModule<?, ?, ?, ?>> before = chain.code();

        Action.Builder action = Action.newBuilder();
        GovernanceProto.Module.Builder entry = action.getScheduleUpgradeBuilder()
                .setName(schema.name() + "-" + schema.version())
                .setProtocolVersion(Configuration.PROTOCOL_VERSION)
                .addModulesBuilder()
                .setName(schema.name())
                .setVersion(schema.version());
        settings.ifPresent(entry::setSettings);
        Proposal proposal = proposal(action);
        Optional<Rejection> refusal = approve(proposal);
        if (refusal.isPresent()) {
            return refusal;
        }

        chain.install(Stream.concat(before.stream(), Stream.of(ClassPathModules.metered(module)))
                .toList());
        Operation ready = Governance.declareReady(Proposals.id(proposal));
        chain.lastBlockOfEpoch(validators()
                .map(member -> chain.transaction(reservedKey(member), ready))
                .toList());
        chain.block(MemoryChain.SECOND, List.of());
        Optional<Rejection> cancelled = chain.events().stream()
                .filter(event -> event.name().equals(Governance.EVENTS + "upgrade.cancelled"))
                .flatMap(event -> Stream.ofNullable(event.fields().get("reason")))
                .map(code -> new Rejection(code, "the upgrade was cancelled"))
                .findFirst();
        if (cancelled.isPresent()) {
            // The test may go on with a corrected module of the same version.
            chain.install(before);
        }
        return cancelled;
    }

    private Proposal proposal(Action.Builder action) {
        return Proposal.newBuilder()
                .addActions(action)
                .setSalt(ByteString.copyFrom(ByteBuffer.allocate(Proposals.SALT_BYTES)
                        .putLong(proposals++)
                        .array()))
                .setExpiry(chain.time().plus(Proposals.DEFAULT_LIFETIME).millis())
                .build();
    }

    /**
     * Lets all validators approve a proposal in one block, and returns why it failed, if it did. The block ends the
     * epoch, so that the power of an expelled validator does not count towards the quorum of the next proposal.
     */
    private Optional<Rejection> approve(Proposal proposal) {
        List<Transaction> approvals = validators()
                .map(member -> chain.transaction(
                        ownerKey(member),
                        request(member, OwnerAction.newBuilder().setApprove(proposal))))
                .toList();
        // The approvals after the quorum fail, because the proposal is closed by then.
        chain.lastBlockOfEpoch(approvals);
        GovernanceProto.ProposalState state =
                new Proposals(chain.state()).find(Proposals.id(proposal)).orElseThrow();
        return state.hasFailure()
                ? Optional.of(new Rejection(state.getFailure().getCode(), Proposals.message(state.getFailure())))
                : Optional.empty();
    }

    /** The names of the members in the validator set. */
    private Stream<String> validators() {
        return chain.validators().validators().stream()
                .map(validator ->
                        ConsensusKeys.validator(chain.state(), validator.key()).name());
    }

    /** The next request of a member's owner. */
    private Operation request(String member, OwnerAction.Builder action) {
        long sequence = new Members(chain.state())
                .find(member)
                .orElseThrow(() -> new AssertionError("the chain has no member " + member))
                .getSequence();
        return OwnerRequests.operation(OwnerRequests.sign(
                OwnerRequests.of(
                        MemoryChain.ID,
                        member,
                        sequence + 1,
                        chain.time().plus(Proposals.DEFAULT_LIFETIME),
                        List.of(action.build())),
                chain.key(ownerKey(member))));
    }
}
