package io.quorate.modules.decisions.execution;

import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Names;

/**
 * Checks the texts in operations. Each method returns the text, or throws IllegalArgumentException if it is malformed.
 */
final class Texts {

    private Texts() {}

    // ledger.md, Transactions: an instance id is its member, a slash, and 1-64 of [A-Za-z0-9._-]
    static String instanceId(String id) {
        return Names.requireFull("an instance id", id);
    }

    // ledger.md, Decisions: a topic is 1-128 characters
    static String topic(String topic) {
        int characters = topic.codePointCount(0, topic.length());
        if (characters < 1 || characters > QuorumCalls.MAX_TOPIC_CHARACTERS || hasControls(topic)) {
            throw new IllegalArgumentException("a decision's topic is 1 to " + QuorumCalls.MAX_TOPIC_CHARACTERS
                    + " characters, none of them a control character");
        }
        Encoding.utf8(topic);
        return topic;
    }

    static String voteValue(String value) {
        int length = Encoding.utf8(value).length;
        if (length < 1 || length > QuorumCalls.MAX_VOTE_BYTES) {
            throw new IllegalArgumentException(
                    "a vote's value is 1 to " + QuorumCalls.MAX_VOTE_BYTES + " bytes, not " + length);
        }
        return value;
    }

    private static boolean hasControls(String text) {
        for (int at = 0; at < text.length(); at++) {
            if (Character.isISOControl(text.charAt(at))) {
                return true;
            }
        }
        return false;
    }
}
