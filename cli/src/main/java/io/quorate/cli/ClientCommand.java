package io.quorate.cli;

import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;

/** Base class of commands that make one RPC call and print the answer, as JSON or as text. */
abstract class ClientCommand<T extends Record> implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private final ClientOptions node = new ClientOptions();

    ClientCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    abstract T ask(RpcClient client, Terminal terminal) throws InterruptedException;

    abstract void show(T answer, Terminal terminal);

    @Override
    public final Integer call() throws InterruptedException {
        T answer = ask(node.client(), terminal);
        if (!node.printed(answer, terminal)) {
            show(answer, terminal);
        }
        return 0;
    }
}
