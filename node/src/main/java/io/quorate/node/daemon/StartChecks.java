package io.quorate.node.daemon;

import io.quorate.api.application.Applications;
import io.quorate.node.config.Chains;
import io.quorate.node.config.KeySource;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Ports;
import io.quorate.node.errors.Problems;
import io.quorate.node.rpc.access.TlsFiles;
import io.quorate.node.rpc.plugin.NodePlugin;
import io.quorate.node.runtime.Node;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds what on this machine would keep a node from starting. The checks change no data, and none depends on another.
 */
public final class StartChecks {
    private StartChecks() {}

    /**
     * Adds the problems with the modules, the base path, the ports, the tokens, the certificate, the plugins and the
     * keys.
     */
    public static void run(NodeConfig config, KeySource keys, Problems problems) {
        config.modules().forEach(file -> problems.check(() -> Chains.jar(file)));
        problems.check(() -> Chains.load(config.genesis(), config.modules()));
        Node.checkStorage(config, problems);
        ofServers(config, Applications.all(NodePlugin.class)).forEach(problems::check);
        keys.check(problems);
    }

    /** The preconditions of the servers. Each check throws an {@code OperatorException} with its problems. */
    static List<Runnable> ofServers(NodeConfig config, List<NodePlugin> plugins) {
        List<Runnable> checks = new ArrayList<>();
        checks.add(() -> Ports.check(config.network().listen(), "port", "--port"));
        checks.add(() -> Ports.checkHttp(config.rpc().listen(), "RPC port", "--rpc-port"));
        checks.add(new MetricsPort(config)::check);
        // A base path that is no directory is one problem, and not another one for each file in it.
        if (Files.isDirectory(config.storage().basePath())) {
            checks.add(() -> RpcAccess.tokens(config));
        }
        checks.add(() -> RpcAccess.certificate(config).ifPresent(TlsFiles::close));
        checks.add(() -> RpcAccess.issuers(config));
        plugins.forEach(plugin -> checks.add(() -> plugin.checkStart(config)));
        return checks;
    }
}
