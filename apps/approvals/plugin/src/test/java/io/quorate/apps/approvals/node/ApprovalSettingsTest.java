package io.quorate.apps.approvals.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.apps.approvals.client.PolicyReference;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Settings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ApprovalSettingsTest {
    private static NodeConfig config(Map<String, String> options) {
        return NodeConfig.of(Settings.of(Optional.empty(), Map.of(), options), Map.of("XDG_DATA_HOME", "/data"));
    }

    @Test
    void webhooksNeedAUrlOfTheDashboardThatALinkCanBeAppendedTo() {
        assertThatThrownBy(() -> config(Map.of("chain", "dev", "webhooks-file", "hooks.toml")))
                .hasMessageContaining("--dashboard-url");
        for (String wrong :
                List.of("node.example.org", "https://a/#b", "https://a/?b", "https://me@a", "https://a/|")) {
            assertThatThrownBy(() -> config(Map.of("chain", "dev", "dashboard-url", wrong)))
                    .hasMessageContaining("is not a URL such as");
        }
    }

    @Test
    void policiesArePinnedByPinOrByName() {
        String pin = "ab".repeat(32);

        assertThat(ApprovalsNodePlugin.pinned(config(Map.of("chain", "dev")).settings()))
                .isEmpty();
        assertThat(ApprovalsNodePlugin.pinned(config(Map.of("chain", "dev", "policies", pin + ",acme/releases"))
                        .settings()))
                .extracting(PolicyReference::text)
                .containsExactly(pin, "acme/releases");
        for (String wrong : List.of("releases", pin.substring(1), "acme/", "acme/a b")) {
            assertThatThrownBy(() -> config(Map.of("chain", "dev", "policies", wrong)))
                    .hasMessageContaining("--policies \"" + wrong + "\": ");
        }
    }
}
