package io.quorate.simulator.plan;

import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The rules of the behaviours that have names, and of the tactics that the behaviour {@code sabotage} combines. */
public final class KnownAttacks {
    private static final double LATER_VICTIM = 0.2;

    /** Its blocks become final, and every other quorum needs all honest validators. Its useless votes keep it from being skipped as silent. */
    private static final String VOTE_ONLY_FOR_ITSELF = """
            abstain from notarize; abstain from finalize; abstain from nullify in own-views
            send own finalize on sending own proposal
            send own notarize with block unknown on receiving foreign proposal in other-views
            send own notarize with block unknown on receiving foreign compact-proposal in other-views
            """;

    private static final String WITHHOLD_PARENT = VOTE_ONLY_FOR_ITSELF + """
            withhold own proposal to successor
            abstain from nullify; withhold vote; withhold foreign proposal; withhold certificate; withhold evidence
            withhold block-response; withhold block-transactions; withhold transactions
            """;

    /** Its statuses go on, so that it seems worth asking. It reports earlier votes, so that the chain starts at once. */
    private static final String DESERT = """
            abstain from vote; withhold message
            send status on sending status; send history-response on sending history-response
            send own proposal to quorum on sending own proposal
            send own notarize to all-but quorum on sending own proposal
            """;

    private static final String SECOND_NOTARIZE = "send own notarize with block unknown on sending own notarize\n";

    /** The replica repeats the vote of its proposal, which would undo what became of that. */
    private static final String SABOTAGE = "withhold own notarize in own-views; withhold own nullify in own-views\n";

    /** The rules that change a proposal come first, so that the others act on the changed one. */
    private enum Tactic {
        INVALID_BODIES(0.15, "change own proposal with unexecuted-body many"),
        FULL_BLOCKS(0.15, "change own proposal with body many"),
        COSTLY_BLOCKS(0.1, """
                change own proposal with unexecuted-body costly
                withhold own proposal to all-but successor
                send own nullify to all-but successor after 50ms on sending own proposal"""),
        WITHHOLD_BLOCKS(0.6, """
                withhold own proposal to successor
                withhold block-response to successor; withhold block-transactions to successor"""),
        LURE(0.5, "send own notarize to successor on sending own proposal"),
        WITHHOLD_VOTES(0.2, "withhold own vote"),
        ABSTAIN(0.3, "abstain from vote in other-views"),
        WITHHOLD_PROPOSALS(0.2, "withhold own proposal"),
        DELAY_PROPOSALS(0.2, "delay own proposal within 750ms"),
        OLD_BLOCKS(0.1, "withhold own proposal; send own notarize with block old on sending own proposal"),
        FALSE_HEIGHTS(0.6, """
                change status with finalized-height far to successor
                send block-response with unexecuted-body oversized and epoch far to successor on receiving range-request"""),
        EXPIRING_TRANSACTIONS(0.25, """
                send own transactions with transactions expiring to anyone on tick
                send own transactions with transactions costly to successor on view in own-views"""),
        ECHO(0.4, "send transactions on receiving transactions"),
        REQUESTS(0.25, """
                send range-request 4 times to successor on tick
                send block-request 4 times to successor on tick
                send status 4 times with finalized-height zero and finalized-round.view zero and connected none to successor on tick""");

        private final double probability;
        private final String rules;

        Tactic(double probability, String rules) {
            this.probability = probability;
            this.rules = rules;
        }

        String alone() {
            return rules.contains("own proposal") ? SABOTAGE + rules : rules;
        }
    }

    private KnownAttacks() {}

    /**
     * Returns the rules of a behaviour. There are none for a behaviour that needs further nodes or connections, forges evidence, or
     * switches between others.
     *
     * @param random chooses the tactics of a saboteur
     */
    public static List<Rule> of(BehaviorKind kind, SeededRandom random) {
        return Plan.parse(kind == BehaviorKind.SABOTAGE ? sabotage(random) : textOf(kind))
                .rules();
    }

    /** Returns the rules of each behaviour and each tactic, by their names. */
    public static SortedMap<String, List<Rule>> all() {
        SortedMap<String, List<Rule>> all = new TreeMap<>();
        Stream.of(BehaviorKind.values())
                .forEach(kind -> all.put(kind.label(), Plan.parse(textOf(kind)).rules()));
        Stream.of(Tactic.values())
                .forEach(tactic ->
                        all.put(Words.of(tactic), Plan.parse(tactic.alone()).rules()));
        all.values().removeIf(List::isEmpty);
        return all;
    }

    private static String sabotage(SeededRandom random) {
        List<String> chosen = new ArrayList<>();
        while (chosen.isEmpty()) {
            Stream.of(Tactic.values())
                    .filter(each -> random.happens(each.probability))
                    .forEach(each -> chosen.add(each.rules));
        }
        String rules = SABOTAGE + String.join("\n", chosen);
        return random.happens(LATER_VICTIM) ? rules.replace("successor", "second-successor") : rules;
    }

    private static String textOf(BehaviorKind kind) {
        return switch (kind) {
            case TWINS, CHANGE_KEYS, FLOOD, FORGE_EVIDENCE, CHAMELEON, SABOTAGE -> "";
            case SILENT -> "withhold message";
            case EQUIVOCATE -> SECOND_NOTARIZE + "change own proposal with time next to half";
            case EQUIVOCATE_TO_ONE -> "change own proposal with time next to successor";
            case DOUBLE_NOTARIZE -> SECOND_NOTARIZE + "send own notarize with block unknown on sending own proposal";
            case DOUBLE_FINALIZE ->
                "send own finalize on sending own message; send own finalize with block unknown on sending own message";
            case NULLIFY_AND_FINALIZE ->
                "send own nullify on sending own message; send own finalize on sending own message";
            case SPLIT_FINALIZE -> "change own finalize with kind nullify to all-but half";
            case SPLIT_NOTARIZE -> "change own notarize with block unknown to all-but half";
            case NULLIFY -> "send own nullify on sending own message; withhold own finalize";
            case INVALID_BLOCK -> "change own proposal with proposer next or time zero or next-validators unknown";
            case WRONG_ROOT -> "change own proposal with state-root unknown";
            case OVER_LIMIT -> "change own proposal with transaction-count far or operation-count far or body-size far";
            case BAD_TRANSACTION -> "change own proposal with unexecuted-body unsigned";
            case STALE_PARENT ->
                "change own proposal with base grandparent or base grandparent and parent-view previous";
            case WITHHOLD -> "withhold message to all-but nearly-a-quorum";
            case HALF -> "withhold own message to all-but half";
            case DAWDLE -> "delay message within 900ms";
            case REPLAY -> "send old message 6 times to anyone on tick";
            case MANGLE -> """
                    change block-response with transactions doubled; change foreign proposal with transactions doubled
                    send foreign proposal with transactions doubled on receiving foreign proposal""";
            case FORGE_CERTIFICATES -> """
                    send own certificate with block unknown or kind nullify or signers all and kind finalize \
                    or kind nullify and signers all or signers all and signatures forged on tick""";
            case FUTURE_SPAM ->
                "send own vote 4 times with view ahead or view next or view far or view ahead and epoch next on tick";
            case FRAME -> """
                    send own nullify with validator next or validator previous or validator next and signature forged \
                    to anyone on receiving foreign vote""";
            case BRAG -> """
                    change status with round.view ahead and finalized-round.view ahead and finalized-height ahead and connected none
                    change block-response with time next and finalization none or base newest and finalization none
                    send vote-request 2 times on tick; send range-request 2 times on tick
                    send block-request 2 times with block unknown on tick""";
            case SIGNATURE_FLOOD -> """
                    send own transactions with transactions expired on tick
                    send proposal with unexecuted-body expired and view far on tick
                    send proposal with unexecuted-body expired on view in other-views
                    send proposal 3 times on tick in some-views""";
            case DESERT -> DESERT;
            case DESERT_LARGE -> "change own proposal with body large\n" + DESERT;
            case WITHHOLD_PARENT -> "change own proposal with body medium\n" + WITHHOLD_PARENT;
            case WITHHOLD_LARGE_PARENT -> "change own proposal with body large or body long\n" + WITHHOLD_PARENT;
            case DECOY -> "change own proposal with body medium\n" + WITHHOLD_PARENT + """
                    send own compact-proposal to successor on sending own proposal
                    send own proposal with time next and transactions doubled to successor on sending own proposal
                    send own proposal with state-root unknown and transactions doubled to successor on sending own proposal
                    send own transactions with transactions newest to successor after 70ms on sending own proposal""";
            // A transaction that only its replica has makes that propose at once, although the chain is idle.
            case OUTWAIT -> SABOTAGE + """
                    send own transactions to itself on view in views-before-own
                    withhold transactions; withhold block-response; withhold own nullify
                    send own notarize to successor on sending own proposal
                    withhold own proposal to successor; delay own proposal after 1000ms
                    send own transactions to all-but successor after 1002ms on sending own proposal""";
            case MISNAME -> """
                    send own transactions with transactions medium to itself on view in views-before-own
                    withhold transactions; withhold own proposal
                    send own compact-proposal with names unknown on sending own proposal in some-views
                    send own compact-proposal on sending own proposal
                    change block-transactions with transactions halved in some-views
                    withhold block-transactions in some-views; withhold block-response in some-views
                    withhold block-transactions in other-views; withhold block-response in other-views
                    send compact-proposal with names unknown on receiving foreign compact-proposal in some-views
                    send compact-proposal on receiving foreign compact-proposal
                    send compact-proposal on receiving foreign proposal""";
            case CENSOR -> "change own proposal with body short\n" + VOTE_ONLY_FOR_ITSELF;
            case WHISPER -> """
                    abstain from vote; withhold own vote
                    send own transactions with transactions medium to second-leader on view
                    send own transactions with transactions large to second-leader on view in own-views""";
        };
    }
}
