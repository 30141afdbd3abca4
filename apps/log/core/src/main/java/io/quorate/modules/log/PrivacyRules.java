package io.quorate.modules.log;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.StateReader;
import io.quorate.modules.proto.LogV3Proto.Generation;
import io.quorate.modules.proto.LogV3Proto.Grant;
import io.quorate.modules.proto.LogV3Proto.Privacy;
import io.quorate.modules.proto.LogV3Proto.PublishKey;
import io.quorate.modules.proto.LogV3Proto.ReaderKey;
import io.quorate.modules.proto.LogV3Proto.RequestKeys;
import io.quorate.modules.proto.LogV3Proto.SharePrivate;
import io.quorate.modules.proto.LogV3Proto.StoredWrap;
import io.quorate.modules.proto.LogV3Proto.Wrap;
import io.quorate.modules.proto.LogV3Proto.Wraps;
import java.util.List;
import java.util.Optional;

/** private-logs.md, Calls. The chain never decrypts, so it cannot tell whether a wrap or an envelope opens. */
final class PrivacyRules {

    private PrivacyRules() {}

    /**
     * Requires that no log has the name of an own log but for the mark of privacy.
     *
     * @throws io.quorate.chain.module.RejectedException otherwise
     */
    static void requireNoTwin(StateReader state, String log) {
        if (state.get(LogTables.LOGS, LogNames.twin(log)).isPresent()) {
            throw LogFailuresV3.TWIN.reject(LogNames.twin(log));
        }
    }

    /** Requires that a private log exists, and has this generation. */
    static void requireGeneration(StateReader state, String log, long generation) {
        long current = privacy(state, log).getGeneration();
        if (generation != current) {
            throw LogFailuresV3.GENERATION_CHANGED.reject(current);
        }
    }

    private static Privacy privacy(StateReader state, String log) {
        return state.get(PrivacyTables.PRIVACY, log).orElseThrow(LogFailuresV3.NO_PRIVATE_LOG::reject);
    }

    /** Returns the revision of the log's terms after the call. */
    static long share(CallContext context, SharePrivate share) {
        String log = share.getTerms().getLog();
        boolean begins = share.getWrapsCount() > 0;
        if (context.get(LogTables.LOGS, log).isEmpty()) {
            requireNoTwin(context, log);
        }
        long revision = ShareRules.execute(context, share.getTerms(), begins);
        Privacy privacy = context.getOrDefault(PrivacyTables.PRIVACY, log);
        if (share.getGeneration() != privacy.getGeneration() + (begins ? 1 : 0)) {
            throw LogFailuresV3.GENERATION_CHANGED.reject(privacy.getGeneration());
        }
        if (begins) {
            privacy = begin(context, log, share);
        }
        for (String writer : share.getTerms().getWritersList()) {
            requireReader(privacy, writer);
        }
        return revision;
    }

    private static Privacy begin(CallContext context, String log, SharePrivate share) {
        Privacy.Builder privacy = Privacy.newBuilder().setGeneration(share.getGeneration());
        for (Wrap wrap : share.getWrapsList()) {
            store(context, log, wrap);
            privacy.addReaders(wrap.getReader());
        }
        context.put(
                PrivacyTables.GENERATIONS,
                LogTables.entryKey(log, share.getGeneration()),
                Generation.newBuilder()
                        .setFirstIndex(LogTables.head(context, log).getNewest() + 1)
                        .setCheck(share.getCheck())
                        .build());
        context.put(PrivacyTables.PRIVACY, log, privacy.build());
        return privacy.build();
    }

    /** Returns the number of new wraps. */
    static long grant(CallContext context, Grant grant) {
        requireOperator(context);
        Privacy privacy = privacy(context, grant.getLog());
        requireReader(privacy, context.member());
        long stored = 0;
        for (Wrap wrap : grant.getWrapsList()) {
            requireReader(privacy, wrap.getReader().getMember());
            if (wrap.getGeneration() > privacy.getGeneration()) {
                throw LogFailuresV3.GENERATION_CHANGED.reject(privacy.getGeneration());
            }
            stored += store(context, grant.getLog(), wrap) ? 1 : 0;
        }
        return stored;
    }

    /** Nothing replaces a wrap, or one reader could take the past from another. Returns whether it is new. */
    private static boolean store(CallContext context, String log, Wrap wrap) {
        String reader = wrap.getReader().getMember();
        ByteString keyHash = wrap.getReader().getKeyHash();
        if (!PrivacyTables.publishedKey(context, reader)
                .map(PrivacyTables::hashOf)
                .equals(Optional.of(keyHash))) {
            throw LogFailuresV3.READER_KEY_CHANGED.reject(reader);
        }
        List<StoredWrap> earlier = PrivacyTables.wraps(context, log, wrap.getGeneration(), reader);
        if (PrivacyTables.hasWrap(earlier, context.member(), keyHash)) {
            return false;
        }
        if (earlier.size() == PrivacyCalls.MAX_READERS) {
            throw LogFailuresV3.TOO_MANY_WRAPS.reject(PrivacyCalls.MAX_READERS);
        }
        context.put(
                PrivacyTables.WRAPS,
                PrivacyTables.wrapsKey(log, wrap.getGeneration(), reader),
                Wraps.newBuilder()
                        .addAllWraps(earlier)
                        .addWraps(StoredWrap.newBuilder()
                                .setGranter(context.member())
                                .setKeyHash(keyHash)
                                .setSealed(wrap.getSealed()))
                        .build());
        return true;
    }

    /** Returns the number of new requests. */
    static long requestKeys(CallContext context, RequestKeys request) {
        requireOperator(context);
        long stored = 0;
        for (String member : request.getMembersList()) {
            if (context.memberAccount(member).isEmpty()) {
                throw LogFailuresV2.UNKNOWN_WRITER.reject(member);
            }
            if (context.get(PrivacyTables.READERS, member).isEmpty()) {
                context.put(PrivacyTables.READERS, member, ReaderKey.getDefaultInstance());
                stored++;
            }
        }
        return stored;
    }

    /** Returns 1 if the key is new, and otherwise 0. */
    static long publishKey(CallContext context, PublishKey publish) {
        requireOperator(context);
        Optional<ByteString> earlier = PrivacyTables.publishedKey(context, context.member());
        if (earlier.equals(Optional.of(publish.getKey()))) {
            return 0;
        }
        if (earlier.isPresent() && !publish.getReplace()) {
            throw LogFailuresV3.READER_KEY_EXISTS.reject();
        }
        context.put(
                PrivacyTables.READERS,
                context.member(),
                ReaderKey.newBuilder().setKey(publish.getKey()).build());
        return 1;
    }

    private static void requireReader(Privacy privacy, String member) {
        if (!PrivacyTables.readers(privacy).contains(member)) {
            throw LogFailuresV3.NOT_A_READER.reject(member);
        }
    }

    private static void requireOperator(CallContext context) {
        if (!context.isOperator()) {
            throw LogFailuresV3.NOT_AN_OPERATOR.reject();
        }
    }
}
