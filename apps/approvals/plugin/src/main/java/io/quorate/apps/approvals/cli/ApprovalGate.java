package io.quorate.apps.approvals.cli;

import io.quorate.api.json.Json;
import io.quorate.apps.approvals.client.ApprovalQuery;
import io.quorate.cli.audit.GateCommand;
import io.quorate.cli.audit.GateCondition;
import io.quorate.cli.audit.Polling;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.options.TrustedOption;
import io.quorate.node.errors.OperatorException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.node.ObjectNode;

/** {@code quorate gate --policy}: waits until a request is approved, or no longer waits for votes. */
@Command(
        header = "Wait until an artifact is approved, and report the outcome in the exit status.",
        description = "With --policy, which requires --chain, NAME is the name of a request."
                + " The command verifies the approvers' own signatures from the pin, as quorate verify does, and"
                + " accepts only a receipt that is at most --max-age old, by default 5m. It says whose votes are"
                + " missing, and also waits for a request that is not open yet.%n",
        exitCodeList = {
            "0:With --policy: the request is approved.",
            "1:With --policy: the request is not approved, and no longer waits for votes."
        },
        footer = "  quorate gate release-7 --policy PIN --file app.tar.gz --timeout 2h --chain genesis.json")
final class ApprovalGate implements GateCondition {
    @Mixin
    private final ApprovalQueryOptions query = new ApprovalQueryOptions();

    @Override
    public boolean isChosen() {
        return query.hasPolicy();
    }

    @Override
    public String usage() {
        return "--policy PIN, which says whose approval counts";
    }

    @Override
    public void checkOptions() {
        if (!isChosen() && query.hasDemands()) {
            throw OperatorException.usage(
                    "--file, --path, --subject, --max-age and --accept-older-versions require --policy");
        }
    }

    @Override
    public int await(GateCommand gate, Optional<ReceiptTrust> given, Optional<Duration> limit)
            throws InterruptedException {
        ReceiptTrust trust = given.orElseThrow(() ->
                OperatorException.usage("--policy requires --chain: without the genesis nothing can be verified"));
        Supplier<ApprovalQuery> queries = query.read(gate.name());
        ApprovalWatch watch = new ApprovalWatch(gate.client(limit), trust, queries);
        Optional<String> unfinished = new Polling(Polling.Clock.SYSTEM, gate::progress).until(limit, watch);
        Optional<ApprovalReport> report = watch.latest().map(ApprovalWatch.Seen::report);
        if (unfinished.isEmpty()) {
            gate.write(watch.latest().orElseThrow().receipt());
        }
        String verdict = unfinished
                .map(gate::timedOut)
                .orElseGet(
                        () -> report.orElseThrow().verdict() + " (proven " + TrustedOption.from(trust.trusted()) + ")");
        boolean approved = unfinished.isEmpty() && report.orElseThrow().result().isApproved();
        ObjectNode answer = report.map(ApprovalReport::json)
                .orElseGet(Json::object)
                .setAll(gate.answer(approved, unfinished.isEmpty(), Optional.of(trust), verdict));
        return gate.report(answer, terminal -> report.ifPresent(found -> found.printDetails(terminal)));
    }
}
