package io.quorate.node.rpc.server;

import io.quorate.network.http.HttpHead;

/** The form of the answers that a caller wants, which it states in the query of the URL (rpc.md, Lean answers). */
final class CallerForm {
    private CallerForm() {}

    static boolean isLean(HttpHead head) {
        return ("&" + head.query() + "&").contains("&lean=true&");
    }
}
