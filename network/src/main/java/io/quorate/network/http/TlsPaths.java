package io.quorate.network.http;

import java.nio.file.Path;

/** The PEM files of a server's certificate chain and of its private key, which may be the same file. */
public record TlsPaths(Path certificate, Path key) {}
