package io.quorate.chain.governance;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.members.MemberFailures;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.RejectedException;
import io.quorate.chain.module.Result;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.MembersProto;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.staking.StakingContext;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.store.TableStore;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ValidatorSet;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** The chain's module "governance": its schema, its calls, and its upkeep when an epoch ends. Stateless. */
public final class Governance {
    public static final String MODULE = "governance";

    /** The prefix of the names of this module's events. */
    public static final String EVENTS = MODULE + ".";

    /** How far ahead of the block's time an owner request or a proposal may expire. */
    public static final Duration MAX_LIFETIME = Duration.ofDays(30);

    public static final ModuleSchema<?, ?, ?, ?> SCHEMA = ModuleSchema.of(
                    MODULE,
                    1,
                    Empty.getDefaultInstance(),
                    GovernanceProto.Call.getDefaultInstance(),
                    GovernanceProto.Result.getDefaultInstance(),
                    Empty.getDefaultInstance())
            .withTables(
                    Proposals.STATES,
                    Proposals.CONTENTS,
                    Proposals.APPROVALS,
                    Configuration.CURRENT,
                    Configuration.PENDING,
                    Configuration.PAST,
                    Configuration.MODULES,
                    Configuration.UPGRADE)
            .withFailures(GovernanceFailures.all());

    /** A call that was decoded and checked without state. */
    public interface Call {
        /**
         * Executes the call.
         *
         * @param onFailure changes that stay if the transaction fails
         */
        Result execute(StakingContext context, ModuleChecks modules, Overlay onFailure);
    }

    private Governance() {}

    /** The call with which an operator key says that its member has installed the upgrade of this proposal. */
    public static Operation declareReady(Hash proposal) {
        GovernanceProto.Call.Builder call = GovernanceProto.Call.newBuilder();
        call.getDeclareReadyBuilder().setProposal(Proposals.bytes(proposal));
        return Operation.of(MODULE, call.build());
    }

    /**
     * Decodes a call.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Call decode(ByteString encoded) {
        GovernanceProto.Call call = Encoding.decodeStrictly(GovernanceProto.Call.getDefaultInstance(), encoded);
        return switch (call.getKindCase()) {
            case OWNER_REQUEST -> {
                GovernanceProto.OwnerRequest request =
                        OwnerRequests.decode(call.getOwnerRequest().getRequest());
                yield (context, modules, onFailure) -> Result.of(
                        MODULE, new OwnerRules(context, modules, request).execute(call.getOwnerRequest(), onFailure));
            }
            case DECLARE_READY -> {
                Hash proposal = Proposals.id(call.getDeclareReady().getProposal());
                yield (context, modules, onFailure) -> {
                    Upgrades.declareReady(context, operatorsMember(context), proposal);
                    return Result.of(MODULE, GovernanceProto.Result.getDefaultInstance());
                };
            }
            case KIND_NOT_SET -> throw new IllegalArgumentException("the call is empty");
        };
    }

    /**
     * The signed request in an encoded operation; empty if it holds none that is well formed. It may not be authentic.
     */
    public static Optional<GovernanceProto.SignedOwnerRequest> signedRequest(byte[] operation) {
        if (!Operation.isFor(MODULE, operation)) {
            return Optional.empty();
        }
        try {
            GovernanceProto.SignedOwnerRequest signed = Encoding.decodeStrictly(
                            GovernanceProto.Call.getDefaultInstance(),
                            Operation.envelope(operation).getCall())
                    .getOwnerRequest();
            // This also refuses the empty request that a call of another kind yields.
            var _ = OwnerRequests.decode(signed.getRequest());
            return Optional.of(signed);
        } catch (IllegalArgumentException | RejectedException e) {
            return Optional.empty();
        }
    }

    /** The content of {@link #signedRequest}. */
    public static Optional<GovernanceProto.OwnerRequest> ownerRequest(byte[] operation) {
        return signedRequest(operation).map(signed -> OwnerRequests.decode(signed.getRequest()));
    }

    /** Applies pending parameters and settings, starts an upgrade that is ready, and deletes expired proposals. */
    public static void endEpoch(
            Overlay state, Genesis genesis, BlockContext block, ValidatorSet next, List<Event> events) {
        ParameterRules.endEpoch(state, genesis, block.epoch(), events);
        Upgrades.endEpoch(state, block.time(), next, events);
        ProposalRules.deleteExpired(state, block.time());
    }

    static TableStore tables(Overlay state) {
        return new TableStore(state, SCHEMA);
    }

    /** The member of the sender, which must be an operator key. */
    static MembersProto.Member operatorsMember(StakingContext context) {
        if (!context.sender().has(Role.OPERATOR)) {
            throw MemberFailures.NOT_AN_OPERATOR.reject();
        }
        return context.sender().member();
    }

    /** Requires that an expiry, in milliseconds, has not passed and is not too far ahead. */
    static void requireAlive(BlockTime time, long expiry, FailureReason expired) {
        long now = time.millis();
        if (expiry < now) {
            throw expired.reject();
        }
        if (expiry - now > MAX_LIFETIME.toMillis()) {
            throw GovernanceFailures.EXPIRY_TOO_FAR.reject(MAX_LIFETIME.toDays());
        }
    }

    /** Requires that a key has signed the statement of {@link KeyPossession}, and returns the whole key. */
    static PublicKey requirePossession(
            StakingContext context, ByteString key, ByteString proof, String member, PublicKey owner, Role role) {
        context.chargeSignatures(2); // the key and its proof
        if (!context.rules().schemes().verifies(role, key, KeyPossession.statement(member, owner, role), proof)) {
            throw MemberFailures.INVALID_PROOF.reject(Members.key(key).address());
        }
        return Members.key(key);
    }

    /** An event of this module, from the names and values of its fields in turn. */
    static Event event(String name, String... fields) {
        TreeMap<String, String> sorted = new TreeMap<>();
        for (int at = 0; at < fields.length; at += 2) {
            sorted.put(fields[at], fields[at + 1]);
        }
        return new Event(EVENTS + name, sorted);
    }

    static void require(boolean holds, String problem) {
        if (!holds) {
            throw new IllegalArgumentException(problem);
        }
    }
}
