package io.quorate.chain;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.chain.StakingModel.Member;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random validator operations and evidence have the same results and lead to the same sets in the ledger and in the
 * reference model.
 */
@Tag("full")
@Tag("sweep")
class StakingModelTest {
    /** The number of chains. */
    private static final int SEQUENCES = 250 * Integer.getInteger("sweep.depth", 1);

    private static final int BLOCKS = 10;
    private static final List<String> NAMES = List.of("a", "b", "c", "d", "u", "v", "w", "x");
    private static final List<String> OUTSIDE = List.of("u", "v", "w");

    private final Set<FailureCode> failures = EnumSet.noneOf(FailureCode.class);

    @Test
    void theLedgerBehavesLikeTheModelAndEveryFailureOccurs() {
        for (long seed = 0; seed < SEQUENCES; seed++) {
            new Run(seed).run();
        }
        Set<FailureCode> expected = EnumSet.range(FailureCode.NOT_A_VALIDATOR, FailureCode.INVALID_EVIDENCE);
        expected.add(FailureCode.TOO_EARLY);
        // ChangeTest and PenaltyTest cover a full queue and evidence of future epochs.
        expected.remove(FailureCode.ACTIVATION_QUEUE_FULL);
        expected.remove(FailureCode.FUTURE_EVIDENCE);
        assertThat(failures).isEqualTo(expected);
    }

    /** One random chain. */
    private final class Run {
        private final long seed;
        private final Random random;
        private final MemberChain chain;
        private final StakingModel model;
        private final List<String> story = new ArrayList<>();
        private final Map<String, GovernanceProto.Proposal> proposals = new TreeMap<>();
        private final Map<String, Long> sequences = new TreeMap<>();
        private int keys;

        Run(long seed) {
            this.seed = seed;
            this.random = new Random(seed);
            long[] stakes = random.longs(1 + random.nextInt(4), 1, 12).toArray();
            // Large enough that some of several concurrent joins have to wait.
            long admitted = 1L + random.nextInt(6);
            chain = MemberChain.of(stakes).admitting(admitted, OUTSIDE.toArray(String[]::new));
            chain.admitting(
                    0,
                    NAMES.stream()
                            .skip(stakes.length)
                            .filter(name -> !OUTSIDE.contains(name))
                            .toArray(String[]::new));
            NAMES.forEach(name -> sequences.put(name, chain.member(name).getSequence()));
            Map<String, Long> members = new LinkedHashMap<>();
            for (int i = 0; i < stakes.length; i++) {
                members.put(NAMES.get(i), stakes[i]);
            }
            Map<String, Long> outside = new TreeMap<>();
            OUTSIDE.forEach(name -> outside.put(name, admitted));
            model = new StakingModel(NAMES, members, outside);
        }

        void run() {
            for (int block = 0; block < BLOCKS; block++) {
                if (random.nextInt(12) == 0) {
                    chain.pass(Duration.ofHours(25));
                }
                List<Transaction> transactions = new ArrayList<>();
                List<Optional<FailureCode>> expected = new ArrayList<>();
                for (int i = random.nextInt(6); i > 0; i--) {
                    expected.add(act(transactions));
                    expected.get(expected.size() - 1).ifPresent(failures::add);
                }
                boolean last = random.nextInt(3) == 0;
                List<TransactionResult> results = chain.block(last, transactions);
                assertThat(results.stream().map(Run::failure).toList())
                        .as("seed %d: %s", seed, story)
                        .isEqualTo(expected);
                if (last) {
                    model.endEpoch(chain.time().millis());
                    story.add("epoch " + model.epoch());
                    assertSame();
                }
            }
        }

        private static Optional<FailureCode> failure(TransactionResult result) {
            return result instanceof TransactionResult.Failed failed
                    ? Optional.of(FailureCode.valueOf(failed.code()))
                    : Optional.empty();
        }

        private void assertSame() {
            assertThat(chain.set().validators().stream()
                            .map(validator -> validator.key() + " " + validator.power())
                            .toList())
                    .as("seed %d: the set after %s", seed, story)
                    .isEqualTo(model.set().stream()
                            .map(member -> MemberChain.votes(member.key()).publicKey() + " " + member.power())
                            .toList());
            for (String name : model.accounts()) {
                assertThat(chain.stake(name))
                        .as("seed %d: the stake of %s after %s", seed, name, story)
                        .isEqualTo(model.stake(name));
            }
        }

        private <T> T any(List<T> list) {
            return list.get(random.nextInt(list.size()));
        }

        /** Adds a random transaction and returns the expected failure code. */
        private Optional<FailureCode> act(List<Transaction> transactions) {
            String name = any(NAMES);
            return switch (random.nextInt(9)) {
                case 0, 1 -> join(random.nextBoolean() ? any(OUTSIDE) : name, transactions);
                case 2 -> {
                    add(transactions, name, "leaves", StakingCalls.leave());
                    yield model.leave(name);
                }
                case 3 -> {
                    add(transactions, name, "is unjailed", StakingCalls.unjail());
                    yield model.unjail(name);
                }
                case 4 -> rotate(name, transactions);
                case 5, 6 -> {
                    int id = random.nextInt(6);
                    String to = id < 4 ? NAMES.get(id) : name;
                    long amount = random.nextInt(12) == 0 ? 1L << 61 : 1 + 3L * id;
                    String signer = random.nextInt(20) == 0 ? "stranger" : NAMES.get(random.nextInt(5));
                    GovernanceProto.Proposal proposal = proposals.computeIfAbsent(
                            to + " " + amount, key -> chain.propose(MemberChain.setStake(to, amount)));
                    long sequence = sequences.merge(signer, 1L, Long::sum);
                    GovernanceProto.OwnerRequest request = OwnerRequests.of(
                            MemberChain.ID,
                            signer,
                            sequence,
                            chain.time().plus(Duration.ofDays(1)),
                            List.of(GovernanceProto.OwnerAction.newBuilder()
                                    .setApprove(proposal)
                                    .build()));
                    add(
                            transactions,
                            "a",
                            "carries that " + signer + " approves " + amount + " for " + to,
                            MemberChain.signed(request, signer + " owner"));
                    yield model.approveStake(signer, to, amount);
                }
                default -> accuse(transactions);
            };
        }

        private void add(List<Transaction> transactions, String sender, String what, Operation operation) {
            story.add(sender + " " + what);
            transactions.add(chain.transaction(MemberChain.senderOf(sender, operation), operation));
        }

        private Optional<FailureCode> join(String name, List<Transaction> transactions) {
            String key = random.nextInt(4) == 0 ? any(NAMES) : name;
            String provenFor = random.nextInt(8) == 0 ? any(NAMES) : name;
            Operation join = MemberChain.join(provenFor, MemberChain.votes(key));
            if (random.nextInt(12) == 0) {
                add(
                        transactions,
                        name,
                        "joins by no key",
                        MemberChain.altered(
                                join,
                                call -> call.getJoinBuilder().setConsensusKey(ByteString.copyFrom(new byte[32]))));
                return model.join(name, StakingModel.NO_KEY, provenFor);
            }
            add(transactions, name, "joins by " + key, join);
            return model.join(name, key, provenFor);
        }

        private Optional<FailureCode> rotate(String name, List<Transaction> transactions) {
            String old = random.nextInt(8) == 0 ? name : model.key(name).orElse(name);
            String key = random.nextInt(4) == 0 ? any(NAMES) : name + keys++;
            Signer by = MemberChain.votes(old);
            add(transactions, name, "rotates to " + key, MemberChain.rotation(name, by, MemberChain.votes(key)));
            return model.rotate(name, old, key);
        }

        private Optional<FailureCode> accuse(List<Transaction> transactions) {
            int epoch = Math.max(1, model.epoch() - random.nextInt(5));
            Epoch in = new Epoch(epoch);
            long view = 1L + random.nextInt(3);
            long now = chain.time().plus(Duration.ofSeconds(1)).millis();
            if (random.nextInt(8) == 0) {
                List<Member> members = new ArrayList<>(model.set(epoch));
                members.remove(random.nextInt(members.size()));
                if (members.isEmpty()) {
                    members.addAll(model.set(epoch));
                }
                String[] keys = members.stream().map(Member::key).toArray(String[]::new);
                add(
                        transactions,
                        "a",
                        "accuses " + members + " of epoch " + epoch + " of collusion",
                        new SubmitEvidence(chain.collusion(in, view, keys)));
                return model.collude(members, epoch, now);
            }
            Member member = any(model.set(epoch));
            boolean equivocation = random.nextInt(3) == 0;
            boolean proves = equivocation || random.nextInt(4) > 0;
            add(
                    transactions,
                    "a",
                    "accuses " + member + " of epoch " + epoch,
                    new SubmitEvidence(
                            equivocation
                                    ? chain.equivocation(MemberChain.votes(member.key()), in, view)
                                    : proves
                                            ? chain.invalidProposal(member.key(), in, view)
                                            : chain.invalidProposal(member.key(), in, view, 0)));
            return model.accuse(member, equivocation, epoch, proves, now);
        }
    }
}
