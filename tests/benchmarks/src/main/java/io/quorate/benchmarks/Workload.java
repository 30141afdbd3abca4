package io.quorate.benchmarks;

import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.Operation;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.decisions.execution.QuorumModule;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.modules.values.KvCalls;
import io.quorate.modules.values.KvModule;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The kinds of operations to measure. Each prepares a state in which every operation of its block succeeds. */
public enum Workload {
    /** Registers new instances. The ledger checks the proof of possession of each. */
    REGISTER_INSTANCE {
        @Override
        String sender(int number) {
            return LedgerState.CLIENT;
        }

        @Override
        Operation operation(LedgerState state, int number) {
            return KeyPossession.registerInstance(
                    own("new-" + number),
                    LedgerState.signer("new " + number),
                    LedgerState.key(sender(number)),
                    List.of());
        }
    },
    /** Opens decisions of three instances each, by majority. */
    OPEN_DECISION {
        @Override
        Operation operation(LedgerState state, int number) {
            return QuorumCalls.open(own("new-" + number), DecisionRules.ofFirst(3));
        }
    },
    /** Casts open votes, one for each instance, {@value #VOTES} on each decision. */
    CAST_VOTE {
        @Override
        Operation operation(LedgerState state, int number) {
            return QuorumCalls.vote(
                    instance(number), own("decision-" + number / VOTES), "value-" + number % 3, Optional.of(INSTANCES));
        }
    },
    /** Casts votes that are weighted by grants of genesis, on decisions whose electorate lists a thousand instances. */
    CAST_WEIGHTED_VOTE {
        @Override
        LedgerState genesis() {
            QuorumProto.Settings.Builder settings = QuorumModule.SCHEMA.settings().toBuilder();
            for (int number = 0; number < INSTANCES; number++) {
                settings.addWeightsBuilder()
                        .setAccount(LedgerState.key(instance(number)).toHex())
                        .setWeight(1);
            }
            return new LedgerState(
                    FEW_VALIDATORS,
                    BLOCK,
                    List.of(
                            QuorumModule.SCHEMA.spec(settings.build()),
                            KvModule.SCHEMA.spec(KvModule.SCHEMA.settings())));
        }

        @Override
        void prepare(LedgerState state) {
            List<String> all =
                    IntStream.range(0, INSTANCES).mapToObj(Workload::instance).toList();
            DecisionRules rules = new DecisionRules(
                    new Electorate.Listed(all),
                    QuorumKind.SUPERMAJORITY,
                    Weighting.STAKE,
                    BallotRule.withoutDeadline());
            state.run(transactions(state, BLOCK / VOTES, number -> QuorumCalls.open(own("decision-" + number), rules)));
        }

        @Override
        Operation operation(LedgerState state, int number) {
            return QuorumCalls.vote(
                    instance(number), own("decision-" + number / VOTES), "value-" + number % 3, Optional.empty());
        }
    },
    /** Commits secret ballots. */
    COMMIT_BALLOT {
        @Override
        void prepare(LedgerState state) {
            openSecret(state);
        }

        @Override
        Operation operation(LedgerState state, int number) {
            return commit(state, number);
        }
    },
    /** Reveals secret ballots. */
    REVEAL_BALLOT {
        @Override
        void prepare(LedgerState state) {
            openSecret(state);
            state.run(transactions(state, BLOCK, number -> commit(state, number)));
            state.advanceTo(COMMIT_DEADLINE);
        }

        @Override
        Operation operation(LedgerState state, int number) {
            return QuorumCalls.reveal(
                    instance(number), own("decision-" + number / VOTES), "value-" + number % 3, nonce(number));
        }
    },
    /** Relays approvals, {@value #VOTES} on each request. The ledger checks the SSH signature of each. */
    APPROVE_REQUEST {
        @Override
        void prepare(LedgerState state) {
            state.run(
                    List.of(state.transaction(LedgerState.key(LedgerState.CLIENT), ApprovalOperations.publish(state))));
            state.run(transactions(state, BLOCK / VOTES, number -> ApprovalOperations.open(state, number)));
        }

        @Override
        Operation operation(LedgerState state, int number) {
            return ApprovalOperations.vote(state, number / VOTES, number % VOTES, Choice.APPROVE);
        }
    },
    /** Relays signed withdrawals of such approvals. */
    WITHDRAW_APPROVAL {
        @Override
        void prepare(LedgerState state) {
            APPROVE_REQUEST.prepare(state);
            state.run(APPROVE_REQUEST.block(state));
        }

        @Override
        Operation operation(LedgerState state, int number) {
            return ApprovalOperations.vote(state, number / VOTES, number % VOTES, Choice.WITHDRAW);
        }
    },
    /** Puts values of 32 bytes under new keys. */
    PUT_NEW_VALUE {
        @Override
        Operation operation(LedgerState state, int number) {
            return put(own("new-" + number));
        }
    },
    /** Overwrites values of 32 bytes. */
    PUT_VALUE {
        @Override
        Operation operation(LedgerState state, int number) {
            return put(own("key-" + number));
        }
    },
    /** Deletes values. */
    DELETE_VALUE {
        @Override
        Operation operation(LedgerState state, int number) {
            return KvCalls.delete(own("key-" + number));
        }
    },
    /** Prunes decisions that {@value #VOTES} votes each have closed, after the retention time. */
    PRUNE_DECISION {
        @Override
        void prepare(LedgerState state) {
            closeAndWait(state, BLOCK);
        }

        @Override
        String sender(int number) {
            return opener(number);
        }

        @Override
        Operation operation(LedgerState state, int number) {
            return QuorumCalls.prune(closed(number));
        }
    },
    /** The cost of pruning for each vote: the block deletes as many votes as other workloads have operations. */
    DROP_PRUNED_VOTE {
        @Override
        void prepare(LedgerState state) {
            closeAndWait(state, BLOCK / VOTES);
        }

        @Override
        Operation operation(LedgerState state, int number) {
            return PRUNE_DECISION.operation(state, number);
        }

        @Override
        List<Transaction> block(LedgerState state) {
            return PRUNE_DECISION.block(state).subList(0, BLOCK / VOTES);
        }
    },
    /** Members with stake ask to join the validator set. */
    JOIN {
        @Override
        String sender(int number) {
            return LedgerState.outsider(number);
        }

        @Override
        Operation operation(LedgerState state, int number) {
            return ValidatorOperations.join(state, number);
        }
    },
    /** Validators ask to leave a set of {@value #VALIDATORS}. */
    LEAVE {
        @Override
        LedgerState genesis() {
            return largeGenesis();
        }

        @Override
        String sender(int number) {
            return LedgerState.account(number);
        }

        @Override
        Operation operation(LedgerState state, int number) {
            return StakingCalls.leave();
        }
    },
    /** Validators that were jailed in the previous epoch ask to be unjailed. */
    UNJAIL {
        @Override
        LedgerState genesis() {
            return largeGenesis();
        }

        @Override
        void prepare(LedgerState state) {
            List<Transaction> all = transactions(state, BLOCK, number -> ValidatorOperations.accuse(state, number));
            for (int from = 0; from < BLOCK; from += Application.MAX_EVIDENCE_PER_BLOCK) {
                state.run(all.subList(from, Math.min(BLOCK, from + Application.MAX_EVIDENCE_PER_BLOCK)));
            }
            state.endEpoch();
        }

        @Override
        String sender(int number) {
            return LedgerState.account(number);
        }

        @Override
        Operation operation(LedgerState state, int number) {
            return StakingCalls.unjail();
        }
    },
    /**
     * Validators of a set of {@value #VALIDATORS} replace their consensus key. The ledger checks two signatures for
     * each.
     */
    ROTATE_KEY {
        @Override
        LedgerState genesis() {
            return largeGenesis();
        }

        @Override
        String sender(int number) {
            return LedgerState.account(number);
        }

        @Override
        Operation operation(LedgerState state, int number) {
            return ValidatorOperations.rotate(state, number);
        }
    },
    /** Approves proposals that set a member's stake. Three of four owners approve each, and the third executes it. */
    APPROVE_PROPOSAL {
        @Override
        String sender(int number) {
            return LedgerState.account(number % ValidatorOperations.APPROVERS);
        }

        @Override
        Operation operation(LedgerState state, int number) {
            return ValidatorOperations.approve(state, number);
        }
    },
    /**
     * Submits evidence of invalid proposals, each by another validator of a set of {@value #VALIDATORS}. The ledger
     * checks one signature for each. A block has only {@link Application#MAX_EVIDENCE_PER_BLOCK} of them: the report's
     * table divides by that number, but JMH's own output divides by {@value #BLOCK}.
     */
    SUBMIT_EVIDENCE {
        @Override
        LedgerState genesis() {
            return largeGenesis();
        }

        @Override
        int operations() {
            return Application.MAX_EVIDENCE_PER_BLOCK;
        }

        @Override
        Operation operation(LedgerState state, int number) {
            return ValidatorOperations.accuse(state, number);
        }
    };

    /** Transactions in a block, each with one operation. */
    static final int BLOCK = 200;

    /** Votes on each decision in a block. */
    static final int VOTES = 20;

    /** Large enough that a whole block of validators can leave. */
    static final int VALIDATORS = 300;

    private static final int FEW_VALIDATORS = 4;
    private static final int INSTANCES = Electorate.MAX_SIZE;
    private static final int VALUES = 10_000;
    private static final BlockTime COMMIT_DEADLINE = new BlockTime(60_000);

    abstract Operation operation(LedgerState state, int number);

    int operations() {
        return BLOCK;
    }

    /** Name of the account that sends the operation with this number. */
    String sender(int number) {
        return instance(number);
    }

    LedgerState genesis() {
        return new LedgerState(FEW_VALIDATORS, BLOCK);
    }

    void prepare(LedgerState state) {}

    /** Prepares a state with a thousand instances, ten thousand values and whatever else this workload needs. */
    LedgerState state() {
        return state(VALUES);
    }

    /** The same with so many values, at least {@value #BLOCK}. */
    LedgerState state(int values) {
        LedgerState state = genesis();
        state.register(
                IntStream.range(0, INSTANCES).mapToObj(Workload::instance).toList());
        state.run(transactions(state, values, number -> put(own("key-" + number))));
        prepare(state);
        return state;
    }

    List<Transaction> block(LedgerState state) {
        return IntStream.range(0, operations())
                .mapToObj(number -> state.transaction(LedgerState.key(sender(number)), operation(state, number)))
                .toList();
    }

    private static List<Transaction> transactions(LedgerState state, int count, IntFunction<Operation> operation) {
        return IntStream.range(0, count)
                .mapToObj(number ->
                        state.transaction(LedgerState.key(instance(number % INSTANCES)), operation.apply(number)))
                .toList();
    }

    private static LedgerState largeGenesis() {
        return new LedgerState(VALIDATORS, 0);
    }

    /** Closes decisions with {@value #VOTES} votes each, then advances past the time for which votes are kept. */
    private static void closeAndWait(LedgerState state, int decisions) {
        int majority = 2 * VOTES - 1;
        state.run(IntStream.range(0, decisions * VOTES)
                .mapToObj(number -> state.transaction(
                        LedgerState.key(instance(number % INSTANCES)),
                        QuorumCalls.vote(
                                instance(number % INSTANCES), closed(number / VOTES), "value", Optional.of(majority))))
                .toList());
        state.advanceTo(state.time()
                .plus(Duration.ofMillis(QuorumModule.SCHEMA.settings().getRetentionMillis()))
                .plus(Duration.ofSeconds(1)));
    }

    /** The instance that cast the first vote, which opened the decision. */
    private static String opener(int closed) {
        return instance(closed * VOTES % INSTANCES);
    }

    private static String closed(int number) {
        return own("closed-" + number);
    }

    private static void openSecret(LedgerState state) {
        DecisionRules rules = new DecisionRules(
                new Electorate.Open(INSTANCES),
                QuorumKind.MAJORITY,
                Weighting.EQUAL,
                new BallotRule.Secret(COMMIT_DEADLINE, COMMIT_DEADLINE.plus(Duration.ofHours(1))));
        state.run(transactions(state, BLOCK / VOTES, number -> QuorumCalls.open(own("decision-" + number), rules)));
    }

    private static Operation commit(LedgerState state, int number) {
        String decision = own("decision-" + number / VOTES);
        return QuorumCalls.commit(
                instance(number),
                decision,
                Commitment.of(state.chain(), decision, instance(number), "value-" + number % 3, nonce(number)));
    }

    private static Bytes nonce(int number) {
        return Bytes.of(Sha256.hash(("nonce " + number).getBytes(StandardCharsets.UTF_8))
                .toBytes());
    }

    private static Operation put(String key) {
        return KvCalls.put(key, Bytes.of(new byte[32]));
    }

    private static String instance(int number) {
        return own("instance-" + number);
    }

    /**
     * A name of the member that owns all instances, topics and values. It has no stake, so grants give its instances
     * weight.
     */
    private static String own(String name) {
        return Names.of(LedgerState.CLIENT, name);
    }
}
