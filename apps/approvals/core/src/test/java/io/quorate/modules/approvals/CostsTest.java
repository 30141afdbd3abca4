package io.quorate.modules.approvals;

import static io.quorate.modules.approvals.PolicyChain.OK;
import static io.quorate.modules.approvals.PolicyChain.firstVersion;
import static io.quorate.modules.approvals.PolicyChain.person;
import static io.quorate.modules.proto.ApprovalsProto.Choice.APPROVE;
import static io.quorate.modules.proto.ApprovalsProto.Choice.REJECT;
import static io.quorate.modules.proto.ApprovalsProto.Choice.WITHDRAW;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.MemberChain;
import io.quorate.chain.members.Payer;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Settings;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.modules.proto.ApprovalsProto.Version;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.StorageBudget;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** approvals.md, Costs. */
class CostsTest {
    private static final Settings DEFAULTS = ApprovalsModule.SCHEMA.settings();

    /** Opening an attempt uses up this budget. */
    private static final StorageBudget SMALL = new StorageBudget(86_400, Duration.ofDays(1));

    @Test
    void aMemberWithoutBudgetStillRejectsWithdrawsCancelsAndRevokes() {
        PolicyChain chain = new PolicyChain(firstVersion(), DEFAULTS, SMALL);
        chain.relay = "b";
        Opening release = chain.open(chain.request("release", "app"));
        BlockTime later = chain.time().plus(MemberChain.MINUTE);
        long balance = chain.ledger().balances(chain.state()).at(Payer.general("b"), later);
        assertThat(balance).isNegative();
        Transaction rejection = chain.transactionOf("b", chain.signedVote("bob", REJECT, release, 1));
        assertThat(admission(chain, rejection)).isEmpty();
        assertThat(chain.ledger().share(chain.state(), rejection))
                .contains(new Application.Share("b", Application.Share.Kind.PREPAID));

        assertThat(chain.vote("bob", REJECT, release)).isEqualTo(OK);
        assertThat(chain.vote("bob", WITHDRAW, release)).isEqualTo(OK);
        assertThat(chain.cancel("ci", release)).isEqualTo(OK);
        assertThat(chain.revoke("b", "bob")).isEqualTo(OK);
        assertThat(chain.reportStolen("b", "bob")).isEqualTo(OK);
        assertThat(chain.ledger().balances(chain.state()).at(Payer.general("b"), later))
                .isEqualTo(balance);
    }

    @Test
    void nothingElseIsFree() {
        PolicyChain chain = new PolicyChain(firstVersion(), DEFAULTS, SMALL);
        Opening release = chain.open(chain.request("release", "app"));
        Call.Builder approval = chain.signedVote("ann", APPROVE, release, 1);
        Call.Builder rejection = chain.signedVote("bob", REJECT, release, 1);

        for (Transaction transaction : List.of(
                chain.transactionOf("d", approval),
                chain.transactionOf("d", rejection, approval),
                chain.transactionOf("d", Call.newBuilder().setOppose(approval.getApprove())),
                chain.transactionOf("d", chain.signedVote("bob", REJECT, release, 2)))) {
            assertThat(admission(chain, transaction)).isPresent();
            assertThat(chain.tryBlock(chain.time(), List.of(transaction)))
                    .isInstanceOfSatisfying(
                            Application.Outcome.Invalid.class,
                            invalid -> assertThat(invalid.rejection().code()).isEqualTo("BUDGET_EXHAUSTED"));
        }
    }

    @Test
    void aFullQuotaRefusesOnlyOpeningsUntilAnAttemptIsPruned() {
        PolicyChain chain = new PolicyChain(
                firstVersion(), DEFAULTS.toBuilder().setMaxBytes(30_000).build(), StorageBudget.DEFAULT);
        Opening first = chain.open(chain.request("first", "app"), "ann", "ann2");
        assertThat(chain.tryOpen(chain.request("second", "app"))).isEqualTo("STATE_QUOTA_EXCEEDED");

        chain.pass(Duration.ofDays(31));
        chain.prune(first);
        assertThat(chain.tryOpen(chain.request("second", "app"))).isEqualTo(OK);
    }

    @Test
    @Tag("full")
    void theLargestPolicyCanReplaceAllItsKeysWithinTheWorkLimit() {
        PolicyChain chain = new PolicyChain(largest(firstVersion(), "old"), DEFAULTS, StorageBudget.DEFAULT);
        Opening amendment = chain.open(chain.amendment("all", next -> largest(next, "new")));
        for (int index = 0; index < PolicyVersion.MAX_PEOPLE; index++) {
            chain.approve(amendment, "old" + index + "-1", "new" + index + "-1");
        }

        assertThat(chain.status(amendment)).isEqualTo(Status.IN_EFFECT);
    }

    private static Version.Builder largest(Version.Builder version, String prefix) {
        version.clearGroups().setAmendmentGroups(PolicyVersion.MAX_PEOPLE);
        for (int index = 0; index < PolicyVersion.MAX_PEOPLE; index++) {
            String name = prefix + index + "-";
            version.addGroupsBuilder()
                    .setName(name)
                    .setMember("a")
                    .addPeople(person(name, name + 1, name + 2, name + 3, name + 4));
        }
        return version;
    }

    private static Optional<Rejection> admission(PolicyChain chain, Transaction transaction) {
        return chain.ledger()
                .checkInclusion(chain.state(), chain.time(), transaction)
                .or(() -> chain.ledger().checkAdmission(chain.state(), chain.time(), transaction));
    }
}
