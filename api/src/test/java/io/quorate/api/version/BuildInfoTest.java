package io.quorate.api.version;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuildInfoTest {
    @Test
    void theBuildFillsInTheVersion() {
        assertThat(BuildInfo.CURRENT.version()).matches("\\d+\\.\\d+\\.\\d+(-SNAPSHOT)?");
    }

    @ParameterizedTest
    @CsvSource({
        "04d68e57a1,false,0.1.0+04d68e57a1",
        "04d68e57a1,true,0.1.0+04d68e57a1-dirty",
        "${git.commit.id.abbrev},${git.dirty},0.1.0+unknown"
    })
    void theCommitIsShownAsFarAsItIsKnown(String commit, String dirty, String shown) {
        Properties properties = new Properties();
        properties.putAll(Map.of("version", "0.1.0", "commit", commit, "dirty", dirty));

        assertThat(BuildInfo.of(properties)).hasToString(shown);
    }

    @Test
    void aPeerReadsTheBuildFromTheUserAgent() {
        BuildInfo build = new BuildInfo("0.2.0-SNAPSHOT", "04d68e57a1-dirty");

        assertThat(BuildInfo.fromUserAgent(build.userAgent())).contains(build);
    }

    @ParameterizedTest
    @CsvSource({"''", "quorate/0.1.0", "other/0.1.0+04d6", "quorate/0.1.0+04d6 inbound"})
    void anotherUserAgentNamesNoBuild(String text) {
        assertThat(BuildInfo.fromUserAgent(text)).isEmpty();
    }
}
