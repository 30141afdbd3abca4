package io.quorate.node.rpc.methods;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.AsOf;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.MemberAnswers.KeyLine;
import io.quorate.api.rpc.MemberAnswers.MemberDetails;
import io.quorate.api.rpc.MemberAnswers.MemberLine;
import io.quorate.api.rpc.MemberAnswers.MemberList;
import io.quorate.api.rpc.MemberAnswers.Storage;
import io.quorate.api.text.Quoted;
import io.quorate.chain.members.Balances;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Payer;
import io.quorate.chain.members.Sender;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.chain.staking.MemberStake;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.health.StandingText;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The methods {@code member.list} and {@code member.get}. */
record MemberMethods(NodeService node, StateReads reads) {
    @RpcFunction(value = "member.list", scope = Scope.READ, errors = ErrorCode.STALE)
    @Doc("The members of the chain.")
    CompletableFuture<RpcAnswer<MemberList>> list(ReadOptions options, Arguments call) {
        return reads.read(options, call.caller(), (state, asOf) -> {
            ValidatorSet set = reads.setAfter(asOf);
            Balances balances = node.chain().balances(state);
            return new MemberList(
                    new Members(state)
                            .all().stream()
                                    .map(member -> line(state, set, member, storage(balances, member, asOf)))
                                    .toList(),
                    asOf);
        });
    }

    @RpcFunction(
            value = "member.get",
            scope = Scope.READ,
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STALE})
    @Doc("A member with its keys and instances, by its name or by one of its active keys.")
    CompletableFuture<RpcAnswer<MemberDetails>> get(
            @Doc("the member's name") @Values(min = 1, max = 64) Optional<String> name,
            @Doc("an owner, operator, node or instance key, or its address") Optional<PublicKey> key,
            @Doc("number of keys to skip") @Values(min = 0, max = Integer.MAX_VALUE, fallback = "0") int offset,
            @Doc("maximum number of keys") @Values(min = 0, max = 500, fallback = "100") int limit,
            ReadOptions options,
            Arguments call)
            throws RpcException {
        if (name.isPresent() == key.isPresent()) {
            throw Arguments.invalid("name", "or key must be given, but not both");
        }
        return reads.read(options, call.caller(), (state, asOf) -> {
            Members members = new Members(state);
            Member member = key.isPresent()
                    ? holder(members.sender(key.get()))
                    : members.find(name.orElseThrow())
                            .orElseThrow(() ->
                                    RpcException.notFound("the chain has no member " + Quoted.of(name.orElseThrow())));
            return details(state, member, offset, limit, asOf);
        });
    }

    private static Member holder(Sender key) throws RpcException {
        if (key instanceof Sender.Revoked revoked) {
            String member = revoked.member().getName();
            throw RpcException.notFound(
                    revoked.member().getExpelled()
                            ? "the key " + key.address() + " belongs to member " + member + ", which was expelled"
                            : "the key " + key.address() + " of member " + member + " was revoked");
        }
        return key.active()
                .orElseThrow(() -> RpcException.notFound("no member has the key " + key.address()))
                .member();
    }

    private MemberDetails details(ReadableState state, Member member, int offset, int limit, AsOf asOf)
            throws RpcException {
        Optional<ValidatorAccount.Keys> consensus =
                MemberStake.account(state, member).flatMap(ValidatorAccount::keys);
        List<KeyLine> keys = limit == 0
                ? List.of()
                : new Members(state)
                        .keysOf(member).stream()
                                .sorted(Comparator.comparing(
                                                (Sender.Active key) -> key.key().getInstance())
                                        .thenComparing(key -> key.key().getRoles(0)))
                                .skip(offset)
                                .limit(limit)
                                .map(MemberMethods::line)
                                .toList();
        return new MemberDetails(
                node.genesis().chain(),
                line(state, reads.setAfter(asOf), member, storage(node.chain().balances(state), member, asOf)),
                consensus.map(ValidatorAccount.Keys::current),
                consensus.flatMap(ValidatorAccount.Keys::next),
                member.getAddressesList(),
                keys,
                member.getExpelled()
                        ? 0
                        : 1
                                + member.getServiceKeys().getActive()
                                + member.getInstanceKeys().getActive(),
                asOf,
                MemberStake.account(state, member).map(StandingText::of));
    }

    private static KeyLine line(Sender.Active key) {
        return new KeyLine(
                key.address(),
                key.key().getRolesList().stream().map(Members::label).toList(),
                Optional.of(key.key().getInstance()).filter(name -> !name.isEmpty()),
                key.key().getPrefixesList());
    }

    private static MemberLine line(ReadableState state, ValidatorSet set, Member member, Optional<Storage> storage) {
        Optional<ValidatorAccount> account = MemberStake.account(state, member);
        return new MemberLine(
                member.getName(),
                member.getExpelled() ? "expelled" : "active",
                Members.key(member.getOwner()),
                Members.key(member.getAccount()),
                member.getSequence() + 1,
                account.map(ValidatorAccount::stake).orElse(new VotingPower(0)),
                new VotingPower(MemberStake.power(state, set, member)),
                account.map(found -> found.status().label()),
                storage);
    }

    private static Optional<Storage> storage(Balances balances, Member member, AsOf asOf) {
        if (balances.budget().isUnlimited()) {
            return Optional.empty();
        }
        Payer general = Payer.general(member.getName());
        Payer governance = Payer.governance(member.getName());
        return Optional.of(new Storage(
                balances.at(general, asOf.timeMillis()),
                general.capacity(balances.budget()),
                balances.at(governance, asOf.timeMillis()),
                governance.capacity(balances.budget())));
    }
}
