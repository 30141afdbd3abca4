package io.quorate.apps.approvals.cli;

import io.quorate.apps.approvals.client.AboutPolicy;
import io.quorate.cli.audit.ReceiptKind;
import io.quorate.client.About;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate receipt --request}. */
@Command(footer = "  quorate receipt --policy PIN --request release-7 --out approval.receipt")
final class ApprovalReceiptKind implements ReceiptKind {
    @Option(names = "--request", paramLabel = "NAME", description = "With --policy: the request of this name.")
    private Optional<String> request = Optional.empty();

    @Mixin
    private final PolicyOption policy = new PolicyOption();

    @Override
    public String option() {
        return "--request";
    }

    @Override
    public boolean isChosen() {
        return request.isPresent();
    }

    @Override
    public About about() {
        return new AboutPolicy.Attempts(policy.pin(), ApprovalQueryOptions.requireName(request.orElseThrow()));
    }

    @Override
    public String verifyOptions() {
        return " --policy PIN --request NAME --file FILE";
    }
}
