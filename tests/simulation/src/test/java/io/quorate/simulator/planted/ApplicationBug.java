package io.quorate.simulator.planted;

import static io.quorate.simulator.planted.MethodRewrite.advise;
import static io.quorate.simulator.planted.MethodRewrite.leaveOut;

/** A deliberate bug in an application. {@link #plant} fails if a class named here no longer exists. */
enum ApplicationBug implements Plantable {
    VOTES_COUNT_AGAIN(
            "a second vote of an instance counts",
            advise("modules.decisions.execution.VoteRules", "hasVoted", PlantedAdvice.No.class)),
    ARTIFACT_NOT_RECORDED(
            "the artifact with which a name was approved is not recorded",
            leaveOut(
                    "modules.approvals.VotingRules",
                    "recordApproval",
                    "modules.proto.ApprovalsProto$NameState$Builder",
                    "setArtifact")),
    EARLIER_ATTEMPTS_STAY_OPEN(
            "an attempt takes approvals although a later one exists",
            leaveOut(
                    "modules.approvals.Verdicts",
                    "endOfApprovals",
                    "modules.proto.ApprovalsProto$AttemptState",
                    "getHasSuccessor")),
    APPENDS_AGAIN(
            "a repeated append adds a second entry",
            advise("modules.log.AppendRules", "outcomeOfEarlier", PlantedAdvice.Nothing.class)),
    EVERY_APPEND_WINS(
            "an append ignores its condition",
            advise("modules.log.AppendRules", "meetsCondition", PlantedAdvice.Yes.class)),
    APPENDS_NOT_CHARGED(
            "an entry does not count against the quota",
            advise("modules.log.LogTables", "size", PlantedAdvice.Zero.class)),
    TRIMMED_ENTRIES_STAY(
            "a trim deletes no row", leaveOut("modules.log.Trimmer", "delete", "chain.module.Store", "delete"));

    private final String description;
    private final MethodRewrite rewrite;

    ApplicationBug(String description, MethodRewrite rewrite) {
        this.description = description;
        this.rewrite = rewrite;
    }

    @Override
    public String description() {
        return description;
    }

    @Override
    public PlantedBug.Planted plant() {
        return PlantedBug.plant(rewrite);
    }
}
