package io.quorate.apps.log.node;

import io.quorate.node.rpc.RpcReason;

/** The codes of the log's methods that are not failures of its module. */
public enum LogReason implements RpcReason {
    NOT_GRANTED(
            "the first entry was not granted to this node's member; ask a reader for a grant, or read from data.readableFrom if the error has it"),
    NO_LOG_MODULE("the chain does not run the built-in module log; its members can add it by an upgrade"),
    NO_READER_KEY(
            "this node lacks the reader key of its member, or a new reader has published no valid one; see quorate log key"),
    OLD_LOG_MODULE("the call needs a later version of the module log; the members can upgrade it"),
    OTHER_MEMBER("this node does not sign for the member that the call names; use a node of that member"),
    SEQUENCE_USED(
            "the producer has gone beyond this number, and the log has no entry with it; go on after the producer's last number"),
    TRIMMED("the entry was deleted, and the log now begins at data.oldest");

    private final String meaning;

    LogReason(String meaning) {
        this.meaning = meaning;
    }

    @Override
    public String meaning() {
        return meaning;
    }
}
