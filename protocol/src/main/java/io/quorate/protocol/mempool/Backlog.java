package io.quorate.protocol.mempool;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.Application.Share;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The numbers of pending transactions by member, from which other threads estimate how long a new one would wait.
 *
 * @param members those of each member that has some, without its lane
 */
public record Backlog(SortedMap<String, Member> members) {
    public static final Backlog EMPTY = new Backlog(Collections.emptySortedMap());

    /** Keys with fewer transactions are not listed, which keeps this record small. */
    static final int BUSY = 100;

    /** The number of one member's transactions, and of those of each key that has at least {@link #BUSY}. */
    public record Member(int count, SortedMap<PublicKey, Integer> busyKeys) {
        /** At most so many of them come before a new one of this key. */
        int aheadOf(PublicKey key) {
            int turns = busyKeys.getOrDefault(key, BUSY);
            return count
                    - busyKeys.values().stream()
                            .mapToInt(pending -> Math.max(0, pending - turns))
                            .sum();
        }
    }

    /** About how many transactions would go into blocks before a new one of a client. */
    public int aheadOf(Share share, PublicKey sender) {
        Optional<Member> own = Optional.ofNullable(members.get(share.member())).filter(any -> !share.lane());
        return aheadOf(
                own.map(member -> member.aheadOf(sender)).orElse(0),
                own.map(Member::count).orElse(0));
    }

    /** The most that {@link #aheadOf(Share, PublicKey)} gives for any sender. */
    public int longest() {
        int most = members.values().stream().mapToInt(Member::count).reduce(0, Math::max);
        return aheadOf(most, most);
    }

    /** @param ahead how many of the {@code own} transactions of the sender's member come first */
    private int aheadOf(int ahead, int own) {
        int turns = ahead + 1;
        int all = members.values().stream()
                .mapToInt(member -> Math.min(turns, member.count()))
                .sum();
        return ahead + all - Math.min(turns, own);
    }
}
