package io.quorate.node.daemon;

import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.TokenFile;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.log.AccessLog;
import io.quorate.node.rpc.RpcConfig;
import io.quorate.node.rpc.access.TlsFiles;
import io.quorate.node.rpc.access.Tokens;
import io.quorate.node.rpc.jwt.Issuer;
import io.quorate.node.rpc.jwt.IssuersFile;
import io.quorate.node.rpc.jwt.JwtCallers;
import io.quorate.node.runtime.Node;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Resource;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tokens, the issuers, the certificate and the access log of a node's RPC, and the rules that follow from its settings (rpc-access.md, Who may
 * call).
 */
final class RpcAccess implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    /** Names in the base path. */
    private static final String OPERATOR_TOKEN = "rpc-token";

    private final NodeConfig config;
    private final String operatorToken;
    private final Tokens tokens;
    private final Optional<TlsFiles> tls;
    private final Optional<JwtCallers> jwts;
    private final Optional<AccessLog> log;

    private RpcAccess(NodeConfig config, String operatorToken, LimitTree limits) {
        this.config = config;
        this.operatorToken = operatorToken;
        this.tokens = tokens(config).withOperator(operatorToken);
        this.tls = certificate(config);
        this.log = config.rpc()
                .accessLog()
                .map(directory -> AccessLog.open(directory, AccessLog.FILE_BYTES, Clock.systemUTC(), System::nanoTime));
        this.jwts = issuers(config)
                .map(issuers -> new JwtCallers(
                        issuers,
                        tokens,
                        Clock.systemUTC(),
                        limits.rate(Resource.FAILED_JWTS),
                        System.getenv(),
                        JwtCallers.FETCH_PAUSE));
    }

    /** @throws OperatorException if the tokens, the issuers, the certificate or the access log cannot be used */
    static RpcAccess load(NodeConfig config, String operatorToken, LimitTree limits) {
        return new RpcAccess(config, operatorToken, limits);
    }

    /** @throws OperatorException if the tokens cannot be used */
    static Tokens tokens(NodeConfig config) {
        return Tokens.load(Tokens.directory(config.storage().basePath()));
    }

    /** @throws OperatorException if the certificate cannot be used */
    static Optional<TlsFiles> certificate(NodeConfig config) {
        return config.rpc().tls().map(files -> new TlsFiles(files, Clock.systemUTC()));
    }

    /** @throws OperatorException if the file of issuers cannot be used */
    static Optional<List<Issuer>> issuers(NodeConfig config) {
        return config.rpc().issuersFile().map(IssuersFile::read);
    }

    String operatorToken() {
        return operatorToken;
    }

    RpcConfig.Access rules() {
        NodeConfig.Rpc rpc = config.rpc();
        return new RpcConfig.Access(
                new HashSet<>(rpc.hosts()),
                new HashSet<>(rpc.origins()),
                tokens,
                rpc.isPublic() || isLocalDevelopment(),
                // Behind a proxy, remote callers also arrive from the loopback address, and the proxy may add no
                // header that shows it. Loopback callers are then not trusted.
                config.genesis().development() && !rpc.behindProxy(),
                tls,
                jwts,
                log);
    }

    private boolean isLocalDevelopment() {
        return config.genesis().development() && !config.rpc().isExposed();
    }

    /**
     * Leaves the operator's token in the base path, and where this user's commands look for it.
     *
     * @param port 0 while it is not known
     */
    void publishOperatorToken(int port) {
        if (isLocalDevelopment() || port == 0) {
            return;
        }
        Path file = config.storage().basePath().resolve(OPERATOR_TOKEN);
        TokenFile.replace(file, operatorToken);
        try {
            Path published = TokenFile.ofPort(port)
                    .orElseThrow(() -> OperatorException.failure("this user has no home directory"));
            TokenFile.replace(published, operatorToken);
        } catch (OperatorException e) {
            LOG.warn("{}: commands need --rpc-token-file {}", e.getMessage(), file);
        }
    }

    /** Follows the certificate's files, and shows the state of each part in the node's metrics. */
    void watch(Node node) {
        log.ifPresent(lines -> node.reportHeadroom(() -> List.of(lines.headroom())));
        jwts.ifPresent(callers -> node.reportHeadroom(() -> List.of(callers.headroom())));
        tls.ifPresent(files -> {
            node.reportCertificate(files::status);
            files.watch();
        });
    }

    @Override
    public void close() {
        tls.ifPresent(TlsFiles::close);
        jwts.ifPresent(JwtCallers::close);
        log.ifPresent(AccessLog::close);
    }
}
