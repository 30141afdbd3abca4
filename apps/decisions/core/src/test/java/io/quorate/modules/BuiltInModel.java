package io.quorate.modules;

import io.quorate.chain.FailureCode;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.TopicModel.Act;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.Decision.Status;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A simple and slow reference implementation of ledger.md with plain maps and lists. For each operation it collects all
 * failure codes that apply and returns the first in their order. The chain is one for development. A sender is the name
 * of an instance for its key, or of a member for its operator key.
 */
final class BuiltInModel {
    /** In the order they were opened. */
    final Map<String, TopicModel> topics = new LinkedHashMap<>();

    final Map<String, Entry> values = new TreeMap<>();
    /** The closed decisions in order of closing: topic, status, result. */
    final List<String> closings = new ArrayList<>();

    private final BuiltInSettings limits;
    private final Map<String, Long> stakes;
    private BlockTime now;

    BuiltInModel(BuiltInSettings limits, Map<String, Long> stakes, BlockTime now) {
        this.limits = limits;
        this.stakes = stakes;
        this.now = now;
    }

    record Entry(String owner, Bytes value) {}

    BuiltInModel copy() {
        BuiltInModel copy = new BuiltInModel(limits, stakes, now);
        copy.topics.putAll(topics);
        copy.values.putAll(values);
        copy.closings.addAll(closings);
        return copy;
    }

    /** Starts a block: closes overdue decisions. */
    void block(BlockTime time) {
        now = time;
        List<String> names = new ArrayList<>(topics.keySet());
        names.sort(Comparator.comparing(name ->
                topic(name).rules().ballot().end().map(BlockTime::millis).orElse(0L)));
        names.forEach(this::close);
    }

    private TopicModel topic(String name) {
        return Optional.ofNullable(topics.get(name)).orElseThrow();
    }

    private void close(String name) {
        TopicModel topic = topic(name);
        if (topic.closed().isEmpty() && topic.status(now).isClosed()) {
            topics.put(name, topic.closedAt(now));
            closings.add(
                    name + " " + topic.status(now) + " " + topic.result(now).orElse("-"));
        }
    }

    /**
     * Applies an operation, or returns the failure code. After a failure the model is inconsistent and must be
     * discarded.
     */
    Optional<FailureCode> apply(String sender, Operation operation) {
        EnumSet<FailureCode> codes = EnumSet.noneOf(FailureCode.class);
        if (operation.call() instanceof QuorumProto.Call call) {
            switch (call.getKindCase()) {
                case VOTE -> vote(sender, call.getVote(), codes);
                case OPEN -> open(sender, call.getOpen(), codes);
                case COMMIT -> commit(sender, call.getCommit(), codes);
                case REVEAL -> reveal(sender, call.getReveal(), codes);
                case PRUNE -> prune(sender, call.getPrune(), codes);
                default -> throw new AssertionError(call);
            }
        } else if (operation.call() instanceof KvProto.Call call && call.hasPut()) {
            put(sender, call.getPut(), codes);
        } else {
            delete(sender, ((KvProto.Call) operation.call()).getDelete(), codes);
        }
        if (codes.isEmpty()) {
            overLimit(member(sender), codes);
        }
        return codes.stream().findFirst();
    }

    /** The member of a sender, an instance, a topic or a key of the store. */
    static String member(String name) {
        return name.split("/", -1)[0];
    }

    static boolean isShared(String topic) {
        return !topic.contains("/");
    }

    private static boolean mayOpen(String sender, String topic) {
        return isShared(topic) || member(topic).equals(member(sender));
    }

    private static void owner(String sender, String instance, EnumSet<FailureCode> codes) {
        if (!RandomOperations.REGISTERED.contains(instance)) {
            codes.add(FailureCode.NOT_REGISTERED);
        } else if (!instance.equals(sender)) {
            codes.add(FailureCode.NOT_OWNER);
        }
    }

    private void vote(String sender, QuorumProto.Vote vote, EnumSet<FailureCode> codes) {
        owner(sender, vote.getInstanceId(), codes);
        int total = vote.hasTotalInstances() ? vote.getTotalInstances() : 3;
        if (total < 1 || total > 1000) {
            codes.add(FailureCode.INVALID_TOTAL);
        }
        Optional<TopicModel> known = Optional.ofNullable(topics.get(vote.getDecision()));
        if (known.isEmpty() && !mayOpen(sender, vote.getDecision())) {
            codes.add(FailureCode.NO_SUCH_DECISION);
        }
        known.ifPresent(topic -> {
            boolean otherTotal = vote.hasTotalInstances()
                    && total != topic.rules().electorate().size();
            if (otherTotal || topic.secret()) {
                codes.add(FailureCode.RULES_MISMATCH);
            }
            mayAct(vote.getDecision(), vote.getInstanceId(), codes);
        });
        if (codes.isEmpty()) {
            TopicModel topic = known.orElseGet(() -> TopicModel.opened(sender, DecisionRules.ofFirst(total), Map.of()));
            topics.put(
                    vote.getDecision(),
                    topic.with(new Act(sender, vote.getInstanceId(), Optional.empty(), Optional.of(vote.getValue()))));
            close(vote.getDecision());
        }
    }

    private void mayAct(String name, String instance, EnumSet<FailureCode> codes) {
        TopicModel topic = topic(name);
        if (topic.status(now).isClosed()) {
            codes.add(FailureCode.DECISION_CLOSED);
        }
        if (!topic.mayVote(name, instance)) {
            codes.add(FailureCode.NOT_IN_ELECTORATE);
        }
        if (topic.actOf(instance).isPresent()) {
            codes.add(FailureCode.ALREADY_VOTED);
        }
    }

    private void open(String sender, QuorumProto.Open open, EnumSet<FailureCode> codes) {
        DecisionRules rules = DecisionRules.of(open);
        if (!mayOpen(sender, open.getDecision())) {
            codes.add(FailureCode.NOT_OWNER);
        }
        Map<String, BigInteger> weights = new TreeMap<>();
        if (!(rules.electorate() instanceof Electorate.Open)) {
            for (String instance : rules.electorate().instances()) {
                if (RandomOperations.REGISTERED.contains(instance)) {
                    weights.put(instance, weight(rules.weighting(), instance));
                } else {
                    codes.add(FailureCode.NOT_REGISTERED);
                }
            }
            List<String> weighted = weights.keySet().stream()
                    .filter(instance -> weights.get(instance).signum() > 0)
                    .toList();
            if (weighted.isEmpty()) {
                codes.add(FailureCode.NO_WEIGHT);
            }
            if (rules.weighting() != Weighting.EQUAL
                    && weighted.stream()
                                    .map(instance -> stakes.containsKey(member(instance)) ? member(instance) : instance)
                                    .distinct()
                                    .count()
                            < weighted.size()) {
                codes.add(FailureCode.SHARED_WEIGHT);
            }
        }
        Optional.ofNullable(topics.get(open.getDecision())).ifPresent(topic -> {
            codes.add(FailureCode.ALREADY_OPENED);
            if (!topic.rules().equals(rules)) {
                codes.add(FailureCode.RULES_MISMATCH);
            }
            if (topic.status(now).isClosed()) {
                codes.add(FailureCode.DECISION_CLOSED);
            }
        });
        Optional<BlockTime> first = rules.ballot() instanceof BallotRule.Secret secret
                ? Optional.of(secret.commits())
                : ((BallotRule.Open) rules.ballot()).deadline();
        if (first.isPresent() && first.get().millis() <= now.millis()) {
            codes.add(FailureCode.DEADLINE_PASSED);
        }
        if (codes.isEmpty()) {
            topics.put(open.getDecision(), TopicModel.opened(sender, rules, weights));
        }
    }

    private BigInteger weight(Weighting weighting, String instance) {
        Optional<Long> stake = Optional.ofNullable(stakes.get(member(instance)));
        return BigInteger.valueOf(
                switch (weighting) {
                    case EQUAL -> 1;
                    case STAKE, EFFECTIVE ->
                        stake.orElse(granted(
                                BuiltInTestChain.keyOf(instance))); // all validators have full reputation and age 0
                });
    }

    private void commit(String sender, QuorumProto.Commit commit, EnumSet<FailureCode> codes) {
        owner(sender, commit.getInstanceId(), codes);
        Optional<TopicModel> known = secretTopic(commit.getDecision(), codes);
        known.ifPresent(topic -> {
            mayAct(commit.getDecision(), commit.getInstanceId(), codes);
            if (topic.status(now) != Status.COMMITTING) {
                codes.add(FailureCode.TOO_LATE);
            }
            if (topic.acts().size() == topic.rules().electorate().size()) {
                codes.add(FailureCode.ELECTORATE_FULL);
            }
        });
        if (codes.isEmpty()) {
            topics.put(
                    commit.getDecision(),
                    known.orElseThrow()
                            .with(new Act(
                                    sender,
                                    commit.getInstanceId(),
                                    Optional.of(Hash.of(commit.getCommitment().toByteArray())),
                                    Optional.empty())));
        }
    }

    private void reveal(String sender, QuorumProto.Reveal reveal, EnumSet<FailureCode> codes) {
        owner(sender, reveal.getInstanceId(), codes);
        Optional<TopicModel> known = secretTopic(reveal.getDecision(), codes);
        known.ifPresent(topic -> {
            if (topic.status(now).isClosed()) {
                codes.add(FailureCode.DECISION_CLOSED);
            }
            if (topic.status(now) == Status.COMMITTING) {
                codes.add(FailureCode.TOO_EARLY);
            }
            Optional<Act> act = topic.actOf(reveal.getInstanceId());
            if (act.isEmpty()) {
                codes.add(FailureCode.NO_COMMITMENT);
            } else {
                if (act.get().value().isPresent()) {
                    codes.add(FailureCode.ALREADY_VOTED);
                }
                if (!act.get()
                        .commitment()
                        .equals(Optional.of(Commitment.of(
                                BuiltInTestChain.ID,
                                reveal.getDecision(),
                                reveal.getInstanceId(),
                                reveal.getValue(),
                                Bytes.of(reveal.getNonce().toByteArray()))))) {
                    codes.add(FailureCode.INVALID_REVEAL);
                }
            }
        });
        if (codes.isEmpty()) {
            TopicModel topic = known.orElseThrow();
            int index = topic.acts().indexOf(topic.actOf(reveal.getInstanceId()).orElseThrow());
            topics.put(reveal.getDecision(), topic.revealing(index, reveal.getValue()));
            close(reveal.getDecision());
        }
    }

    private Optional<TopicModel> secretTopic(String name, EnumSet<FailureCode> codes) {
        Optional<TopicModel> known = Optional.ofNullable(topics.get(name));
        if (known.isEmpty()) {
            codes.add(FailureCode.NO_SUCH_DECISION);
        } else if (!known.get().secret()) {
            codes.add(FailureCode.RULES_MISMATCH);
            return Optional.empty();
        }
        return known;
    }

    private void prune(String sender, QuorumProto.Prune prune, EnumSet<FailureCode> codes) {
        Optional<TopicModel> known = Optional.ofNullable(topics.get(prune.getDecision()));
        if (known.isEmpty()) {
            codes.add(FailureCode.NO_SUCH_DECISION);
            return;
        }
        TopicModel topic = known.get();
        boolean mayPrune = isShared(prune.getDecision())
                ? sender.equals(topic.opener()) || sender.equals(member(topic.opener()))
                : mayOpen(sender, prune.getDecision());
        if (!mayPrune) {
            codes.add(FailureCode.NOT_OWNER);
        }
        if (topic.pruned()) {
            codes.add(FailureCode.ALREADY_PRUNED);
        }
        // The retention starts at the deadline or at an earlier closing.
        boolean kept = Stream.of(topic.closed(), topic.rules().ballot().end())
                .flatMap(Optional::stream)
                .noneMatch(closed ->
                        now.millis() >= closed.millis() + limits.retention().toMillis());
        if (!topic.status(now).isClosed() || kept) {
            codes.add(FailureCode.TOO_EARLY);
        }
        close(prune.getDecision());
        topics.put(
                prune.getDecision(), topic(prune.getDecision()).withoutVotes().forgotten());
    }

    private void put(String sender, KvProto.Put put, EnumSet<FailureCode> codes) {
        Optional<Entry> before = Optional.ofNullable(values.get(put.getKey()));
        if (!member(put.getKey()).equals(member(sender))) {
            codes.add(FailureCode.NOT_OWNER);
        }
        Optional<Bytes> expected =
                put.hasIfValue() ? Optional.of(Bytes.of(put.getIfValue().toByteArray())) : Optional.empty();
        if ((put.hasIfAbsent() || put.hasIfValue()) && !expected.equals(before.map(Entry::value))) {
            codes.add(FailureCode.VALUE_MISMATCH);
        }
        values.put(
                put.getKey(), new Entry(member(sender), Bytes.of(put.getValue().toByteArray())));
    }

    private void delete(String sender, KvProto.Delete delete, EnumSet<FailureCode> codes) {
        Optional<Entry> before = Optional.ofNullable(values.remove(delete.getKey()));
        if (!member(delete.getKey()).equals(member(sender))) {
            codes.add(FailureCode.NOT_OWNER);
        }
        if (before.isEmpty()) {
            codes.add(FailureCode.NO_SUCH_KEY);
            return;
        }
        if (delete.hasIfValue()
                && !Bytes.of(delete.getIfValue().toByteArray())
                        .equals(before.get().value())) {
            codes.add(FailureCode.VALUE_MISMATCH);
        }
    }

    private void overLimit(String member, EnumSet<FailureCode> codes) {
        if (openDecisions(member) > limits.openDecisions()) {
            codes.add(FailureCode.TOO_MANY_OPEN_DECISIONS);
        }
        if (keys(member) > limits.keys()) {
            codes.add(FailureCode.TOO_MANY_KEYS);
        }
        if (Math.max(valueBytes(member), bytes(member) - valueBytes(member)) > limits.bytes()) {
            codes.add(FailureCode.STATE_QUOTA_EXCEEDED);
        }
    }

    long openDecisions(String member) {
        return topics.values().stream()
                .filter(topic -> member(topic.opener()).equals(member)
                        && !topic.status(now).isClosed())
                .count();
    }

    long decided() {
        return topics.values().stream()
                .filter(topic -> topic.status(now) == Status.DECIDED)
                .count();
    }

    long keys(String member) {
        return values.values().stream()
                .filter(entry -> entry.owner().equals(member))
                .count();
    }

    long bytes(String member) {
        long bytes = 0;
        for (Map.Entry<String, TopicModel> entry : topics.entrySet()) {
            TopicModel topic = entry.getValue();
            if (member(topic.opener()).equals(member)) {
                bytes += utf8(entry.getKey()) + 128;
                if (!topic.dropped()) {
                    bytes += topic.weights().keySet().stream()
                            .mapToLong(instance -> utf8(instance) + 8 + 48)
                            .sum();
                }
            }
            if (topic.dropped() && topic.status(now) == Status.DECIDED) {
                Act winning = topic.winning();
                bytes += member(winning.sender()).equals(member)
                        ? utf8(winning.value().orElseThrow())
                        : 0;
            }
            for (Act act : topic.dropped() ? List.<Act>of() : topic.acts()) {
                if (member(act.sender()).equals(member)) {
                    bytes += utf8(act.instance())
                            + 64
                            + (act.commitment().isPresent() ? 32 : 0)
                            + act.value().map(BuiltInModel::utf8).orElse(0L);
                }
            }
        }
        for (Map.Entry<String, Entry> value : values.entrySet()) {
            bytes += value.getValue().owner().equals(member)
                    ? utf8(value.getKey()) + value.getValue().value().length()
                    : 0;
        }
        return bytes;
    }

    private static long utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    private long granted(PublicKey key) {
        return limits.weights().stream()
                .filter(weight -> weight.key().equals(key))
                .mapToLong(BuiltInSettings.Weight::weight)
                .findFirst()
                .orElse(0);
    }

    /** The part of the bytes that counts against the quota of the key-value store. */
    private long valueBytes(String member) {
        return values.entrySet().stream()
                .filter(each -> each.getValue().owner().equals(member))
                .mapToLong(
                        each -> each.getKey().length() + each.getValue().value().length())
                .sum();
    }
}
