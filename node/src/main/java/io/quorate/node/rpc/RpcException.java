package io.quorate.node.rpc;

import io.quorate.api.rpc.ErrorCode;

/** Ends a call with an {@link RpcError}. It has no stack trace and is never logged. */
public final class RpcException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient RpcError error;

    RpcException(RpcError error) {
        super(error.message(), null, false, false);
        this.error = error;
    }

    /** The error for something that does not exist. */
    public static RpcException notFound(String message) {
        return RpcError.of(ErrorCode.NOT_FOUND, message).asException();
    }

    public RpcError error() {
        return error;
    }
}
