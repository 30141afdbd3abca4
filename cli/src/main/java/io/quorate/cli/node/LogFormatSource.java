package io.quorate.cli.node;

import io.quorate.node.config.LogConfig;

/** A command that writes a log. Its failure is reported in the log's format, since one collector reads both. */
public interface LogFormatSource {
    /** The format as far as it is known, even if the options or settings are wrong. Never throws. */
    LogConfig.Format logFormat();
}
