package io.quorate.node.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.LogCapture;
import org.junit.jupiter.api.Test;

class OpenFilesTest {
    @Test
    void connectionsLeaveDescriptorsForTheDatabase() {
        try (LogCapture log = new LogCapture("quorate.rpc")) {
            assertThat(OpenFiles.connections(1_000, 65_536)).isEqualTo(1_000);
            assertThat(OpenFiles.connections(1_000, 1_024)).isEqualTo(128);
            assertThat(log.lines()).singleElement().asString().endsWith("LimitNOFILE to 1896");
        }
    }
}
