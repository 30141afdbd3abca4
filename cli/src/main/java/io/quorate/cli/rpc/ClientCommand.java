package io.quorate.cli.rpc;

import io.quorate.cli.terminal.Terminal;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;

/** Base class of commands that make one RPC call and print the result, as JSON or as text. */
public abstract class ClientCommand<T extends Record> implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private final ClientOptions node = new ClientOptions();

    protected ClientCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    protected abstract T execute(RpcClient client, Terminal terminal) throws InterruptedException;

    protected abstract void show(T answer, Terminal terminal);

    /** The exit status, once the answer is printed. */
    protected int exitStatus(T answer) {
        return 0;
    }

    @Override
    public final Integer call() throws InterruptedException {
        T answer = execute(node.client(), terminal);
        if (!node.printed(answer, terminal)) {
            show(answer, terminal);
        }
        return exitStatus(answer);
    }
}
