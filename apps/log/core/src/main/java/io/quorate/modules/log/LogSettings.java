package io.quorate.modules.log;

import com.google.protobuf.Message;
import io.quorate.chain.module.ReadContext;
import io.quorate.modules.proto.LogProto;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.modules.proto.LogV2Proto;
import io.quorate.modules.proto.LogV3Proto.Settings;
import java.util.List;

/** The settings of any version of the module. */
record LogSettings(long maxBytes, long maxLogs, List<SharedLog> shared, List<String> expiring, long maxProducers) {
    static LogSettings of(ReadContext context) {
        return of(context.settings(Message.class));
    }

    static LogSettings of(Message settings) {
        return switch (settings) {
            case Settings third ->
                new LogSettings(
                        third.getMaxBytes(),
                        third.getMaxLogs(),
                        third.getSharedList(),
                        third.getExpiringList(),
                        third.getMaxProducers());
            case LogV2Proto.Settings second ->
                new LogSettings(
                        second.getMaxBytes(), second.getMaxLogs(), second.getSharedList(), second.getExpiringList(), 0);
            case LogProto.Settings first ->
                new LogSettings(first.getMaxBytes(), first.getMaxLogs(), first.getSharedList(), List.of(), 0);
            default -> throw new IllegalArgumentException("these are not the settings of the module log");
        };
    }
}
