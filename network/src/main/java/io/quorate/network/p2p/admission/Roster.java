package io.quorate.network.p2p.admission;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.network.p2p.identity.Multiaddr;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The nodes of the members, as of one final block.
 *
 * @param nodeKeys the member of each active node key
 * @param revoked node keys that were revoked, or whose member was expelled; at least those of the peers that the
 *     operator named
 * @param consensusKeys the member of each key in the previous, current or next validator set
 * @param expelled the names of the expelled members
 * @param addresses the addresses that members have put on chain, each with a peer id
 */
public record Roster(
        Map<PublicKey, String> nodeKeys,
        Set<PublicKey> revoked,
        Map<PublicKey, String> consensusKeys,
        Set<String> expelled,
        List<Multiaddr> addresses) {
    public static final Roster EMPTY = new Roster(Map.of(), Set.of(), Map.of(), Set.of(), List.of());

    public Roster {
        nodeKeys = Collections.unmodifiableMap(new HashMap<>(nodeKeys));
        revoked = Collections.unmodifiableSet(new HashSet<>(revoked));
        consensusKeys = Collections.unmodifiableMap(new HashMap<>(consensusKeys));
        expelled = Collections.unmodifiableSet(new HashSet<>(expelled));
        addresses = List.copyOf(addresses);
    }

    /** The member of a node with these keys. A consensus key counts even beside a revoked node key. */
    Optional<String> member(PublicKey nodeKey, Optional<PublicKey> consensusKey) {
        return consensusKey.map(consensusKeys::get).or(() -> Optional.ofNullable(nodeKeys.get(nodeKey)));
    }

    /** The same with all of these consensus keys. One whose member is unknown counts as a member of its own. */
    Roster withValidators(Set<PublicKey> keys) {
        Map<PublicKey, String> all = new LinkedHashMap<>(consensusKeys);
        keys.forEach(key -> all.putIfAbsent(key, "validator " + key.address().toHex()));
        return new Roster(nodeKeys, revoked, all, expelled, addresses);
    }
}
