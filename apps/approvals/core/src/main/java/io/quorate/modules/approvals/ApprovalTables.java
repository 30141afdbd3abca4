package io.quorate.modules.approvals;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.chain.module.Table;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.modules.proto.ApprovalsProto.AttemptState;
import io.quorate.modules.proto.ApprovalsProto.KeyState;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.modules.proto.ApprovalsProto.NameState;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Policy;
import io.quorate.modules.proto.ApprovalsProto.RecentAttempts;
import io.quorate.modules.proto.ApprovalsProto.StoredOpening;
import io.quorate.modules.proto.ApprovalsProto.StoredVersion;
import io.quorate.modules.proto.ApprovalsProto.StoredVote;
import io.quorate.modules.proto.ApprovalsProto.Usage;
import io.quorate.modules.statements.VoterKey;

/** The tables of the module "approvals", and their keys. See approvals.md, Tables. */
public final class ApprovalTables {
    public static final Table<Policy> POLICIES = table("policies", Policy.getDefaultInstance());
    public static final Table<StoredVersion> VERSIONS = table("versions", StoredVersion.getDefaultInstance());
    public static final Table<KeyState> KEYS = table("keys", KeyState.getDefaultInstance());
    public static final Table<NameState> NAMES =
            Table.sorted(ApprovalsModule.NAME, "names", NameState.getDefaultInstance());
    public static final Table<StoredOpening> OPENINGS = table("openings", StoredOpening.getDefaultInstance());
    public static final Table<AttemptState> ATTEMPTS = table("attempts", AttemptState.getDefaultInstance());
    public static final Table<StoredVote> VOTES = table("votes", StoredVote.getDefaultInstance());
    static final Table<AttemptId> DEADLINES =
            Table.sorted(ApprovalsModule.NAME, "deadlines", AttemptId.getDefaultInstance());
    static final Table<RecentAttempts> RECENT = table("recent", RecentAttempts.getDefaultInstance());
    public static final Table<Usage> USAGE = table("usage", Usage.getDefaultInstance());

    private ApprovalTables() {}

    private static <V extends Message> Table<V> table(String name, V prototype) {
        return Table.of(ApprovalsModule.NAME, name, prototype);
    }

    static String keyOf(Name name) {
        return name.getPolicy() + (name.getAmendment() ? "/amendment/" : "/request/") + name.getName();
    }

    static String keyOf(AttemptId attempt) {
        return keyOf(attempt.getName()) + "/" + attempt.getNumber();
    }

    static String keyOf(AttemptId attempt, int voteIndex) {
        return keyOf(attempt) + "/" + voteIndex;
    }

    /** Depends only on the key's curve point, so that a revoked key cannot return as a key of another type. */
    static String keyOf(String policy, String member, VoterKey key) {
        return policy + "/" + member + "/" + key.material().toHex();
    }

    /** The attempts of one signer under one version are in the order of their deadlines. */
    static String deadlineKeyOf(Opening opening) {
        return deadlinePrefix(opening.getId().getName().getPolicy(), opening.getVersion(), opening.getSigner())
                + Table.sortable(opening.getDeadline()) + "/" + Formats.hex(Openings.hash(opening));
    }

    /** A name may contain a slash, so the signer is in hex. */
    static String deadlinePrefix(String policy, ByteString version, String signer) {
        return policy + "/" + Formats.hex(version) + "/" + Formats.hex(ByteString.copyFromUtf8(signer)) + "/";
    }

    static String recentKeyOf(Name name, VoterKey key) {
        return keyOf(name.toBuilder().setName(key.material().toHex()).build());
    }
}
