package io.quorate.apps.approvals.cli;

import io.quorate.api.text.Quoted;
import io.quorate.apps.approvals.client.AboutPolicy;
import io.quorate.apps.approvals.client.ApprovalQuery;
import io.quorate.apps.approvals.client.ApprovalReceipts;
import io.quorate.apps.approvals.client.ApprovalResult;
import io.quorate.apps.approvals.client.VerdictText;
import io.quorate.cli.audit.Polling;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Receipt;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;

/** Polls the receipt of a request for {@code quorate gate}, and keeps the latest verdict. Not thread-safe. */
final class ApprovalWatch implements Polling.Poll {
    private final RpcClient client;
    private final ReceiptTrust trust;
    private final ApprovalReceipts receipts;
    private final Supplier<ApprovalQuery> queries;
    private Optional<Seen> latest = Optional.empty();

    /** A verified receipt, and what it says. */
    record Seen(Receipt receipt, ApprovalReport report) {}

    /** @param queries gives the query with the current time, since validity and age depend on it */
    ApprovalWatch(RpcClient client, ReceiptTrust trust, Supplier<ApprovalQuery> queries) {
        this.client = client;
        this.trust = trust;
        this.receipts = new ApprovalReceipts(trust.genesis(), trust.trusted());
        this.queries = queries;
    }

    @Override
    public Optional<String> run() throws InterruptedException {
        ApprovalQuery asked = queries.get();
        Receipt receipt;
        try {
            receipt = trust.fetch(
                    new QuorateClient(
                            client.within(client.connection().timeout()).connection()),
                    new AboutPolicy.Attempts(asked.pin(), asked.name()));
        } catch (RpcErrorException e) {
            return Optional.of(client.reasonToRetry(e));
        } catch (IOException e) {
            return Optional.of(client.reasonToRetry(e));
        }
        ApprovalQuery query = queries.get();
        ApprovalResult result = receipts.verify(receipt, query);
        if (result instanceof ApprovalResult.Unproven unproven) {
            throw ReceiptTrust.refused(unproven.refusal(), "the request " + Quoted.of(query.name()));
        }
        latest = Optional.of(new Seen(receipt, new ApprovalReport(result, query)));
        if (result instanceof ApprovalResult.Refused refused) {
            return switch (refused.cause()) {
                case NOT_REQUESTED -> Optional.of(Quoted.of(query.name()) + " has not been requested yet");
                case AGE -> Optional.of("the node's receipt is too old, or this machine's clock is wrong");
                case INVALID, UNKNOWN_PIN -> throw OperatorException.failure(refused.reason());
                case OLDER_VERSION, OTHER_SUBJECTS -> Optional.empty();
            };
        }
        ApprovalResult.Judged judged = (ApprovalResult.Judged) result;
        return judged.verdict().getStatus() == Status.WAITING
                ? Optional.of(VerdictText.reason(judged.attempt(), judged.verdict()))
                : Optional.empty();
    }

    Optional<Seen> latest() {
        return latest;
    }
}
