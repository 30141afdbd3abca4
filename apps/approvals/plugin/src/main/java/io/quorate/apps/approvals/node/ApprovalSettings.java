package io.quorate.apps.approvals.node;

import io.quorate.apps.approvals.client.PolicyReference;
import io.quorate.apps.approvals.node.notify.Receiver;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** The operator's settings for approvals, with the content of the webhooks file. A reload replaces them as a whole. */
record ApprovalSettings(List<PolicyReference> pinned, Optional<Webhooks> webhooks) {
    record Webhooks(List<Receiver> receivers, URI dashboard) {}
}
