package io.quorate.chain.governance;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import io.quorate.chain.members.MemberFailures;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Sender;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.chain.proto.MembersProto;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.chain.proto.MembersProto.RegisterInstance;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.staking.StakingContext;
import io.quorate.crypto.signature.PublicKey;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The calls of the chain's module "members": an operator key registers and revokes its member's instances. */
public final class InstanceKeyRules {
    public static final int MAX_PREFIXES = 8;
    public static final int MAX_PREFIX_BYTES = 64;

    private InstanceKeyRules() {}

    /** The call that revokes the key of an instance, by its full name. */
    public static Operation revoke(String instance) {
        MembersProto.Call.Builder call = MembersProto.Call.newBuilder();
        call.getRevokeInstanceBuilder().setName(instance);
        return Operation.of(Members.MODULE, call.build());
    }

    /** Whether an encoded operation is a revocation. It may be malformed. */
    public static boolean isRevocation(byte[] operation) {
        try {
            return Operation.isFor(Members.MODULE, operation)
                    && parse(Operation.envelope(operation).getCall()).hasRevokeInstance();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Returns the prefixes of an instance.
     *
     * @throws IllegalArgumentException if they are too many or too long
     */
    public static List<String> requirePrefixes(List<String> prefixes) {
        Governance.require(
                prefixes.size() <= MAX_PREFIXES
                        && prefixes.stream().allMatch(prefix -> Encoding.utf8(prefix).length <= MAX_PREFIX_BYTES),
                "an instance has at most " + MAX_PREFIXES + " prefixes of " + MAX_PREFIX_BYTES + " bytes");
        return prefixes;
    }

    private static MembersProto.Call parse(ByteString encoded) {
        return Encoding.decodeStrictly(MembersProto.Call.getDefaultInstance(), encoded);
    }

    /**
     * Decodes a call, and returns what executes it.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Function<StakingContext, Result> decode(ByteString encoded) {
        MembersProto.Call call = parse(encoded);
        String name = Names.requireFull(
                "an instance",
                call.hasRegisterInstance()
                        ? call.getRegisterInstance().getName()
                        : call.getRevokeInstance().getName());
        BiConsumer<StakingContext, Member> change =
                call.hasRegisterInstance() ? registration(call.getRegisterInstance()) : revocation(name);
        return context -> {
            Member member = Governance.operatorsMember(context);
            if (!context.sender().owns(name)) {
                throw MemberFailures.FOREIGN_NAME.reject(name, member.getName());
            }
            change.accept(context, member);
            return Result.of(Members.MODULE, Empty.getDefaultInstance());
        };
    }

    private static BiConsumer<StakingContext, Member> registration(RegisterInstance call) {
        var _ = Members.key(call.getKey());
        requirePrefixes(call.getPrefixesList());
        return (context, member) -> {
            PublicKey key = Governance.requirePossession(
                    context,
                    call.getKey(),
                    call.getProof(),
                    member.getName(),
                    Members.key(member.getOwner()),
                    Role.INSTANCE);
            context.registry().registerInstance(call.getName(), key, call.getPrefixesList());
        };
    }

    private static BiConsumer<StakingContext, Member> revocation(String name) {
        return (context, member) -> {
            Sender key =
                    context.members().instance(name).orElseThrow(() -> MemberFailures.UNKNOWN_INSTANCE.reject(name));
            context.registry().revokeKey(member.getName(), key.address());
        };
    }
}
