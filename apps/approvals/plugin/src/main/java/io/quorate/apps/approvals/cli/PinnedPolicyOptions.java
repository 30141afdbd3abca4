package io.quorate.apps.approvals.cli;

import io.quorate.cli.options.ChainOption;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.options.TrustedOption;
import io.quorate.cli.rpc.RpcClient;
import picocli.CommandLine.Mixin;

/** The options of the commands that sign: all that they need to verify what a node says about a policy. */
final class PinnedPolicyOptions {
    @Mixin
    private final PolicyOption policy = new PolicyOption();

    @Mixin
    private final ChainOption chain = new ChainOption();

    @Mixin
    private final TrustedOption trusted = new TrustedOption();

    PolicyClient client(RpcClient node) {
        ReceiptTrust trust = new ReceiptTrust(chain.genesis(), trusted.block());
        node.connection().requireChain(trust.genesis().chain());
        return new PolicyClient(node, trust, policy.pin());
    }
}
