package io.quorate.apps.log.cli;

import io.quorate.api.json.Json;
import io.quorate.apps.log.client.LogAnswers.Granted;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;

/** {@code quorate log share --grant}. */
record Granting(String log, String reader) {

    void apply(ClientOptions node, Terminal terminal) throws InterruptedException {
        RpcClient client = node.client();
        Granted last;
        long generations = 0;
        do {
            last = client.call("log.grant", Json.object().put("log", log).put("reader", reader), Granted.class);
            generations += last.generations();
        } while (last.more());
        if (!node.printed(new Granted(last.log(), reader, generations, last.unreadable(), false), terminal)) {
            terminal.show(reader + " can read all entries of " + last.log() + " that this node can"
                    + (generations == 0 ? "; nothing had to be granted" : ""));
        }
        if (last.unreadable() > 0) {
            terminal.messages()
                    .show("note: this node cannot read all entries itself, so another reader must grant the others");
        }
    }
}
