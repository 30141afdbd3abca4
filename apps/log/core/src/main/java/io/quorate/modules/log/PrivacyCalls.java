package io.quorate.modules.log;

import static io.quorate.modules.log.BatchCalls.require;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.proto.LogV3Proto.Call;
import io.quorate.modules.proto.LogV3Proto.Grant;
import io.quorate.modules.proto.LogV3Proto.NewEntry;
import io.quorate.modules.proto.LogV3Proto.PublishKey;
import io.quorate.modules.proto.LogV3Proto.RequestKeys;
import io.quorate.modules.proto.LogV3Proto.SharePrivate;
import io.quorate.modules.proto.LogV3Proto.Wrap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Builds and checks the calls for private logs. Each method throws {@link IllegalArgumentException} if the call is malformed. */
public final class PrivacyCalls {

    /** The most readers of a log, and the most wraps in a call or a row. */
    public static final int MAX_READERS = 32;

    /** It bounds the work of a read by key, which visits each generation. */
    static final int MAX_GENERATIONS = 1_024;

    static final int KEY_BYTES = 1_216;
    static final int WRAP_BYTES = 1_168;

    private PrivacyCalls() {}

    /** Replaces the terms of a private log. The result is their revision. */
    public static Operation share(SharePrivate share) {
        return BatchCalls.operation(Call.newBuilder().setSharePrivate(share));
    }

    /** Gives readers the secrets of generations. The result is the number of wraps that were new. */
    public static Operation grant(String log, List<Wrap> wraps) {
        return BatchCalls.operation(
                Call.newBuilder().setGrant(Grant.newBuilder().setLog(log).addAllWraps(wraps)));
    }

    /** Asks members to publish their reader keys. */
    public static Operation requestKeys(List<String> members) {
        return BatchCalls.operation(
                Call.newBuilder().setRequestKeys(RequestKeys.newBuilder().addAllMembers(members)));
    }

    /** Publishes the reader key of the sender's member. */
    public static Operation publishKey(ByteString key, boolean replace) {
        return BatchCalls.operation(Call.newBuilder()
                .setPublishKey(PublishKey.newBuilder().setKey(key).setReplace(replace)));
    }

    static void check(SharePrivate share) {
        String log = requirePrivate(share.getTerms().getLog());
        LogCalls.check(share.getTerms());
        checkGeneration(share.getGeneration());
        require(
                share.getCheck().size() == (share.getWrapsCount() == 0 ? 0 : Hash.SIZE),
                "a check of " + Hash.SIZE + " bytes comes exactly with wraps");
        if (share.getWrapsCount() > 0) {
            checkWraps(share.getWrapsList());
            require(
                    share.getWrapsList().stream().allMatch(wrap -> wrap.getGeneration() == share.getGeneration()),
                    "the wraps must be of the new generation");
            require(
                    share.getWrapsList().stream()
                            .anyMatch(
                                    wrap -> LogNames.isOwnedBy(wrap.getReader().getMember(), log)),
                    "the owner of a private log is one of its readers");
        }
    }

    static void check(Grant grant) {
        requirePrivate(grant.getLog());
        checkWraps(grant.getWrapsList());
    }

    static void check(RequestKeys request) {
        checkReaderCount(request.getMembersCount());
        request.getMembersList().forEach(member -> Identifiers.require("the name of a member", member));
    }

    static void check(PublishKey publish) {
        require(publish.getKey().size() == KEY_BYTES, "a reader key has " + KEY_BYTES + " bytes");
    }

    /** Checks an entry of a batch for a private log. */
    static void checkSealed(NewEntry entry, long generation) {
        require(
                generation > 0
                        && Envelope.of(entry.getData(), entry.getId())
                                .filter(envelope -> envelope.generation() == generation)
                                .isPresent(),
                "only a node can append to a private log, because it encrypts the entry: let your member's node sign, in place of a key of your own");
        require(entry.getHeadersCount() == 0, "the headers of a private entry belong in its envelope");
        require(
                entry.getEntryKey().isEmpty() || entry.getEntryKey().size() == Envelope.KEY_TAG_BYTES,
                "a private entry has " + Envelope.KEY_TAG_BYTES + " bytes in place of its key");
    }

    /** Returns the full name of a private log. */
    public static String requirePrivate(String log) {
        require(
                LogNames.isPrivate(LogNames.require(log)),
                "only a private log has readers, and its name begins with +, as in acme/+orders");
        return log;
    }

    public static void checkReaderCount(int count) {
        require(
                count >= 1 && count <= MAX_READERS,
                "a private log has 1 to " + MAX_READERS + " readers, with its owner and its writers");
    }

    private static void checkGeneration(long generation) {
        require(
                generation >= 1 && generation <= MAX_GENERATIONS,
                "a private log has 1 to " + MAX_GENERATIONS
                        + " generations: to change its readers again, close it and begin another");
    }

    private static void checkWraps(List<Wrap> wraps) {
        checkReaderCount(wraps.size());
        Set<String> seen = new TreeSet<>();
        for (Wrap wrap : wraps) {
            String reader =
                    Identifiers.require("the name of a member", wrap.getReader().getMember());
            checkGeneration(wrap.getGeneration());
            require(seen.add(wrap.getGeneration() + "/" + reader), "the reader " + reader + " is named twice");
            require(
                    wrap.getReader().getKeyHash().size() == Hash.SIZE
                            && wrap.getSealed().size() == WRAP_BYTES,
                    "a wrap has " + WRAP_BYTES + " bytes, and the hash of a key");
        }
    }
}
