package io.quorate.modules.log;

import com.google.protobuf.Message;
import io.quorate.chain.module.ReadContext;
import io.quorate.modules.proto.LogProto;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.modules.proto.LogV2Proto;
import java.util.List;

/** The settings that both versions of the module have. */
record LogSettings(long maxBytes, long maxLogs, List<SharedLog> shared) {
    static LogSettings of(ReadContext context) {
        Message settings = context.settings(Message.class);
        return settings instanceof LogV2Proto.Settings second ? of(second) : of((LogProto.Settings) settings);
    }

    static LogSettings of(LogProto.Settings settings) {
        return new LogSettings(settings.getMaxBytes(), settings.getMaxLogs(), settings.getSharedList());
    }

    static LogSettings of(LogV2Proto.Settings settings) {
        return new LogSettings(settings.getMaxBytes(), settings.getMaxLogs(), settings.getSharedList());
    }
}
