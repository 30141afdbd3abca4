package io.quorate.cli.audit;

import io.quorate.cli.options.ExtendedCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.About;
import io.quorate.protocol.types.Receipt;

/** A kind of receipt that an application adds to {@code quorate receipt}, as a part of an {@link ExtendedCommand}. */
public interface ReceiptKind {
    /** The name of the option that chooses this kind, with its dashes. */
    String option();

    /** Whether that option was given. The methods below are called only then. */
    boolean isChosen();

    /** What the options ask for. It is called before any call to a node, and throws the usage errors. */
    About about();

    /** What to ask the node for: the same, with names completed. */
    default About completed(RpcClient node) throws InterruptedException {
        return about();
    }

    /** The further options that {@code quorate verify} needs for the receipt, each after a space. */
    default String verifyOptions() {
        return "";
    }

    /** Ends the command, before it writes anything, if a claim that fits the request lacks what the options ask for. */
    default void requireComplete(Receipt.Claim claim) {}
}
