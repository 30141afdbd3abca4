package io.quorate.network.p2p.identity;

import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.OpenSslCredentialBuilder;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.quorate.network.transport.TlsClosure;
import io.quorate.protocol.types.PeerId;
import java.net.Socket;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * TLS contexts for both sides: TLS 1.3 only, and both sides need a certificate. Uses BoringSSL if its library loads,
 * else the JDK; the two are compatible.
 */
public record Tls(SslContext client, SslContext server) {
    public static final String VERSION = "TLSv1.3";

    /**
     * BoringSSL accepts compressed certificates, whose full length {@link HandshakeLimit} does not see. It raises this
     * limit to its minimum of 16 KiB.
     */
    private static final int MAX_CHAIN_BYTES = 4 * NodeCertificate.MAX_BYTES;

    /** No session is ever resumed, but Java's TLS would keep each ticket that a server sends. Zero means no limit. */
    private static final int CACHED_SESSIONS = 1;

    /** Netty passes the key through a key store in memory. The default type would run PBKDF2 on an empty password. */
    private static final String KEY_STORE = "JKS";

    /** The name of the peer protocol in ALPN (network.md, Transport). */
    public static final String PEER_PROTOCOL = "quorate/3.2";

    /** The contexts of a signer's connection. */
    public static Tls of(NodeCertificate own) {
        return of(own, provider());
    }

    /** The contexts of a connection between peers. */
    public static Tls forPeers(NodeCertificate own) {
        return forPeers(own, provider());
    }

    static Tls forPeers(NodeCertificate own, SslProvider provider) {
        return of(
                own,
                provider,
                new ApplicationProtocolConfig(
                        ApplicationProtocolConfig.Protocol.ALPN,
                        ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                        ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                        PEER_PROTOCOL));
    }

    /** Returns whether both ends of a completed handshake have offered the peer protocol. */
    public static boolean hasPeerProtocol(ChannelPipeline pipeline) {
        return PEER_PROTOCOL.equals(pipeline.get(SslHandler.class).applicationProtocol());
    }

    /**
     * Appends TLS to a pipeline, and returns its handler. The length of the handshake is limited, and the connection
     * ends when TLS does.
     */
    public static SslHandler addTo(ChannelPipeline pipeline, SslContext side) {
        return addTo(pipeline, side, () -> true);
    }

    /**
     * The same for a connection whose reads nothing else limits.
     *
     * @param trusted whether the other end may exceed the limit after the handshake; asked after the event of its
     *     completion
     */
    public static SslHandler addTo(ChannelPipeline pipeline, SslContext side, BooleanSupplier trusted) {
        SslHandler handler = side.newHandler(pipeline.channel().alloc());
        TlsClosure.closeWith(handler, pipeline);
        pipeline.addLast(new HandshakeLimit(handler, trusted), handler);
        return handler;
    }

    static Tls of(NodeCertificate own, SslProvider provider) {
        return of(own, provider, ApplicationProtocolConfig.DISABLED);
    }

    private static Tls of(NodeCertificate own, SslProvider provider, ApplicationProtocolConfig protocols) {
        try {
            SslContext client = clientWith(own, provider)
                    .sslProvider(provider)
                    .option(OpenSslContextOption.MAX_CERTIFICATE_LIST_BYTES, MAX_CHAIN_BYTES)
                    .sessionCacheSize(CACHED_SESSIONS)
                    .protocols(VERSION)
                    .applicationProtocolConfig(protocols)
                    .trustManager(new NodeTrustManager())
                    .endpointIdentificationAlgorithm(null) // the peer's key identifies it, not its host name
                    .build();
            SslContext server = SslContextBuilder.forServer(own.privateKey(), own.certificate())
                    .keyStoreType(KEY_STORE)
                    .sslProvider(provider)
                    .option(OpenSslContextOption.MAX_CERTIFICATE_LIST_BYTES, MAX_CHAIN_BYTES)
                    .protocols(VERSION)
                    .applicationProtocolConfig(protocols)
                    .clientAuth(ClientAuth.REQUIRE)
                    .trustManager(new NodeTrustManager())
                    .build();
            return new Tls(client, server);
        } catch (SSLException e) {
            throw new IllegalStateException("TLS 1.3 could not be set up by " + provider, e);
        }
    }

    /**
     * With a key manager, Netty would parse the names of authorities that a server sends, to choose a certificate. Java
     * needs 30 MB and a tenth of a second for some such names. BoringSSL uses a credential without asking.
     */
    private static SslContextBuilder clientWith(NodeCertificate own, SslProvider provider) {
        SslContextBuilder builder = SslContextBuilder.forClient();
        return provider == SslProvider.JDK
                ? builder.keyManager(own.privateKey(), own.certificate())
                : builder.addCredential(OpenSslCredentialBuilder.forX509(own.privateKey(), own.certificate())
                        .build());
    }

    static SslProvider provider() {
        return OpenSsl.isAvailable() && SslProvider.isTlsv13Supported(SslProvider.OPENSSL)
                ? SslProvider.OPENSSL
                : SslProvider.JDK;
    }

    /**
     * The peer id that a completed TLS session proves.
     *
     * @throws CertificateException if the session does not prove one
     */
    public static PeerId remote(SSLSession session) throws CertificateException {
        if (!session.getProtocol().equals(VERSION)) {
            throw new CertificateException("the session is not " + VERSION + " but " + session.getProtocol());
        }
        try {
            Certificate[] chain = session.getPeerCertificates();
            return NodeCertificate.peerOf(Arrays.copyOf(chain, chain.length, X509Certificate[].class));
        } catch (SSLPeerUnverifiedException | ArrayStoreException e) {
            throw new CertificateException("the peer sent no certificate", e);
        }
    }

    /** Accepts certificates whose key a node key has signed. The handshake checks whether it is the expected node. */
    private static final class NodeTrustManager extends X509ExtendedTrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            NodeCertificate.peerOf(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            NodeCertificate.peerOf(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            NodeCertificate.peerOf(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            NodeCertificate.peerOf(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            NodeCertificate.peerOf(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            NodeCertificate.peerOf(chain);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
