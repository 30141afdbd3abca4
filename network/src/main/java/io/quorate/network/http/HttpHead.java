package io.quorate.network.http;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.quorate.network.transport.Origin;
import java.net.InetAddress;

/**
 * The request line and headers of an HTTP request.
 *
 * @param path without the query
 * @param query what follows the question mark, with one character for each byte; empty if there is none
 * @param local the address of this machine that the client connected to
 * @param from the address range of the client
 */
public record HttpHead(
        HttpMethod method, String path, String query, HttpHeaders headers, InetAddress local, Origin from) {}
