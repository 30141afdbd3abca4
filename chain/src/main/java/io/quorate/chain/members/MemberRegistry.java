package io.quorate.chain.members;

import com.google.protobuf.Empty;
import com.google.protobuf.UInt32Value;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Names;
import io.quorate.chain.proto.MembersProto.FileKey;
import io.quorate.chain.proto.MembersProto.Instance;
import io.quorate.chain.proto.MembersProto.Key;
import io.quorate.chain.proto.MembersProto.KeyCount;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.store.TableStore;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.types.Genesis;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Changes members and their keys. The caller has authorized the change, and checked proofs of possession. Each method
 * may throw a {@code RejectedException} with one of {@link MemberFailures}. Not thread-safe.
 */
public final class MemberRegistry {
    /** Maximum number of a member's active operator and node keys. */
    public static final int MAX_SERVICE_KEYS = 32;

    /**
     * Maximum number of a member's active instance keys. They are counted apart, so that an operator key cannot
     * obstruct the owner.
     */
    public static final int MAX_INSTANCE_KEYS = 4_096;

    /**
     * Maximum number of keys of each of the two kinds that a member adds, until a quorum replaces its owner key: a
     * revoked key stays in the state.
     */
    public static final int MAX_ADDED_KEYS = 65_536;

    /** The prefix of the names of the events of this class. Each has the field {@code member}. */
    public static final String EVENTS = Members.MODULE + ".";

    private final TableStore tables;
    private final Members members;
    private final Consumer<Event> events;

    public MemberRegistry(Overlay state, Consumer<Event> events) {
        this.tables = new TableStore(state, Members.SCHEMA);
        this.members = new Members(state);
        this.events = events;
    }

    /** Adds a member of genesis. */
    public void found(Genesis.Member founder) {
        if (founder.file().isPresent()) {
            admit(Encoding.decodeStrictly(
                    MemberFile.getDefaultInstance(), founder.file().get()));
        } else {
            Member member = create(founder.name(), founder.account(), List.of());
            insert(
                    member,
                    founder.account(),
                    Key.newBuilder().addRoles(Role.OWNER).addRoles(Role.OPERATOR));
        }
    }

    /** Adds a member with all keys of a well-formed file, except its consensus key. */
    public void admit(MemberFile file) {
        PublicKey owner = MemberFiles.owner(file);
        Member member = create(file.getName(), owner, file.getAddressesList());
        emit("admitted", file.getName(), new TreeMap<>());
        insert(member, owner, Key.newBuilder().addRoles(Role.OWNER));
        for (FileKey key : file.getKeysList()) {
            if (key.getRole() == Role.OPERATOR || key.getRole() == Role.NODE) {
                addKey(file.getName(), key.getRole(), Members.key(key.getKey()));
            }
        }
    }

    private Member create(String name, PublicKey owner, List<String> addresses) {
        if (members.find(name).isPresent()) {
            throw MemberFailures.NAME_TAKEN.reject(name);
        }
        int count = tables.getOrDefault(Members.COUNT, "").getValue();
        if (count >= Members.MAX_MEMBERS) {
            throw MemberFailures.TOO_MANY_MEMBERS.reject(Members.MAX_MEMBERS);
        }
        tables.put(Members.COUNT, "", UInt32Value.of(count + 1));
        return store(Member.newBuilder()
                .setName(name)
                .setAccount(Members.bytes(owner))
                .setOwner(Members.bytes(owner))
                .addAllAddresses(addresses));
    }

    /** Adds an operator or node key. */
    public void addKey(String name, Role role, PublicKey key) {
        Member.Builder member = members.require(name).toBuilder();
        countActive(member.getServiceKeysBuilder(), MAX_SERVICE_KEYS);
        insert(store(member), key.address(), Key.newBuilder().addRoles(role));
    }

    /** Registers an instance, or replaces its key. */
    public void registerInstance(String instance, PublicKey key, List<String> prefixes) {

        members.instance(instance).ifPresent(this::revoke);
        Member.Builder member = members.require(Names.member(instance).orElseThrow()).toBuilder();
        countActive(member.getInstanceKeysBuilder(), MAX_INSTANCE_KEYS);
        insert(
                store(member),
                key.address(),
                Key.newBuilder().addRoles(Role.INSTANCE).setInstance(instance).addAllPrefixes(prefixes));
        tables.put(
                Members.INSTANCES,
                instance,
                Instance.newBuilder().setKey(Members.bytes(key.address())).build());
    }

    /** Counts a new owner or consensus key that the member chose itself. */
    public void countReplacement(String name) {
        Member.Builder member = members.require(name).toBuilder();
        countAdded(member.getServiceKeysBuilder());
        store(member);
    }

    private static void countActive(KeyCount.Builder count, int limit) {
        if (count.getActive() >= limit) {
            throw MemberFailures.TOO_MANY_KEYS.reject(limit);
        }
        countAdded(count.setActive(count.getActive() + 1));
    }

    private static void countAdded(KeyCount.Builder count) {
        if (count.getAdded() >= MAX_ADDED_KEYS) {
            throw MemberFailures.KEYS_EXHAUSTED.reject(MAX_ADDED_KEYS);
        }
        count.setAdded(count.getAdded() + 1);
    }

    /** Revokes an operator, node or instance key of this member. */
    public void revokeKey(String name, PublicKey address) {
        Sender.Active key = members.sender(address)
                .active()
                .filter(found -> found.member().getName().equals(name))
                .orElseThrow(() -> MemberFailures.UNKNOWN_KEY.reject(address, name));
        if (key.has(Role.OWNER)) {
            throw MemberFailures.OWNER_KEY_NOT_REVOCABLE.reject();
        }
        revoke(key);
    }

    private void revoke(Sender.Active key) {
        Member.Builder member = key.member().toBuilder();
        if (!key.has(Role.OWNER)) {
            KeyCount.Builder count =
                    key.has(Role.INSTANCE) ? member.getInstanceKeysBuilder() : member.getServiceKeysBuilder();
            count.setActive(count.getActive() - 1);
            store(member);
        }
        tables.put(
                Members.KEYS,
                key.address().toHex(),
                key.key().toBuilder().setRevoked(true).build());
        tables.delete(
                Members.ROSTER,
                Members.rosterPrefix(key.member()) + key.address().toHex());
        emit("key.revoked", key.address(), key.key());
    }

    /**
     * Replaces the owner key for a quorum. It also clears the counts of added keys, which a thief may have exhausted.
     * It succeeds if the key is the owner key already: a thief can install it first, with the proof from the proposal.
     */
    public void recoverOwner(String name, PublicKey key, boolean revokeOthers) {
        Member.Builder member = members.require(name).toBuilder();
        member.getServiceKeysBuilder().clearAdded();
        member.getInstanceKeysBuilder().clearAdded();
        store(member);
        if (member.getOwner().equals(Members.bytes(key.address()))) {
            tables.delete(
                    Members.ROSTER,
                    Members.rosterPrefix(member.build()) + key.address().toHex());
            tables.delete(Members.KEYS, key.address().toHex());
            setOwner(member.build(), key, revokeOthers);
        } else {
            replaceOwner(name, key, revokeOthers);
        }
    }

    /** Replaces the owner key. Revoking all other keys with it takes constant work. */
    public void replaceOwner(String name, PublicKey key, boolean revokeOthers) {
        Member before = members.require(name);
        revoke(members.sender(Members.key(before.getOwner())).active().orElseThrow());
        setOwner(before, key, revokeOthers);
    }

    private void setOwner(Member before, PublicKey key, boolean revokeOthers) {
        Member.Builder member = before.toBuilder().setOwner(Members.bytes(key.address()));
        if (revokeOthers) {
            member.setGeneration(before.getGeneration() + 1);
            member.getServiceKeysBuilder().clearActive();
            member.getInstanceKeysBuilder().clearActive();
            emit("keys.revoked", before.getName(), new TreeMap<>());
        }
        insert(store(member), key.address(), Key.newBuilder().addRoles(Role.OWNER));
    }

    /** Ends all rights of a member's keys. */
    public void expel(String name) {
        store(members.require(name).toBuilder().setExpelled(true));
        emit("expelled", name, new TreeMap<>());
    }

    public void setAddresses(String name, List<String> addresses) {
        store(members.require(name).toBuilder().clearAddresses().addAllAddresses(addresses));
        emit("addresses.changed", name, new TreeMap<>());
    }

    /** Sets whether the member's validator has left, and needs a proposal to return. */
    public void setLeft(String name, boolean left) {
        store(members.require(name).toBuilder().setLeft(left));
    }

    /** Spends the next sequence number of the member's owner. */
    public void advanceSequence(String name) {
        Member member = members.require(name);
        store(member.toBuilder().setSequence(member.getSequence() + 1));
    }

    private void insert(Member member, PublicKey address, Key.Builder draft) {
        tables.get(Members.KEYS, address.toHex()).ifPresent(taken -> {
            throw MemberFailures.KEY_TAKEN.reject(address, taken.getMember());
        });
        Key key = draft.setMember(member.getName())
                .setGeneration(member.getGeneration())
                .build();
        tables.put(Members.KEYS, address.toHex(), key);
        tables.put(Members.ROSTER, Members.rosterPrefix(member) + address.toHex(), Empty.getDefaultInstance());
        emit("key.added", address, key);
    }

    private Member store(Member.Builder draft) {
        Member member = draft.build();
        tables.put(Members.MEMBERS, member.getName(), member);
        return member;
    }

    private void emit(String event, PublicKey address, Key key) {
        TreeMap<String, String> fields = new TreeMap<>();
        fields.put("key", address.toHex());
        fields.put("role", Members.label(key.getRoles(0)));
        if (!key.getInstance().isEmpty()) {
            fields.put("instance", key.getInstance());
        }
        emit(event, key.getMember(), fields);
    }

    private void emit(String event, String member, SortedMap<String, String> fields) {
        fields.put("member", member);
        events.accept(new Event(EVENTS + event, fields));
    }
}
