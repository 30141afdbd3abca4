package io.quorate.apps.decisions.cli;

import io.quorate.api.json.Json;
import io.quorate.apps.decisions.client.DecisionAnswers.State;
import io.quorate.apps.decisions.client.DecisionAnswers.Totals;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.status.LedgerSource;
import io.quorate.client.RpcErrorException;
import io.quorate.modules.decisions.queries.Summary;
import java.io.IOException;
import java.util.Optional;

/** The summary of {@code system.get_state}, for {@code quorate status}. */
final class DecisionTotals implements LedgerSource {
    @Override
    public Summary read(RpcClient node) throws RpcErrorException, IOException, InterruptedException {
        Totals totals = node.tryCall("system.get_state", Json.object().put("limit", 5), State.class)
                .summary()
                .orElseThrow(() -> new IOException("the response has no summary"));
        String decisions =
                totals.decisions() == 0 ? "" : totals.decided() + " of " + totals.decisions() + " decisions decided, ";
        String contents = totals.instances() + " instances, " + decisions + totals.keys() + " keys";
        return new Summary(Optional.of(totals.chain()), totals.chainId(), contents, Json.of(totals));
    }
}
