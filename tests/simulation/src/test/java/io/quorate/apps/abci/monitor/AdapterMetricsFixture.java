package io.quorate.apps.abci.monitor;

import io.quorate.apps.abci.core.AdapterStatus;
import io.quorate.apps.abci.proto.AdapterProto.CopyState;
import java.util.List;

/** The metrics of an adapter, for their reference page. */
public final class AdapterMetricsFixture {
    private AdapterMetricsFixture() {}

    public static String scrape() {
        return new AdapterMetrics(() -> new AdapterStatus(CopyState.getDefaultInstance(), 0, 0, 0, List.of())).scrape();
    }
}
