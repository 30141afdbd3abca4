package io.quorate.apps.approvals.client;

import io.quorate.api.json.Json;
import io.quorate.api.module.ProtoJson;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.statements.VoteSignature;
import java.io.IOException;

/** Calls the methods of approvals, with the errors and thread-safety of {@link QuorateClient}. */
public record ApprovalsClient(QuorateClient client) {
    /**
     * Has the node relay a signed statement, and waits until it is final. May be called again at any node, because a
     * statement counts at most once.
     *
     * @param call the statement's call without its signature: see {@code StatementCalls}
     */
    public ApprovalAnswers.Sent relay(ApprovalsProto.Call call, VoteSignature signature)
            throws RpcErrorException, IOException, InterruptedException {
        return client.call(
                "approvals.relay",
                Json.object().put("signature", signature.toText()).set("call", ProtoJson.of(call)),
                ApprovalAnswers.Sent.class);
    }
}
