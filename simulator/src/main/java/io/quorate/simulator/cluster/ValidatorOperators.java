package io.quorate.simulator.cluster;

import io.quorate.chain.ChainQueries;
import io.quorate.chain.module.Operation;
import io.quorate.chain.staking.KeyProofs;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.chain.staking.ValidatorStatus;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.types.ChainId;
import io.quorate.simulator.scenario.ByzantineValidator;
import java.util.Optional;

/**
 * The operators of validators: they ask to be unjailed, and replace keys. Each request goes to every node.
 */
final class ValidatorOperators {
    private static final long UNJAIL_INTERVAL_MICROS = 2_000_000;

    private final World world;

    ValidatorOperators(World world) {
        this.world = world;
    }

    /** Regularly submits an unjail request for each jailed validator. */
    void start() {
        if (world.scenario().clientLoad().allOperations()
                && !world.scenario().faulty().isEmpty()) {
            world.queue().after(UNJAIL_INTERVAL_MICROS, () -> {
                if (world.clients().isBusy()) {
                    world.scenario().faulty().stream()
                            .map(ByzantineValidator::node)
                            .filter(this::isJailed)
                            .forEach(validator -> submit(validator, StakingCalls.unjail()));
                    start();
                }
            });
        }
    }

    /** Whether a validator is jailed, according to the first honest node that runs. */
    private boolean isJailed(int validator) {
        return world.honest().stream()
                .filter(SimulatedNode::isRunning)
                .findFirst()
                .flatMap(simulatedNode -> account(simulatedNode, validator))
                .filter(account -> account.status() == ValidatorStatus.JAILED)
                .isPresent();
    }

    private Optional<ValidatorAccount> account(SimulatedNode simulatedNode, int validator) {
        return new ChainQueries(simulatedNode.store().state())
                .validator(world.keys().account(validator).address());
    }

    /** The call with which a validator joins the set. */
    Operation joining(int validator) {
        Signer signer = world.keys().of(validator).first();
        byte[] statement = KeyProofs.join(chain(), world.keys().account(validator), signer.publicKey());
        return StakingCalls.join(signer.publicKey(), signer.sign(statement));
    }

    void rotate(int validator) {
        Signer old = world.keys().of(validator).first();
        Signer later = world.keys().of(validator).later();
        byte[] statement =
                KeyProofs.rotation(chain(), world.keys().account(validator), old.publicKey(), later.publicKey());
        submit(validator, StakingCalls.rotateKey(later.publicKey(), old.sign(statement), later.sign(statement)));
    }

    private ChainId chain() {
        return world.genesis().chain();
    }

    private void submit(int validator, Operation operation) {
        world.clients().submitToAll(world.keys().of(validator).operator(), operation);
    }
}
