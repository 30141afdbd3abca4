package io.quorate.node.daemon;

import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.TokenFile;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.rpc.RpcConfig;
import io.quorate.node.rpc.access.TlsFiles;
import io.quorate.node.rpc.access.Tokens;
import io.quorate.node.runtime.Node;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashSet;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tokens and the certificate of a node's RPC, and the rules that follow from its settings (rpc-access.md, Who may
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

    private RpcAccess(NodeConfig config, String operatorToken) {
        this.config = config;
        this.operatorToken = operatorToken;
        this.tokens = tokens(config).withOperator(operatorToken);
        this.tls = certificate(config);
    }

    /** @throws OperatorException if the tokens or the certificate cannot be used */
    static RpcAccess load(NodeConfig config, String operatorToken) {
        return new RpcAccess(config, operatorToken);
    }

    /** @throws OperatorException if the tokens cannot be used */
    static Tokens tokens(NodeConfig config) {
        return Tokens.load(Tokens.directory(config.storage().basePath()));
    }

    /** @throws OperatorException if the certificate cannot be used */
    static Optional<TlsFiles> certificate(NodeConfig config) {
        return config.rpc().tls().map(files -> new TlsFiles(files, Clock.systemUTC()));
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
                tls);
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

    /** Follows the certificate's files, and shows its state in the node's metrics. */
    void watchCertificate(Node node) {
        tls.ifPresent(files -> {
            node.reportCertificate(files::status);
            files.watch();
        });
    }

    @Override
    public void close() {
        tls.ifPresent(TlsFiles::close);
    }
}
