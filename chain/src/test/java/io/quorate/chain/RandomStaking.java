package io.quorate.chain;

import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.protocol.types.Epoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** A chain with random validator operations and evidence, most of which are refused. */
public final class RandomStaking {
    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e", "u", "v", "w", "x", "y", "z");

    private final Random random;
    private final MemberChain chain;

    private int keys;

    RandomStaking(Random random) {
        this.random = random;
        long stake = 1 + random.nextInt(40);
        long[] founders = random.longs(1 + random.nextInt(5), 1, 60).toArray();
        this.chain = MemberChain.of(founders).admitting(stake, "u", "v", "w", "x");
        chain.admitting(
                0,
                Stream.concat(NAMES.subList(founders.length, 5).stream(), Stream.of("y", "z"))
                        .toArray(String[]::new));
    }

    MemberChain chain() {
        return chain;
    }

    /** Executes a random operation or ends the epoch. */
    void step() {
        if (random.nextInt(5) == 0) {
            chain.endEpoch();
        } else {
            act();
        }
    }

    /** Executes a random operation in one or more blocks. */
    void act() {
        String name = NAMES.get(random.nextInt(NAMES.size()));
        switch (random.nextInt(7)) {
            case 0, 1 -> chain.apply(name, MemberChain.join(name));
            case 2 -> chain.apply(name, StakingCalls.leave());
            case 3 -> chain.apply(name, StakingCalls.unjail());
            case 4 ->
                chain.apply(
                        name,
                        MemberChain.rotation(
                                name, MemberChain.votes(name), MemberChain.votes(name + " key " + keys++)));
            case 5 -> {
                GovernanceProto.Proposal proposal = chain.propose(MemberChain.setStake(name, 1 + random.nextInt(60)));
                chain.block(
                        false,
                        NAMES.stream()
                                .map(signer -> chain.transaction("a node", chain.approval(signer, proposal)))
                                .toList());
            }
            default -> accuse();
        }
    }

    private void accuse() {
        if (random.nextInt(40) == 0) {
            String[] members = NAMES.stream()
                    .filter(name -> chain.set()
                            .indexOf(MemberChain.votes(name).publicKey())
                            .isPresent())
                    .toArray(String[]::new);
            chain.apply("a", new SubmitEvidence(chain.collusion(chain.epoch(), 1, members)));
        }
        Epoch epoch = new Epoch(1 + random.nextInt(Math.toIntExact(chain.epoch().number())));
        for (String name : NAMES) {
            if (chain.set(epoch).indexOf(MemberChain.votes(name).publicKey()).isPresent() && random.nextInt(6) == 0) {
                chain.apply(
                        "a",
                        new SubmitEvidence(
                                random.nextInt(3) == 0
                                        ? chain.equivocation(name, epoch, 1 + random.nextInt(9))
                                        : chain.invalidProposal(name, epoch, 1 + random.nextInt(9))));
            }
        }
    }

    /** The state root and the validator set after each step, and a hash of all results and events. */
    public static List<String> fingerprint(long seed, int steps) {
        RandomStaking staking = new RandomStaking(new Random(seed));
        List<String> lines = new ArrayList<>();
        for (int step = 0; step < steps; step++) {
            staking.step();
            lines.add(staking.chain.root().toHex() + " " + staking.chain.set().hash());
        }
        lines.add(staking.chain.history().toHex());
        return lines;
    }
}
