package io.quorate.protocol.mempool;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.types.Transaction;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The {@linkplain #weight weights} of the pending transactions by member (consensus.md, Overload). From them, other threads tell how much
 * would come before a new one.
 *
 * @param members those of each member that has some, without its lane
 * @param longest no sender has more {@linkplain #aheadOf(Share, PublicKey) ahead of it}. Each new transaction asks for it
 */
public record Backlog(SortedMap<String, Member> members, int longest) {
    public static final Backlog EMPTY = of(Collections.emptySortedMap());

    /** Keys with less weight are not listed, which keeps this record small. */
    static final int BUSY = 100;

    private static final int BYTES_PER_WEIGHT = 2_048;
    private static final int OPERATIONS_PER_WEIGHT = 8;

    static Backlog of(SortedMap<String, Member> members) {
        int counted = members.values().stream().mapToInt(Member::weight).sum();
        int mostSetAside = members.values().stream()
                .flatMap(member -> member.setAside().values().stream())
                .reduce(0, Math::max);
        return new Backlog(members, counted + mostSetAside);
    }

    /** Returns for how many small transactions this one counts. By their number alone, a backlog of long ones would seem short. */
    public static int weight(Transaction transaction) {
        return 1
                + transaction.size() / BYTES_PER_WEIGHT
                + transaction.operations().size() / OPERATIONS_PER_WEIGHT;
    }

    /**
     * The pending transactions of one member.
     *
     * @param weight of those that are not {@linkplain Mempool#setAside set aside}
     * @param busyKeys the same for each key that has at least {@link #BUSY}
     * @param setAside the weight of the others, for each key that has so much of them. It counts only against that key
     */
    public record Member(int weight, SortedMap<PublicKey, Integer> busyKeys, SortedMap<PublicKey, Integer> setAside) {
        /** At most so much of it comes before a new transaction of this key. */
        int aheadOf(PublicKey key) {
            int turns = busyKeys.getOrDefault(key, BUSY);
            return weight
                    + setAside.getOrDefault(key, 0)
                    - busyKeys.values().stream()
                            .mapToInt(pending -> Math.max(0, pending - turns))
                            .sum();
        }
    }

    /** About how much would go into blocks before a new transaction of a client. */
    public int aheadOf(Share share, PublicKey sender) {
        Optional<Member> own = Optional.ofNullable(members.get(share.member())).filter(any -> !share.lane());
        return aheadOf(
                members,
                own.map(member -> member.aheadOf(sender)).orElse(0),
                own.map(Member::weight).orElse(0));
    }

    /** @param ahead how much of the {@code own} weight of the sender's member comes first */
    private static int aheadOf(SortedMap<String, Member> members, int ahead, int own) {
        int turns = ahead + 1;
        int all = members.values().stream()
                .mapToInt(member -> Math.min(turns, member.weight()))
                .sum();
        return ahead + all - Math.min(turns, own);
    }
}
