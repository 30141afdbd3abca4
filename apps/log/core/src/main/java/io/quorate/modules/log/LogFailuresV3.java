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

    private LogFailuresV3() {}

    static List<FailureReason> all() {
        return Stream.concat(LogFailuresV2.all().stream(), ADDED.toList().stream())
                .toList();
    }
}
