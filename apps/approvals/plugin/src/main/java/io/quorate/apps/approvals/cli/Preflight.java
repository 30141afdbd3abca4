package io.quorate.apps.approvals.cli;

import io.quorate.api.rpc.MemberAnswers.MemberLine;
import io.quorate.api.rpc.MemberAnswers.MemberList;
import io.quorate.chain.module.RejectedException;
import io.quorate.cli.rpc.CallerNamespace;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.modules.approvals.PolicyVersion;
import io.quorate.modules.approvals.UnsignedChecks;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Genesis;
import java.util.List;

/** Refuses a version that the chain would refuse: in a dry run, and before anybody is asked to confirm it. */
final class Preflight {
    private Preflight() {}

    /** Calls no node, and so cannot know who has joined since genesis. */
    static void checkVersion(PolicyVersion version, Genesis genesis) {
        explain(() -> UnsignedChecks.requireHostsAndMembers(version, genesis.development(), member -> true));
    }

    static void checkVersion(PolicyVersion version, RpcClient node) throws InterruptedException {
        boolean development = CallerNamespace.ofNode(node).development();
        List<String> members = node.call("member.list", MemberList.class).members().stream()
                .map(MemberLine::name)
                .toList();
        explain(() -> UnsignedChecks.requireHostsAndMembers(version, development, members::contains));
    }

    static void checkAmendment(Opening opening, ProvenPolicy policy) {
        if (policy.state().alreadyAskedFor(opening, policy.now()).isEmpty()) {
            explain(() -> {
                policy.attempts().forEach(earlier -> UnsignedChecks.requireNotWaiting(earlier, policy.now()));
                UnsignedChecks.requireDeadline(opening, policy.now());
            });
        }
    }

    private static void explain(Runnable check) {
        try {
            check.run();
        } catch (RejectedException e) {
            throw OperatorException.failure(e.failure().code() + ": " + e.getMessage(), e);
        }
    }
}
