package io.quorate.node.rpc.server;

import io.quorate.api.json.JsonStyle;
import io.quorate.network.http.HttpHead;

/** The form of the answers that a caller wants, which it states in the query of the URL (rpc.md, Lean answers). */
final class CallerForm {
    private CallerForm() {}

    static JsonStyle style(HttpHead head) {
        String query = "&" + head.query() + "&";
        if (query.contains("&bytes=base64&")) {
            return JsonStyle.BASE64;
        }
        return query.contains("&lean=true&") ? JsonStyle.LEAN : JsonStyle.FULL;
    }
}
