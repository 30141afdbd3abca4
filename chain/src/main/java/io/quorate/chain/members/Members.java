package io.quorate.chain.members;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.UInt32Value;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Table;
import io.quorate.chain.proto.MembersProto;
import io.quorate.chain.proto.MembersProto.Instance;
import io.quorate.chain.proto.MembersProto.Key;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.proto.MembersProto.StorageBalances;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.ReadableState;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Reads members and their keys from a state. As thread-safe as the state. */
public final class Members {
    public static final String MODULE = "members";

    /** Maximum number of members, including expelled ones. All their approvals of a proposal fit into one entry. */
    public static final int MAX_MEMBERS = 1_024;

    public static final Table<Member> MEMBERS = Table.sorted(MODULE, "members", Member.getDefaultInstance());
    public static final Table<Key> KEYS = Table.of(MODULE, "keys", Key.getDefaultInstance());
    public static final Table<Instance> INSTANCES = Table.sorted(MODULE, "instances", Instance.getDefaultInstance());

    /** The number of members, with the empty key. */
    static final Table<UInt32Value> COUNT = Table.of(MODULE, "count", UInt32Value.getDefaultInstance());

    /** The active keys, by {@code member/generation/address}. */
    static final Table<Empty> ROSTER = Table.sorted(MODULE, "roster", Empty.getDefaultInstance());

    static final Table<StorageBalances> BALANCES = Table.of(MODULE, "balances", StorageBalances.getDefaultInstance());

    public static final ModuleSchema<?, ?, ?, ?> SCHEMA = ModuleSchema.of(
                    MODULE,
                    1,
                    Empty.getDefaultInstance(),
                    MembersProto.Call.getDefaultInstance(),
                    Empty.getDefaultInstance(),
                    Empty.getDefaultInstance())
            .withTables(MEMBERS, KEYS, INSTANCES, COUNT, ROSTER, BALANCES)
            .withFailures(MemberFailures.all());

    private final TableReader tables;

    public Members(ReadableState state) {
        this.tables = new TableReader(state);
    }

    /** A member, also an expelled one. */
    public Optional<Member> find(String name) {
        return tables.get(MEMBERS, name);
    }

    /**
     * A member that is not expelled.
     *
     * @throws io.quorate.chain.module.RejectedException if there is none of this name
     */
    public Member require(String name) {
        Member member = find(name).orElseThrow(() -> MemberFailures.UNKNOWN_MEMBER.reject(name));
        if (member.getExpelled()) {
            throw MemberFailures.EXPELLED.reject(name);
        }
        return member;
    }

    /** All members by name, also expelled ones. */
    public List<Member> all() {
        return tables.scan(MEMBERS, "", Integer.MAX_VALUE).stream()
                .map(Map.Entry::getValue)
                .toList();
    }

    /** The member whose stake an account holds; empty if it is no member's account. */
    public Optional<Member> ofAccount(PublicKey account) {
        return tables.get(KEYS, account.toHex())
                .flatMap(key -> find(key.getMember()))
                .filter(member -> member.getAccount().equals(bytes(account)));
    }

    /** Looks up a key, or its address. Consensus keys are not found here, but in staking. */
    public Sender sender(PublicKey key) {
        PublicKey address = key.address();
        Optional<Key> found = tables.get(KEYS, address.toHex());
        if (found.isEmpty()) {
            return new Sender.Unknown(address);
        }
        Member member = find(found.get().getMember()).orElseThrow();
        boolean revoked = found.get().getRevoked()
                || member.getExpelled()
                || found.get().getGeneration() != member.getGeneration();
        return revoked ? new Sender.Revoked(address, member) : new Sender.Active(address, member, found.get());
    }

    /** The active owner, operator, node and instance keys of a member, by address. */
    public List<Sender.Active> keysOf(Member member) {
        String prefix = rosterPrefix(member);
        return tables.scanPrefix(ROSTER, prefix, Integer.MAX_VALUE).stream()
                .map(Map.Entry::getKey)
                .flatMap(entry -> sender(PublicKey.fromHex(entry.substring(prefix.length()))).active().stream())
                .toList();
    }

    /** The active key of an instance, by the instance's full name. */
    public Optional<Sender.Active> instance(String name) {
        return tables.get(INSTANCES, name)
                .flatMap(instance -> sender(key(instance.getKey())).active());
    }

    static String rosterPrefix(Member member) {
        return member.getName() + "/" + member.getGeneration() + "/";
    }

    /**
     * A key or address from a message's field.
     *
     * @throws IllegalArgumentException if it is empty or too long
     */
    public static PublicKey key(ByteString bytes) {
        return PublicKey.of(bytes.toByteArray());
    }

    /** A key or address for a message's field. */
    public static ByteString bytes(PublicKey key) {
        return ByteString.copyFrom(key.toBytes());
    }

    /** The display name of a role. */
    public static String label(Role role) {
        return role.name().toLowerCase(Locale.ROOT);
    }
}
