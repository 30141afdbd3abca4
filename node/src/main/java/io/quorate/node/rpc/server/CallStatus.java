package io.quorate.node.rpc.server;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.network.http.HttpHead;
import tools.jackson.databind.JsonNode;

/** Chooses the HTTP status of a JSON-RPC response (rpc.md, HTTP status). */
final class CallStatus {
    /** A preference in the sense of RFC 7240. */
    private static final String PREFERENCE = "status-503";

    /** The refusals of the longest batch are shorter than this, so a longer response need not be parsed. */
    private static final int MAX_REFUSAL_BYTES = 128 * 1024;

    private CallStatus() {}

    /** The status of a request that this node has not executed, and that another node may. */
    static HttpResponseStatus ofRefusal(HttpHead head) {
        return isPreferred(head) ? HttpResponseStatus.SERVICE_UNAVAILABLE : HttpResponseStatus.OK;
    }

    /** A proxy repeats the whole request, so the status is 503 only if all of its calls were refused. */
    static HttpResponseStatus of(HttpHead head, byte[] response) {
        return isPreferred(head) && response.length <= MAX_REFUSAL_BYTES && isRefusal(Json.read(response))
                ? HttpResponseStatus.SERVICE_UNAVAILABLE
                : HttpResponseStatus.OK;
    }

    private static boolean isPreferred(HttpHead head) {
        return head.headers().containsValue("Prefer", PREFERENCE, true);
    }

    private static boolean isRefusal(JsonNode response) {
        if (response.isArray()) {
            return response.valueStream().allMatch(CallStatus::isRefusal);
        }
        JsonNode error = response.path("error");
        return error.path("data").path("lagging").booleanValue(false)
                || error.path("code").asInt(0) == ErrorCode.STALE.number();
    }
}
