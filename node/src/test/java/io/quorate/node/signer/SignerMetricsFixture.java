package io.quorate.node.signer;

/** The metrics of a signer that has just started. */
public final class SignerMetricsFixture {
    private SignerMetricsFixture() {}

    public static String scrape() {
        return new SignerMonitor().scrape();
    }
}
