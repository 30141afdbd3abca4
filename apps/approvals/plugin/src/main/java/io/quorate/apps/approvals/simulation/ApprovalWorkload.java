package io.quorate.apps.approvals.simulation;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.StateReader;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.approvals.Attempt;
import io.quorate.modules.approvals.KeyHolder;
import io.quorate.modules.approvals.PolicyState;
import io.quorate.modules.approvals.PolicyVersion;
import io.quorate.modules.approvals.Verdicts;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.modules.statements.VoterKey;
import io.quorate.protocol.types.BlockTime;
import io.quorate.simulator.time.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Chooses what the people, requesters and thieves of a policy do next. It looks at the status of each attempt, since
 * few blindly drawn calls would succeed. Two artifacts compete for each name.
 */
final class ApprovalWorkload {
    /** The time from an attempt's deadline until it can be pruned. */
    static final Duration RETENTION = Duration.ofSeconds(1);

    private static final int ACTIVE_NAMES = 2;
    private static final long SECOND_MILLIS = 1_000;

    private final SimulatedPolicy policy;
    private final SeededRandom random;
    /** Sends a call with the operator key of a member. */
    private final BiConsumer<String, Call> sender;

    private final List<Name> active = new ArrayList<>();
    /** The openings that nobody has tried to prune yet. */
    private final List<Opening> unpruned = new ArrayList<>();

    private final List<Theft> unreported = new ArrayList<>();
    private int names;

    private record Theft(KeyHolder victim, VoterKey key) {}

    ApprovalWorkload(SimulatedPolicy policy, SeededRandom random, BiConsumer<String, Call> sender) {
        this.policy = policy;
        this.random = random;
        this.sender = sender;
    }

    /** Sends the next calls, given a state that has the policy. */
    void round(StateReader tables, BlockTime now) {
        new Round(tables, now).play();
    }

    private Name name(String name, boolean amendment) {
        return Name.newBuilder()
                .setPolicy(policy.name())
                .setName(name)
                .setAmendment(amendment)
                .build();
    }

    /** The decisions that are made on one state. */
    private final class Round {
        private final PolicyState state;
        private final BlockTime now;
        private final ByteString currentHash;
        private final PolicyVersion current;

        Round(StateReader tables, BlockTime now) {
            this.state = new PolicyState(tables, policy.name());
            this.now = now;
            this.current = state.current();
            this.currentHash = PolicyVersion.hash(current.message());
        }

        void play() {
            reportThefts();
            prune();
            if (names == 0 || random.happens(0.1)) {
                // Nobody votes on this request, so that it lapses and is pruned.
                request(name("forgotten " + names++, false), SECOND_MILLIS);
            }
            while (active.size() < ACTIVE_NAMES) {
                active.add(name("release " + names++, false));
            }
            List.copyOf(active).forEach(this::advance);
            amend();
        }

        private void reportThefts() {
            unreported.forEach(theft -> sender.accept(theft.victim().member(), policy.reportStolen(theft.key())));
            unreported.clear();
        }

        /** Also tries the attempts that were approved, which must stay. */
        private void prune() {
            List<Opening> due = unpruned.stream()
                    .filter(opening -> now.millis() >= opening.getDeadline() + RETENTION.toMillis())
                    .toList();
            unpruned.removeAll(due);
            due.stream()
                    .map(Opening::getId)
                    .distinct()
                    .forEach(id -> relay(Call.newBuilder().setPrune(id).build()));
        }

        private void advance(Name name) {
            Optional<Attempt> last = attempt(name, lastNumber(name));
            if (last.isEmpty()) {
                request(name);
                if (random.happens(0.4)) {
                    request(name);
                }
                return;
            }
            switch (status(last.get())) {
                case WAITING -> decide(last.get());
                case APPROVED -> reconsider(last.get());
                default -> request(name);
            }
        }

        private void decide(Attempt waiting) {
            Name name = waiting.id().getName();
            switch (random.below(10)) {
                case 0, 1 -> vote(waiting, Choice.REJECT, 2);
                case 2 -> cancel(waiting);
                case 3 -> {
                    request(name);
                    vote(waiting, Choice.APPROVE, 1);
                }
                default -> vote(waiting, Choice.APPROVE, 2);
            }
            if (random.happens(0.5)) {
                // Late approvals of the attempt before, which may be of the other artifact.
                attempt(name, waiting.id().getNumber() - 1).ifPresent(earlier -> vote(earlier, Choice.APPROVE, 2));
            }
        }

        private void reconsider(Attempt approved) {
            Name name = approved.id().getName();
            if (!approved.opening().getVersion().equals(currentHash) && random.happens(0.7)) {
                renew(approved.opening());
                return;
            }
            switch (random.below(6)) {
                case 0 -> request(name);
                case 1 -> vote(approved, Choice.REJECT, 2);
                case 2 -> {
                    vote(approved, Choice.WITHDRAW, 2);
                    cancel(approved);
                }
                case 3 -> stealPersonsKey(approved);
                case 4 -> active.remove(name);
                default -> {
                    // It stays approved, perhaps until an amendment calls for its renewal.
                }
            }
        }

        private void request(Name name) {
            request(name, random.happens(0.3) ? 2 * SECOND_MILLIS : 60 * SECOND_MILLIS);
        }

        /** Asks for one of the name's two artifacts, sometimes with a key that is stolen for it. */
        private void request(Name name, long millis) {
            KeyHolder requester = random.pick(current.requesters());
            Opening.Builder opening = nextAttempt(name, requester, millis);
            String content = name.getName() + (random.happens(0.5) ? " built here" : " built there");
            // The description is the artifact only if there are no subjects.
            opening.setDescription(content).getRequestBuilder();
            if (random.happens(0.8)) {
                opening.getRequestBuilder()
                        .addSubjectsBuilder()
                        .setName("app.bin")
                        .setSha256(ByteString.copyFrom(
                                Sha256.hash(Encoding.utf8(content)).toBytes()));
            }
            open(opening.build(), random.happens(0.08) ? steal(requester) : policy.keyOf(requester));
        }

        private void renew(Opening approved) {
            KeyHolder requester = random.pick(current.requesters());
            Opening renewal = nextAttempt(approved.getId().getName(), requester, 60 * SECOND_MILLIS)
                    .setDescription(approved.getDescription())
                    .setRequest(approved.getRequest().toBuilder().setRenewal(true))
                    .build();
            open(renewal, policy.keyOf(requester));
        }

        /** The thief approves in the person's name. The report of the theft then voids the person's vote. */
        private void stealPersonsKey(Attempt attempt) {
            KeyHolder victim = random.pick(people(attempt));
            relay(policy.vote(attempt, victim, steal(victim), Choice.APPROVE));
        }

        private VoterKey steal(KeyHolder victim) {
            VoterKey key = policy.stealFrom(victim);
            unreported.add(new Theft(victim, key));
            return key;
        }

        private void amend() {
            Name name = name("version " + (current.message().getNumber() + 1), true);
            Optional<Attempt> waiting =
                    attempt(name, lastNumber(name)).filter(attempt -> status(attempt) == Status.WAITING);
            if (waiting.isPresent()) {
                vote(waiting.get(), Choice.APPROVE, 3);
            } else if (random.happens(0.25)) {
                int group = random.below(current.groups().size());
                KeyHolder opener = current.groups().get(group).getFirst();
                Opening amendment = nextAttempt(name, opener, 60 * SECOND_MILLIS)
                        .setNextVersion(policy.next(current.message(), group))
                        .build();
                open(amendment, policy.keyOf(opener));
            }
        }

        /** Its deadline is the last whole second within the given time. */
        private Opening.Builder nextAttempt(Name name, KeyHolder opener, long millis) {
            return Opening.newBuilder()
                    .setId(AttemptId.newBuilder().setName(name).setNumber(lastNumber(name) + 1))
                    .setVersion(currentHash)
                    .setSigner(opener.name())
                    .setDeadline((now.millis() + millis) / SECOND_MILLIS * SECOND_MILLIS);
        }

        private void open(Opening opening, VoterKey key) {
            unpruned.add(opening);
            relay(policy.open(opening, key));
        }

        private void vote(Attempt attempt, Choice choice, int voters) {
            List<KeyHolder> people = people(attempt);
            int first = random.below(people.size());
            for (int at = first; at < first + voters; at++) {
                KeyHolder person = people.get(at % people.size());
                relay(policy.vote(attempt, person, policy.keyOf(person), choice));
            }
        }

        private void cancel(Attempt attempt) {
            Opening opening = attempt.opening();
            attempt.version().requesters().stream()
                    .filter(requester -> requester.name().equals(opening.getSigner()))
                    .forEach(opener -> relay(policy.cancel(opening, policy.keyOf(opener))));
        }

        private void relay(Call call) {
            sender.accept(random.pick(current.message().getGroupsList()).getMember(), call);
        }

        private List<KeyHolder> people(Attempt attempt) {
            return attempt.version().people().toList();
        }

        private Status status(Attempt attempt) {
            return Verdicts.of(attempt, now).getStatus();
        }

        private Optional<Attempt> attempt(Name name, int number) {
            return state.attempt(name, number);
        }

        private int lastNumber(Name name) {
            return state.stateOf(name).getLastAttempt();
        }
    }
}
