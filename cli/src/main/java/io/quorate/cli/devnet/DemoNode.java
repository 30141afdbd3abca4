package io.quorate.cli.devnet;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ConsensusAnswers.ConsensusReport;
import io.quorate.api.rpc.ConsensusAnswers.Health;
import io.quorate.api.rpc.ConsensusAnswers.Validators;
import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.About;
import io.quorate.client.OfflineVerifier;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A validator as the demonstration calls it. It retries for a while, because nothing is final until all have connected.
 */
public record DemoNode(ValidatorProcess process, Terminal terminal) {
    private static final Columns STEPS = new Columns("  %-9s %-34s %s  (%d ms)");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration PAUSE = Duration.ofMillis(50);

    public String name() {
        return process.name();
    }

    /** Calls the node until it has a result, and returns that. The call must be safe to repeat. */
    public <T> T await(String what, SingleWrite.Call<Optional<T>> read) throws InterruptedException {
        SingleWrite.Patience patience = patience(what);
        WaitNotice notice = new WaitNotice(terminal);
        while (true) {
            notice.showIfDue(() -> name() + ": " + what);
            try {
                Optional<T> result = read.make();
                if (result.isPresent()) {
                    return result.get();
                }
                patience.pauseAfter("it did not happen in time");
            } catch (RpcErrorException | IOException e) {
                patience.pauseAfter(String.valueOf(e.getMessage()));
            }
        }
    }

    /** Waits until the node finalizes another block after block 1, which upgrades the modules, and returns its height. */
    public Height awaitNewBlock() throws InterruptedException {
        Height before = await("consensus.state", () -> Optional.of(height()));
        return await(
                "finalizing a block",
                () -> Optional.of(height()).filter(before::isBefore).filter(height -> height.number() > 1));
    }

    /** Waits until the node signs, and sees blocks become final. */
    void awaitTakingWrites() throws InterruptedException {
        await(
                "being ready for writes",
                () -> Optional.of(process.client().tryCall("consensus.health", Json.object(), Health.class))
                        .filter(health -> health.ready() && health.finalizing()));
    }

    /** The current validator set. */
    Validators validators() throws InterruptedException {
        return await(
                "consensus.validators",
                () -> Optional.of(process.client().tryCall("consensus.validators", Json.object(), Validators.class)));
    }

    private Height height() throws RpcErrorException, IOException, InterruptedException {
        return process.client()
                .tryCall("consensus.state", Json.object(), ConsensusReport.class)
                .finalizedHeight();
    }

    /** Makes the node sign a call once, and returns when the call has had its effect. */
    public void write(String method, ObjectNode parameters, SingleWrite.Call<Boolean> effect)
            throws InterruptedException {
        new SingleWrite(() -> call(method, parameters), effect).run(patience(method));
    }

    public JsonNode call(String method, ObjectNode parameters)
            throws RpcErrorException, IOException, InterruptedException {
        return process.client().connection().call(method, parameters, Duration.ZERO);
    }

    /** Fetches a receipt, prints that step, and verifies the receipt as somebody without a node would. */
    public Outcome.Proven prove(About about, Genesis genesis) throws InterruptedException {
        long start = System.nanoTime();
        QuorateClient client = new QuorateClient(process.client().connection());
        byte[] receipt =
                StoredForms.encode(await("chain.receipt", () -> Optional.of(client.receipt(about, Optional.empty()))));
        printStep("hands out a receipt", receipt.length + " bytes", start);
        Outcome outcome = new OfflineVerifier(genesis).verify(receipt, Optional.empty());
        if (outcome instanceof Outcome.Unproven refused) {
            throw OperatorException.failure("the demonstration failed: the receipt was refused: " + refused.reason());
        }
        return (Outcome.Proven) outcome;
    }

    /** Prints a step that began at this time of {@link System#nanoTime}. */
    public void printStep(String what, String outcome, long start) {
        STEPS.print(terminal, name(), what, outcome, (System.nanoTime() - start) / 1_000_000);
    }

    private SingleWrite.Patience patience(String what) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        return problem -> {
            if (!process.isAlive() || System.nanoTime() > end) {
                throw OperatorException.failure("the demonstration failed at " + name() + ": "
                        + process.child()
                                .unexpectedExit()
                                .map(OperatorException::getMessage)
                                .orElse(what + ": " + problem));
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE.toMillis());
        };
    }
}
