package io.quorate.node.runtime;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.quorate.chain.ChainQueries;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Sender;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.chain.staking.ValidatorStatus;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.p2p.admission.Roster;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Validator;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the members' nodes from ever later states. Not thread-safe. */
final class RosterReader {
    /**
     * The node keys of each member. Listing them also reads all its instance keys, so it is done only after a change.
     */
    private final Map<String, NodeKeys> cached = new HashMap<>();

    /**
     * The state cannot list revoked keys. These are the ones that were active in an earlier read, or that were asked
     * for.
     */
    private final Set<PublicKey> revoked = new HashSet<>();

    /** @param member the entry that they were read with */
    private record NodeKeys(Member member, List<PublicKey> keys) {
        boolean holdFor(Member now) {
            return member.getGeneration() == now.getGeneration()
                    && member.getExpelled() == now.getExpelled()
                    && member.getServiceKeys().equals(now.getServiceKeys());
        }
    }

    /** The founders' nodes, for a node that has no state yet. */
    static Roster ofGenesis(Genesis genesis) {
        Map<PublicKey, String> nodeKeys = new HashMap<>();
        Map<PublicKey, String> consensusKeys = new HashMap<>();
        List<Multiaddr> addresses = new ArrayList<>();
        for (Genesis.Member founder : genesis.members()) {
            consensusKeys.put(founder.consensusKey(), founder.name());
            founder.file().map(RosterReader::parse).ifPresent(file -> {
                List<PublicKey> keys = MemberFiles.keys(file, Role.NODE);
                keys.forEach(key -> nodeKeys.put(key, founder.name()));
                addresses.addAll(addresses(file.getAddressesList(), keys));
            });
        }
        return new Roster(nodeKeys, Set.of(), consensusKeys, Set.of(), addresses);
    }

    private static MemberFile parse(ByteString file) {
        try {
            return MemberFile.parseFrom(file);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("genesis holds a malformed member file", e);
        }
    }

    /**
     * The roster of a state.
     *
     * @param named the peers that the operator named, whose keys may be revoked since before this node started
     */
    Roster read(ReadableState state, EpochSets sets, Set<PeerId> named) {
        Members members = new Members(state);
        ChainQueries chain = new ChainQueries(state);
        Map<PublicKey, String> nodeKeys = new HashMap<>();
        Map<PublicKey, String> consensusKeys = new HashMap<>();
        List<Multiaddr> addresses = new ArrayList<>();
        Set<String> expelled = new HashSet<>();
        for (Member member : members.all()) {
            if (member.getExpelled()) {
                expelled.add(member.getName());
            }
            List<PublicKey> keys = nodeKeys(members, member);
            keys.forEach(key -> nodeKeys.put(key, member.getName()));
            addresses.addAll(addresses(member.getAddressesList(), keys));
            chain.validator(Members.key(member.getAccount()))
                    .flatMap(RosterReader::keyInNextSet)
                    .ifPresent(key -> consensusKeys.put(key, member.getName()));
        }
        previousAndCurrent(sets)
                .forEach(key -> chain.validatorOf(key)
                        .flatMap(validator -> members.ofAccount(validator.account()))
                        .ifPresent(member -> consensusKeys.put(key, member.getName())));
        named.stream()
                .map(PeerIds::publicKey)
                .filter(key -> members.sender(key) instanceof Sender.Revoked)
                .forEach(revoked::add);
        return new Roster(nodeKeys, revoked, consensusKeys, expelled, addresses);
    }

    private List<PublicKey> nodeKeys(Members members, Member member) {
        NodeKeys before = cached.get(member.getName());
        if (before != null && before.holdFor(member)) {
            return before.keys();
        }
        List<PublicKey> keys = members.keysOf(member).stream()
                .filter(key -> key.has(Role.NODE))
                .map(Sender::address)
                .toList();
        if (before != null) {
            before.keys().stream().filter(key -> !keys.contains(key)).forEach(revoked::add);
        }
        cached.put(member.getName(), new NodeKeys(member, keys));
        return keys;
    }

    /** The next set is known only when the epoch ends, so every validator counts that may be in it. */
    private static Optional<PublicKey> keyInNextSet(ValidatorAccount validator) {
        return validator.status() == ValidatorStatus.ACTIVE
                        || validator.status().isWaiting()
                ? validator.keys().map(ValidatorAccount.Keys::forNextSet)
                : Optional.empty();
    }

    private static Stream<PublicKey> previousAndCurrent(EpochSets sets) {
        return Stream.of(new Epoch(Math.max(0, sets.latest().number() - 1)), sets.latest())
                .flatMap(epoch -> sets.get(epoch).stream())
                .flatMap(set -> set.validators().stream())
                .map(Validator::key)
                .distinct();
    }

    /** The addresses that name one of the member's own node keys: it must not redirect the dials to another's node. */
    private static List<Multiaddr> addresses(List<String> texts, List<PublicKey> nodeKeys) {
        List<PeerId> own = nodeKeys.stream().map(PeerIds::of).toList();
        return texts.stream()
                .flatMap(text -> parse(text).stream())
                .flatMap(address -> address.peer().isPresent()
                        ? Stream.of(address)
                                .filter(any -> own.contains(address.peer().get()))
                        : own.stream().map(address::withPeer))
                .toList();
    }

    private static Optional<Multiaddr> parse(String address) {
        try {
            return Optional.of(Multiaddr.parse(address));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // the chain checks only the characters
        }
    }
}
