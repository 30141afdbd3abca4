package io.quorate.network.http;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpHeadersFactory;
import io.netty.handler.codec.http.TooLongHttpHeaderException;

/**
 * Limits the number of a request's headers, and of its trailers. A limit on their bytes is not enough: a header of
 * three bytes takes more than a hundred in memory.
 */
final class BoundedHeadersFactory implements HttpHeadersFactory {
    private static final int MAX_HEADERS = 100;

    @Override
    public HttpHeaders newHeaders() {
        return new DefaultHttpHeaders() {
            @Override
            public HttpHeaders add(CharSequence name, Object value) {
                if (size() >= MAX_HEADERS) {
                    throw new TooLongHttpHeaderException("more than " + MAX_HEADERS + " headers");
                }
                return super.add(name, value);
            }
        };
    }

    @Override
    public HttpHeaders newEmptyHeaders() {
        return newHeaders();
    }
}
