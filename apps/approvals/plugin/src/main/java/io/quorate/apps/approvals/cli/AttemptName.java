package io.quorate.apps.approvals.cli;

import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that name a request or an amendment. */
final class AttemptName {
    @Parameters(paramLabel = "NAME", description = "The name of the request or amendment.")
    private String name = "";

    @Option(names = "--amendment", description = "NAME is that of an amendment.")
    private boolean amendment;

    String name() {
        return ApprovalQueryOptions.requireName(name);
    }

    boolean isAmendment() {
        return amendment;
    }
}
