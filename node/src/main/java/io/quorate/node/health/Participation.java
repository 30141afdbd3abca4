package io.quorate.node.health;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.consensus.ConsensusConfig;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Says what each validator did in the last views, as far as this node can know (monitor.md, Validators). It calls a validator
 * missing only if a vote would have reached this node. Not thread-safe.
 */
public final class Participation {
    private static final int JUDGED_TURNS = 8;

    /** The letter of a turn that follows a vote. */
    private static final Pattern TURN = Pattern.compile("(?<=[VlL])[LF]");

    /** What a validator did in one view. */
    private enum Mark {
        /** It led the view, and its block was notarized. */
        LED('L'),
        /** It led the view, which was nullified. */
        FAILED_TO_LEAD('F'),
        /** Its vote arrived before the view's first certificate, or is in one of its certificates. */
        VOTED('V'),
        /** Its votes arrived only after their quorums. */
        LATE('l'),
        MISSING('M'),
        UNKNOWN('?'),
        NOT_IN_SET('-');

        private final char letter;

        Mark(char letter) {
            this.letter = letter;
        }
    }

    /**
     * A view that has ended.
     *
     * @param leader absent if this node has passed over the view, or lacks its certificate
     * @param inTime those whose vote arrived before the first certificate, or is in a certificate
     * @param received those of whom a vote has arrived outside a certificate
     * @param connected the validators of which this node gets every vote of the view
     * @param age the time since this node left the view
     */
    record SeenView(
            Round round,
            ValidatorSet set,
            Optional<ValidatorIndex> leader,
            boolean isNullified,
            Signers inTime,
            Signers received,
            Set<PublicKey> connected,
            Duration age) {}

    /** The participation that a node reports before it has seen a view. */
    public static Participation none() {
        return new Participation(List.of(), PublicKey::toHex, Duration.ZERO);
    }

    private final List<SeenView> views;
    private final Duration transit;

    /** For each view, whether this node took part. One that catches up gets only certificates, which omit some voters. */
    private final boolean[] isWitnessed;

    private final Map<Epoch, Map<String, ValidatorIndex>> indexes = new TreeMap<>();

    /** @param transit how long after the end of a view its votes may arrive */
    Participation(List<SeenView> views, Function<PublicKey, String> names, Duration transit) {
        this.views = List.copyOf(views);
        this.transit = transit;
        this.isWitnessed = new boolean[views.size()];
        for (int i = 0; i < views.size(); i++) {
            SeenView view = views.get(i);
            isWitnessed[i] = view.set().isQuorum(view.received());
            indexes.computeIfAbsent(view.round().epoch(), epoch -> indexesByName(view.set(), names));
        }
    }

    private static Map<String, ValidatorIndex> indexesByName(ValidatorSet set, Function<PublicKey, String> names) {
        Map<String, ValidatorIndex> byName = new TreeMap<>();
        set.indexes().forEach(index -> byName.put(names.apply(set.get(index).key()), index));
        return byName;
    }

    /** The views, oldest first. Those of one epoch are consecutive. */
    public List<Round> rounds() {
        return views.stream().map(SeenView::round).toList();
    }

    /** A letter that says what a validator did, for each of the {@link #rounds}. */
    public String of(String name) {
        Mark[] marks = new Mark[views.size()];
        int silentFrom = 0;
        for (int i = 0; i < marks.length; i++) {
            SeenView view = views.get(i);
            Optional<ValidatorIndex> index =
                    Optional.ofNullable(indexes.get(view.round().epoch())).map(byName -> byName.get(name));
            marks[i] = index.isEmpty() ? Mark.NOT_IN_SET : markOf(view, isWitnessed[i], index.get());
            if (index.isEmpty() || hasVoted(view, index.get())) {
                judgeSilence(marks, silentFrom, i, view.age());
                silentFrom = i + 1;
            }
        }
        judgeSilence(marks, silentFrom, marks.length, Duration.ZERO);
        StringBuilder letters = new StringBuilder(marks.length);
        Stream.of(marks).forEach(mark -> letters.append(mark.letter));
        return letters.toString();
    }

    /**
     * Returns whether a validator has lost most of its last eight turns as leader. A turn counts only if the validator voted in the view
     * before it, so one that was down has lost none.
     */
    boolean losesItsTurns(String name) {
        List<MatchResult> turns = TURN.matcher(of(name)).results().toList();
        return turns.stream()
                        .skip(Math.max(0, turns.size() - JUDGED_TURNS))
                        .filter(turn -> turn.group().charAt(0) == Mark.FAILED_TO_LEAD.letter)
                        .count()
                > JUDGED_TURNS / 2;
    }

    private static boolean hasVoted(SeenView view, ValidatorIndex index) {
        return view.inTime().contains(index) || view.received().contains(index);
    }

    private Mark markOf(SeenView view, boolean witnessed, ValidatorIndex index) {
        if (view.leader().filter(index::equals).isPresent()) {
            return view.isNullified() ? Mark.FAILED_TO_LEAD : Mark.LED;
        }
        if (hasVoted(view, index)) {
            return view.inTime().contains(index) ? Mark.VOTED : Mark.LATE;
        }
        boolean isOverdue = witnessed
                && view.age().compareTo(transit) >= 0
                && view.connected().contains(view.set().get(index).key());
        return isOverdue ? Mark.MISSING : Mark.UNKNOWN;
    }

    /**
     * Judges a run of views without a vote. Other nodes relay only some late votes (network.md, Gossip), so a validator without a
     * connection is missing only if the run is too long for that, as in consensus.md, Silent leaders.
     *
     * @param to the view after the run
     * @param ago how long ago the run has ended
     */
    private void judgeSilence(Mark[] marks, int from, int to, Duration ago) {
        if (to - from <= ConsensusConfig.SKIP_AFTER_VIEWS) {
            return;
        }
        int[] witnessed = IntStream.range(from, to).filter(i -> isWitnessed[i]).toArray();
        // The replica would drop a vote that is more than a window late, however fast the views are.
        boolean isTooLong = witnessed.length > ConsensusConfig.WINDOW
                || (witnessed.length > ConsensusConfig.SKIP_AFTER_VIEWS
                        && views.get(witnessed[0]).age().minus(ago).compareTo(transit) >= 0);
        for (int i : witnessed) {
            if (isTooLong && marks[i] == Mark.UNKNOWN) {
                marks[i] = Mark.MISSING;
            }
        }
    }
}
