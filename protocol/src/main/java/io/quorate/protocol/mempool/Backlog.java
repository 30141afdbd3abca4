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
     * @param weight of those that are not {@linkplain Mempool.Counts set aside}
     * @param cost what those take of a block, by which the members take turns
     * @param busyKeys the weight for each key that has at least {@link #BUSY}
     * @param setAside the weight of the others, for each key that has so much of them. It counts only against that key
     */
    public record Member(
            int weight, long cost, SortedMap<PublicKey, Integer> busyKeys, SortedMap<PublicKey, Integer> setAside) {
        double costOfWeight() {
            return weight == 0 ? 1 : (double) cost / weight;
        }

        /** How much of it goes into blocks together with some weight of another member. Long transactions get fewer turns. */
        int beside(int otherWeight, double otherCostOfWeight) {
            return Math.min(weight, (int) Math.ceil(otherWeight * Math.min(1, otherCostOfWeight / costOfWeight())));
        }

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
        int ahead = own.map(member -> member.aheadOf(sender)).orElse(0);
        double costOfWeight = own.map(Member::costOfWeight).orElse(1.0);
        return ahead
                + members.entrySet().stream()
                        .filter(other -> own.isEmpty() || !other.getKey().equals(share.member()))
                        .mapToInt(other -> other.getValue().beside(ahead + 1, costOfWeight))
                        .sum();
    }
}
