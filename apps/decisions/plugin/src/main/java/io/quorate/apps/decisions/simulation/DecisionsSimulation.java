package io.quorate.apps.decisions.simulation;

import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Transaction;
import io.quorate.simulator.check.BlockCheck;
import io.quorate.simulator.module.ClientContext;
import io.quorate.simulator.module.SimulationPlugin;
import io.quorate.simulator.time.SeededRandom;
import java.util.Optional;

/** Adds voters to simulated runs, and counts their votes independently of the chain. */
public final class DecisionsSimulation implements SimulationPlugin {
    @Override
    public BlockCheck newCheck(ChainId chain) {
        return new VoteCountCheck(chain)::add;
    }

    @Override
    public void startClients(ClientContext clients) {
        new VotingClients(clients).start();
    }

    @Override
    public Optional<Transaction> nextTransaction(ClientContext clients, SeededRandom random) {
        return Optional.of(VotingClients.voteOnCurrentTopic(clients, random));
    }
}
