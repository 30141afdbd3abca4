package io.quorate.api.http;

import java.net.ConnectException;

/** No connection was made through a proxy, so nothing was sent. The message names the proxy, but not the server. */
public final class ProxyException extends ConnectException {
    private static final long serialVersionUID = 1;

    private final boolean permanent;

    ProxyException(String message, boolean permanent) {
        super(message);
        this.permanent = permanent;
    }

    /** Whether it will fail again until somebody changes a setting. */
    public boolean isPermanent() {
        return permanent;
    }
}
