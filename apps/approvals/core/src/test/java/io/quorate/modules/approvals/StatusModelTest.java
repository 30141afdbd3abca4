package io.quorate.modules.approvals;

import static io.quorate.modules.approvals.PolicyChain.OK;
import static io.quorate.modules.approvals.PolicyChain.firstVersion;
import static io.quorate.modules.approvals.PolicyChain.person;
import static io.quorate.modules.approvals.PolicyChain.voterKey;
import static io.quorate.modules.proto.ApprovalsProto.Choice.APPROVE;
import static io.quorate.modules.proto.ApprovalsProto.Choice.REJECT;
import static io.quorate.modules.proto.ApprovalsProto.Choice.WITHDRAW;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Group;
import io.quorate.modules.proto.ApprovalsProto.Key;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.modules.proto.ApprovalsProto.Subject;
import io.quorate.modules.proto.ApprovalsProto.Verdict;
import io.quorate.modules.proto.ApprovalsProto.Version;
import io.quorate.protocol.types.StorageBudget;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends random calls, and compares every attempt with {@link StatusModel} after each. */
@Tag("full")
@Tag("sweep")
class StatusModelTest {
    private static final List<String> PEOPLE = List.of("ann", "amy", "bob", "ben", "cat", "cid");

    @Test
    void everyStatusIsThatOfTheModelAndANameHasOneArtifact() {
        Set<Status> seen = EnumSet.of(Status.STATUS_UNSPECIFIED, Status.UNRECOGNIZED);
        for (int seed = 0; seed < 5 * Integer.getInteger("sweep.depth", 1); seed++) {
            History history = new History(seed);
            for (int step = 0; step < 200; step++) {
                history.step();
                history.compare(seen);
            }
        }
        assertThat(seen).containsExactlyInAnyOrder(Status.values());
    }

    private static final class History {
        private final String name;
        private final Random random;
        private final PolicyChain chain;
        private final StatusModel model;
        private final Map<Name, List<Subject>> approved = new LinkedHashMap<>();

        History(int seed) {
            name = "seed " + seed;
            random = new Random(new Random(seed).nextLong());
            chain = new PolicyChain(
                    redraw(firstVersion()),
                    ApprovalsModule.SCHEMA.settings().toBuilder()
                            .setRetentionSeconds(0)
                            .build(),
                    StorageBudget.DEFAULT);
            model = new StatusModel(chain.current());
        }

        private Version.Builder redraw(Version.Builder version) {
            version.setPerGroup(pick(List.of(1, 1, 2)))
                    .setMinGroups(random.nextInt(1, 3))
                    .setAmendmentGroups(random.nextInt(version.getMinGroups(), 4))
                    .setRequesterVotes(random.nextBoolean());
            for (Group.Builder group : version.getGroupsBuilderList()) {
                group.clearPeople();
                PEOPLE.stream()
                        .filter(one -> one.startsWith(group.getMember()))
                        .skip(random.nextInt(3 - version.getPerGroup()))
                        .forEach(one -> group.addPeople(
                                pick(List.of(person(one, one), person(one, one + 2), person(one, one, one + 2)))));
            }
            return version;
        }

        void step() {
            int kind = random.nextInt(100);
            if (kind < 10 || model.attempts.isEmpty()) {
                open();
                return;
            }
            StatusModel.Entry attempt = pick(model.attempts.subList(
                    Math.max(0, model.attempts.size() - pick(List.of(1, 2, 9))), model.attempts.size()));
            if (kind < 84) {
                vote(attempt);
            } else if (kind < 95) {
                revokeOrLift();
            } else if (kind < 96) {
                attempt.cancelled |= chain.cancel(attempt.opening.getSigner(), attempt.opening)
                        .equals(OK);
            } else if (kind < 98) {
                chain.pass(Duration.ofMinutes(40));
            } else if (chain.prune(attempt.opening).equals(OK)) {
                model.attempts.remove(attempt);
            }
        }

        private void open() {
            String key = pick(List.of("ci", "ci2", "ann"));
            Opening.Builder opening = random.nextInt(3) == 0
                    ? chain.amendment("a" + random.nextInt(3), this::redraw)
                    : chain.request("r" + random.nextInt(4), "app" + random.nextInt(2));
            if (opening.hasRequest()) {
                opening.getRequestBuilder()
                        .setRenewal(random.nextBoolean())
                        .setValidUntil(opening.getDeadline() + random.nextInt(3) * PolicyChain.HOUR.toMillis());
            }
            chain.tryOpen(key, opening.setSigner(PolicyChain.holder(key)).build());
            if (Attempt.find(chain.tables(), opening.getId()).isPresent()) {
                model.opened(opening.build(), listed(key));
            }
            // An opening may prune an earlier attempt of its key, but never one that still matters.
            for (StatusModel.Entry earlier : List.copyOf(model.attempts)) {
                if (Attempt.find(chain.tables(), earlier.opening.getId()).isEmpty()) {
                    assertThat(model.status(earlier, chain.time().millis()))
                            .as(name)
                            .isNotIn(Status.WAITING, Status.APPROVED, Status.IN_EFFECT);
                    assertThat(earlier.opening.getSigner()).as(name).isEqualTo(opening.getSigner());
                    model.attempts.remove(earlier);
                }
            }
        }

        private void vote(StatusModel.Entry attempt) {
            String key = pick(PEOPLE) + pick(List.of("", "2"));
            Choice choice = pick(List.of(APPROVE, APPROVE, APPROVE, REJECT, WITHDRAW));
            int next = Attempt.require(chain.tables(), attempt.opening.getId()).nextNumber(voterKey(key));
            int number = next + pick(List.of(0, 0, 0, 0, 0, 0, -1, -1, 1));
            boolean accepted = chain.relay(chain.signedVote(key, choice, attempt.opening, number))
                    .equals(OK);
            if (choice == APPROVE) {
                assertThat(accepted)
                        .as(name)
                        .isEqualTo(number == next
                                && model.acceptsApproval(
                                        attempt, listed(key), chain.time().millis()));
            }
            if (accepted) {
                model.voted(attempt, listed(key), choice);
            }
        }

        private void revokeOrLift() {
            String key = pick(List.of("ci", "ann", "amy", "amy2", "ben", "ben2"));
            String member = key.startsWith("b") ? "b" : "a";
            if (model.revoked.contains(listed(key)) && random.nextInt(4) > 0) {
                assertThat(chain.relay(chain.signedLift(member + " owner", member, key)))
                        .as(name)
                        .isEqualTo(OK);
                model.revoked.remove(listed(key));
            } else if (random.nextBoolean() && chain.reportStolen(member, key).equals(OK)) {
                model.stolen(listed(key));
            } else if (chain.revoke(member, key).equals(OK)) {
                model.revoked.add(listed(key));
            }
        }

        void compare(Set<Status> seen) {
            assertThat(chain.current()).as(name).isEqualTo(model.current);
            for (StatusModel.Entry attempt : model.attempts) {
                Verdict verdict = chain.verdict(attempt.opening);
                assertThat(verdict.getStatus())
                        .as(name)
                        .isEqualTo(model.status(attempt, chain.time().millis()));
                seen.add(verdict.getStatus());
                if (verdict.getStatus() == Status.WAITING) {
                    assertThat(verdict.getMissingList()).as(name).isNotEmpty();
                } else if (verdict.getStatus() == Status.APPROVED) {
                    List<Subject> subjects = attempt.opening.getRequest().getSubjectsList();
                    assertThat(approved.computeIfAbsent(attempt.opening.getId().getName(), first -> subjects))
                            .as(name)
                            .isEqualTo(subjects);
                }
            }
        }

        private static Key listed(String key) {
            return PolicyKeys.encode(voterKey(key));
        }

        private <T> T pick(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }
    }
}
