package io.quorate.apps.log.simulation;

import io.quorate.chain.module.Operation;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.types.Bytes;
import io.quorate.simulator.module.ClientContext;
import io.quorate.simulator.scheme.MemberKeys;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Appends and trims in rounds. Each call is a new transaction for a random node, so the calls of a round race each
 * other. The data of an append is {@code MEMBER SEEN NUMBER}: it tells {@link LogHistoryCheck} who sent it, and the
 * newest index that was final then.
 */
final class LogWriters {
    private static final long POLL_MICROS = 20_000;
    private static final int BLOCKS_PER_ROUND = 2;
    private static final int CALLS_PER_ROUND = 4;

    /** So few that they collide, within a member and between members. */
    private static final int IDS = 6;

    private final ClientContext clients;
    private final SeededRandom random;
    private final List<MemberKeys> members;
    private final List<Sent> appends = new ArrayList<>();
    private long nextRound;
    private int roundsLeft;

    private record Sent(MemberKeys member, Operation call) {}

    LogWriters(ClientContext clients, int number, int rounds) {
        this.clients = clients;
        this.roundsLeft = rounds;
        this.random = SeededRandom.of(clients.scenario().seed(), "logs " + number);
        // The other two may be expelled, or not be admitted yet.
        this.members = List.of(
                clients.steadyMember(),
                clients.member(clients.scenario().nodes() / 2),
                clients.member(clients.scenario().nodes() - 1));
    }

    void start() {
        clients.queue().after(POLL_MICROS, () -> {
            if (roundsLeft > 0 && !clients.isStopped()) {
                clients.currentChain()
                        .filter(chain -> chain.height().number() >= nextRound)
                        .ifPresent(this::round);
                start();
            }
        });
    }

    private void round(MemoryBlockStore chain) {
        roundsLeft--;
        nextRound = chain.height().number() + BLOCKS_PER_ROUND;
        for (int calls = 0; calls < CALLS_PER_ROUND; calls++) {
            Sent next = next(new TableReader(chain.state()));
            clients.submitSoon(clients.transaction(next.member().operator(), next.call()), random);
        }
    }

    private Sent next(StateReader state) {
        if (!appends.isEmpty() && random.happens(0.25)) {
            // The first attempt may be pending, lost, final, or trimmed already.
            return random.pick(appends);
        }
        MemberKeys member = random.pick(members);
        String log = random.happens(0.7) ? "@" + LogSimulation.NAME : member.name(LogSimulation.NAME);
        Log seen = LogTables.head(state, log);
        if (random.happens(0.2)) {
            return new Sent(member, LogCalls.trim(log, random.between(seen.getOldest(), seen.getNewest() + 2)));
        }
        Sent append = new Sent(
                member,
                LogCalls.append(
                        log,
                        Bytes.ofText(member.name() + " " + seen.getNewest() + " " + appends.size()),
                        random.happens(0.8) ? Optional.of("id-" + random.below(IDS)) : Optional.empty(),
                        random.happens(0.4) ? Optional.of(seen.getNewest() + 1) : Optional.empty()));
        appends.add(append);
        return append;
    }
}
