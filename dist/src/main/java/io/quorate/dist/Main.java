package io.quorate.dist;

import io.quorate.cli.Program;
import io.quorate.client.RpcConnection;
import io.quorate.node.daemon.ReloadSignal;
import io.quorate.node.daemon.Signals;
import java.util.List;

/** The entry point. It prepares the process, and runs the command line with the listed applications. */
public final class Main {
    private Main() {}

    /** Runs the command line, and exits with its exit status. */
    public static void main(String[] args) {
        if (isNode(args) || isSigner(args)) {
            // Installed first, to handle a stop during startup. By default the JVM would exit with 143 or 130.
            Runnable stop = () -> System.exit(0);
            Signals.on("TERM", stop);
            Signals.on("INT", stop);
        }
        if (isSigner(args)) {
            Signals.on("HUP", () -> {}); // a signer has nothing to reload
        }
        if (isNode(args)) {
            ReloadSignal.install();
        } else {
            warmUp(args);
        }
        System.exit(Program.run(args));
    }

    private static boolean isNode(String[] args) {
        return args.length == 0 || args[0].equals("node") || args[0].startsWith("-");
    }

    private static boolean isSigner(String[] args) {
        return args.length > 1 && args[0].equals("signer") && args[1].equals("run");
    }

    /**
     * Initializes slow libraries on another core while picocli parses the command line: Bouncy Castle's first logger
     * scans all jars, and Jackson loads locale data.
     */
    private static void warmUp(String[] args) {
        List<String> words = List.of(args);
        boolean isKeyCommand = args[0].equals("key");
        Thread thread = new Thread(
                () -> {
                    if (isKeyCommand || words.contains("--key-file")) {
                        var _ = System.getLogger(Main.class.getName());
                    }
                    if (!isKeyCommand || words.contains("--json")) {
                        var _ = RpcConnection.parameters();
                    }
                },
                "warm-up");
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((ended, failure) -> {}); // the command reports it if it needs the library
        thread.start();
    }
}
