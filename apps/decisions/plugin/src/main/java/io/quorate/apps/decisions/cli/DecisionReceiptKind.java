package io.quorate.apps.decisions.cli;

import io.quorate.apps.decisions.client.AboutDecision;
import io.quorate.cli.audit.ReceiptKind;
import io.quorate.cli.rpc.CallerNamespace;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.About;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate receipt --decision}. */
@Command(
        description = "A receipt for a decision can prove that there is none.%n",
        footer = "  quorate receipt --decision upgrade-7 --out decision.receipt")
final class DecisionReceiptKind implements ReceiptKind {
    @Option(names = "--decision", paramLabel = "TOPIC", description = "The decision on this topic.")
    private Optional<String> decision = Optional.empty();

    @Override
    public String option() {
        return "--decision";
    }

    @Override
    public boolean isChosen() {
        return decision.isPresent();
    }

    @Override
    public About about() {
        return new AboutDecision(decision.orElseThrow());
    }

    @Override
    public About completed(RpcClient node) throws InterruptedException {
        return new AboutDecision(CallerNamespace.ofNode(node).completeShared(decision.orElseThrow()));
    }
}
