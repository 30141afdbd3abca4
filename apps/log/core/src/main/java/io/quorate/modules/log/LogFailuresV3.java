package io.quorate.modules.log;

import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.FailureReasons;
import java.util.List;
import java.util.stream.Stream;

/** The failures that version 3 of the module "log" adds to {@link LogFailuresV2}. */
public final class LogFailuresV3 {
    private static final FailureReasons ADDED = new FailureReasons();

    public static final FailureReason OUT_OF_ORDER = ADDED.add(
            "OUT_OF_ORDER", 0, "the producer's last number is {}: append the entries after that number first");
    public static final FailureReason FENCED = ADDED.add(
            "PRODUCER_FENCED",
            0,
            "the producer was not opened with this session, or is sealed: stop if another process has taken it over, and otherwise open it again");
    public static final FailureReason EXPIRED = ADDED.add(
            "PRODUCER_EXPIRED",
            0,
            "the deadline in the temporary producer's name has passed: check this machine's clock, read the log to see which entries it lacks, and append those with a new producer");
    public static final FailureReason PREMATURE = ADDED.add(
            "PRODUCER_EXPIRED",
            1,
            "the deadline in the temporary producer's name is more than 24 hours ahead: correct this machine's clock");
    public static final FailureReason TOO_MANY_PRODUCERS = ADDED.add(
            "TOO_MANY_PRODUCERS",
            0,
            "a member may have at most {} producers: keep clients open for longer, give the entries ids, or propose a higher maxProducers");

    public static final FailureReason NO_PRIVATE_LOG = ADDED.add(
            "NO_SUCH_LOG",
            2,
            "there is no private log of this name: check it in quorate log list, or create the log with quorate log share --readers");
    public static final FailureReason TWIN = ADDED.add(
            "SIMILAR_LOG",
            0,
            "the log {} exists, and only the + of a private log distinguishes the two names: use that log, or choose another name");
    public static final FailureReason GENERATION_CHANGED = ADDED.add(
            "GENERATION_CHANGED",
            0,
            "the readers of the log have changed, and its generation is now {}: repeat the call");
    public static final FailureReason NOT_A_READER = ADDED.add(
            "NOT_A_READER",
            0,
            "{} is not a reader of this log: ask its owner to run quorate log share --readers, and to name its present readers too");
    public static final FailureReason NOT_AN_OPERATOR =
            ADDED.add("NOT_OWNER", 7, "only an operator key may request or publish a reader key, or grant entries");
    public static final FailureReason READER_KEY_CHANGED =
            ADDED.add("READER_KEY_CHANGED", 0, "{} has published another reader key: repeat the call");
    public static final FailureReason READER_KEY_EXISTS = ADDED.add(
            "READER_KEY_EXISTS",
            0,
            "the member has published another reader key: copy that to this node or, if it is lost or stolen, run quorate log key --replace");
    public static final FailureReason TOO_MANY_WRAPS = ADDED.add(
            "TOO_MANY_WRAPS",
            0,
            "a generation is granted to one member at most {} times: give it the entries with quorate log export --disclose");

    private LogFailuresV3() {}

    static List<FailureReason> all() {
        return Stream.concat(LogFailuresV2.all().stream(), ADDED.toList().stream())
                .toList();
    }
}
