package io.quorate.client;

import java.io.IOException;

/** A node has less than the reader has already read. It may lag, so try again later, or at another node. */
public final class BehindPositionException extends IOException {
    public BehindPositionException(String message) {
        super(message);
    }
}
