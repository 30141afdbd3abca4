package io.quorate.modules.decisions;

import io.quorate.chain.module.Table;
import io.quorate.modules.proto.QuorumProto;

/** The tables of the module "quorum". Their keys and values are described in quorum.proto. */
public final class QuorumTables {
    public static final String MODULE = "quorum";

    public static final Table<QuorumProto.Decision> DECISIONS =
            Table.of(MODULE, "decisions", QuorumProto.Decision.getDefaultInstance());
    public static final Table<QuorumProto.Ballot> BALLOTS =
            Table.of(MODULE, "ballots", QuorumProto.Ballot.getDefaultInstance());
    public static final Table<QuorumProto.Usage> USAGE =
            Table.of(MODULE, "usage", QuorumProto.Usage.getDefaultInstance());
    public static final Table<QuorumProto.Totals> TOTALS =
            Table.of(MODULE, "totals", QuorumProto.Totals.getDefaultInstance());
    public static final Table<QuorumProto.Topic> TOPICS =
            Table.of(MODULE, "topics", QuorumProto.Topic.getDefaultInstance());
    public static final Table<QuorumProto.Tally> TALLIES =
            Table.of(MODULE, "tallies", QuorumProto.Tally.getDefaultInstance());
    public static final Table<QuorumProto.Elector> ELECTORS =
            Table.of(MODULE, "electors", QuorumProto.Elector.getDefaultInstance());
    public static final Table<QuorumProto.Electorate> ELECTORATES =
            Table.of(MODULE, "electorates", QuorumProto.Electorate.getDefaultInstance());
    public static final Table<QuorumProto.GroupVotes> GROUPS =
            Table.of(MODULE, "groups", QuorumProto.GroupVotes.getDefaultInstance());
    public static final Table<QuorumProto.Weight> WEIGHTS =
            Table.of(MODULE, "weights", QuorumProto.Weight.getDefaultInstance());
    public static final Table<QuorumProto.Topic> DEADLINES =
            Table.sorted(MODULE, "deadlines", QuorumProto.Topic.getDefaultInstance());
    public static final Table<QuorumProto.Pruning> PRUNINGS =
            Table.sorted(MODULE, "prunings", QuorumProto.Pruning.getDefaultInstance());

    private QuorumTables() {}

    public static Table<?>[] all() {
        return new Table<?>[] {
            DECISIONS,
            BALLOTS,
            USAGE,
            TOTALS,
            TOPICS,
            TALLIES,
            ELECTORS,
            ELECTORATES,
            GROUPS,
            WEIGHTS,
            DEADLINES,
            PRUNINGS
        };
    }
}
