package io.quorate.apps.approvals.cli;

import io.quorate.api.text.Quoted;
import io.quorate.modules.approvals.KeyHolder;
import io.quorate.modules.approvals.PolicyForecast;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.node.errors.OperatorException;
import java.util.List;
import java.util.stream.Collectors;

/** Refuses what too few people could approve, and explains the ways out: see policies.md, A locked policy. */
final class PolicyLocks {
    static final String REMEDY = "lift the revocation of a key that is still safe with quorate policy lift and its"
            + " member's owner key, or publish a new policy and give its pin to every verifier";

    private PolicyLocks() {}

    /** The chain accepts an opening that has lapsed from the start. */
    static void requireApprovable(PolicyForecast policy, Opening opening) {
        if (policy.canApprove(opening)) {
            return;
        }
        String reason;
        if (policy.isLocked()) {
            reason = "the keys of " + names(policy.withoutKeys()) + " are revoked, which has locked the policy: "
                    + REMEDY;
        } else if (opening.hasNextVersion()) {
            reason = "the next version depends on revoked keys: replace them in this amendment, with --remove-key"
                    + " and --add-key";
        } else {
            // A request needs no more people than an amendment, so only its requester can be missing.
            reason = Quoted.whole(opening.getSigner()) + " has no vote on their own request: use another requester,"
                    + " or amend the policy with --add-person or --requester-votes true";
        }
        throw OperatorException.failure("too few people could approve this "
                + (opening.hasNextVersion() ? "amendment" : "request") + ", because " + reason);
    }

    static void requireNoRisk(PolicyForecast version) {
        List<KeyHolder> people = version.indispensable();
        if (!people.isEmpty()) {
            throw OperatorException.usage("the policy could never be amended again if it lost "
                    + (people.size() > 1 ? "any one of " : "") + names(people)
                    + ": add people, lower its thresholds, or pass --accept-lock-risk");
        }
    }

    private static String names(List<KeyHolder> people) {
        return people.stream().map(person -> Quoted.whole(person.name())).collect(Collectors.joining(", "));
    }
}
