package io.quorate.modules;

import io.quorate.chain.module.Names;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Creates random operations with few names, so that they often conflict. Senders mostly use their own instances, reveal
 * the values that they committed to, and repeat the rules of an existing decision.
 */
final class RandomOperations {
    static final List<String> MEMBERS = List.of("alice", "bob", "anna", "ben");

    /** Instances per member. */
    private static final int INSTANCES = 3;

    /** All instances but the last. */
    static final List<String> REGISTERED = IntStream.range(0, MEMBERS.size() * INSTANCES - 1)
            .mapToObj(number -> instance(number / INSTANCES, number % INSTANCES))
            .toList();

    /**
     * The operations of one transaction.
     *
     * @param sender the name of an instance for its key, or of a member for its operator key
     */
    record Batch(String sender, List<Operation> operations) {
        Transaction transaction(BuiltInTestChain chain, BlockTime expiry) {
            PublicKey key = sender.contains("/") ? BuiltInTestChain.keyOf(sender) : BuiltInTestChain.operator(sender);
            return chain.transaction(key, expiry, operations.toArray(Operation[]::new));
        }
    }

    private final Random random;
    private final TreeMap<String, DecisionRules> rules = new TreeMap<>();
    private final TreeMap<String, Secret> secrets = new TreeMap<>();

    private record Secret(String value, Bytes nonce) {}

    RandomOperations(Random random) {
        this.random = random;
    }

    /** One to three operations in a block of a development chain, at this time. */
    Batch next(int era, BlockTime time) {
        String topic = topic(era);
        int member =
                topic.contains("/") && random.nextBoolean() ? MEMBERS.indexOf("anna") : random.nextInt(MEMBERS.size());
        String instance = instance(member, random.nextInt(INSTANCES));
        if (isLate(topic, time) && random.nextInt(4) > 0) {
            instance = committed(instance, topic);
        }
        String sender = REGISTERED.contains(instance) && random.nextInt(12) > 0 ? instance : anyOf(MEMBERS);
        List<Operation> operations = new ArrayList<>();
        for (int i = random.nextInt(3) == 0 ? random.nextInt(3) : 0; i >= 0; i--) {
            operations.add(one(instance, operations.isEmpty() ? topic : topic(era), time));
        }
        return new Batch(sender, operations);
    }

    /** Each era has a shared topic, and one in a member's namespace. */
    private String topic(int era) {
        return (random.nextInt(3) == 0 ? "anna/" : "") + "topic" + era;
    }

    private boolean isLate(String topic, BlockTime time) {
        return rules.containsKey(topic)
                && rules.get(topic).ballot() instanceof BallotRule.Secret deadlines
                && deadlines.commits().millis() <= time.millis();
    }

    private Operation one(String instance, String topic, BlockTime time) {
        Optional<DecisionRules> known = Optional.ofNullable(rules.get(topic));
        return switch (random.nextInt(16)) {
            case 1 -> QuorumCalls.open(topic, rulesOf(topic, time));
            case 2 -> QuorumCalls.prune(topic);
            case 3 -> put(instance);
            case 4 -> delete(key(instance));
            default ->
                // Mostly an operation that fits the topic.
                known.isEmpty() && random.nextInt(4) > 0
                        ? QuorumCalls.open(topic, rulesOf(topic, time))
                        : act(instance, topic, known, time);
        };
    }

    private Operation act(String instance, String topic, Optional<DecisionRules> known, BlockTime time) {
        boolean secret =
                known.filter(each -> each.ballot() instanceof BallotRule.Secret).isPresent();
        if (random.nextInt(16) == 0) {
            secret = !secret;
        }
        if (!secret) {
            return QuorumCalls.vote(instance, topic, value(), total());
        }
        if (random.nextInt(8) == 0 ^ isLate(topic, time)) {
            return reveal(instance, topic);
        }
        return commit(instance, topic);
    }

    /** An instance  that has committed on the topic, or the given one if there is none. */
    private String committed(String instance, String topic) {
        List<String> ids = secrets.keySet().stream()
                .filter(key -> key.endsWith(" " + topic))
                .map(key -> key.substring(0, key.indexOf(' ')))
                .toList();
        return ids.isEmpty() ? instance : anyOf(ids);
    }

    private static String instance(int member, int number) {
        return MEMBERS.get(member) + "/i" + number;
    }

    private DecisionRules rulesOf(String topic, BlockTime time) {
        if (random.nextInt(6) == 0) {
            return rules(time);
        }
        return rules.computeIfAbsent(topic, name -> rules(time));
    }

    private DecisionRules rules(BlockTime time) {
        if (random.nextInt(4) == 0) {
            return groups(time);
        }
        boolean listed = random.nextBoolean();
        Electorate electorate = listed ? new Electorate.Listed(list()) : new Electorate.Open(1 + random.nextInt(6));
        Weighting weighting = listed ? anyOf(List.of(Weighting.values())) : Weighting.EQUAL;
        return new DecisionRules(
                electorate,
                anyOf(List.of(QuorumKind.PLURALITY, QuorumKind.MAJORITY, QuorumKind.SUPERMAJORITY)),
                weighting,
                ballot(time));
    }

    private DecisionRules groups(BlockTime time) {
        List<List<String>> groups = new ArrayList<>();
        List<String> left = new ArrayList<>(list());
        while (!left.isEmpty()) {
            List<String> group = left.subList(0, 1 + random.nextInt(Math.min(3, left.size())));
            groups.add(List.copyOf(group));
            group.clear();
        }
        int smallest = groups.stream().mapToInt(List::size).min().orElseThrow();
        BallotRule ballot = random.nextBoolean()
                ? BallotRule.withoutDeadline()
                : new BallotRule.Open(Optional.of(later(time, random.nextInt(12))));
        return new DecisionRules(
                new Electorate.Grouped(groups, 1 + random.nextInt(groups.size()), 1 + random.nextInt(smallest)),
                QuorumKind.GROUPS,
                Weighting.EQUAL,
                ballot);
    }

    private <T> T anyOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private List<String> list() {
        List<String> ids = new ArrayList<>();
        for (int member = 0; member < MEMBERS.size(); member++) {
            for (int i = 0; i < INSTANCES; i++) {
                if (random.nextInt(3) == 0) {
                    ids.add(instance(member, i));
                }
            }
        }
        return ids.isEmpty() ? List.of(instance(0, 0)) : ids;
    }

    private BallotRule ballot(BlockTime time) {
        return switch (random.nextInt(4)) {
            case 0 -> BallotRule.withoutDeadline();
            case 1 -> new BallotRule.Open(Optional.of(later(time, random.nextInt(12))));
            default -> {
                int commits = random.nextInt(9);
                yield new BallotRule.Secret(later(time, commits), later(time, commits + 1 + random.nextInt(9)));
            }
        };
    }

    private static BlockTime later(BlockTime time, int seconds) {
        return time.plus(Duration.ofSeconds(seconds));
    }

    private Operation commit(String instance, String topic) {
        byte[] nonce = new byte[Commitment.NONCE_BYTES];
        random.nextBytes(nonce);
        Secret secret = secrets.computeIfAbsent(instance + " " + topic, name -> new Secret(value(), Bytes.of(nonce)));
        // Sometimes the commitment of another instance.
        String committer = random.nextInt(16) == 0 ? instance(0, 0) : instance;
        Hash commitment = Commitment.of(BuiltInTestChain.ID, topic, committer, secret.value(), secret.nonce());
        return QuorumCalls.commit(instance, topic, commitment);
    }

    private Operation reveal(String instance, String topic) {
        Secret secret = Optional.ofNullable(secrets.get(instance + " " + topic))
                .orElse(new Secret("a", Bytes.of(new byte[Commitment.NONCE_BYTES])));
        return QuorumCalls.reveal(instance, topic, random.nextInt(6) == 0 ? value() : secret.value(), secret.nonce());
    }

    private Operation put(String instance) {
        Bytes value = random.nextInt(9) == 0 ? Bytes.of(new byte[random.nextInt(300)]) : small();
        int condition = random.nextInt(4);
        if (condition == 1) {
            Bytes expected = small();
            return KvCalls.putIfEqual(key(instance), value, expected);
        }
        return condition == 0 ? KvCalls.putIfAbsent(key(instance), value) : KvCalls.put(key(instance), value);
    }

    private Operation delete(String key) {
        return random.nextBoolean() ? KvCalls.delete(key) : KvCalls.deleteIfEqual(key, small());
    }

    private String key(String instance) {
        return (random.nextInt(8) == 0 ? anyOf(MEMBERS) : Names.member(instance).orElseThrow()) + "/key"
                + random.nextInt(6);
    }

    private Bytes small() {
        return Bytes.ofText("v".repeat(1 + random.nextInt(3)));
    }

    private String value() {
        return String.valueOf((char) ('a' + random.nextInt(3)));
    }

    private Optional<Integer> total() {
        return switch (random.nextInt(12)) {
            case 0 -> Optional.of(random.nextInt(8));
            case 1 -> Optional.of(5);
            case 2 -> Optional.of(random.nextBoolean() ? 1001 : 1);
            default -> Optional.empty();
        };
    }
}
