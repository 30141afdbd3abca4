package io.quorate.node.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class DashboardTest {
    @Test
    void markupAppearsInItsSlotInTheOrderOfTheApplications() {
        String page = Dashboard.page(List.of(DashboardPart.of("first"), DashboardPart.of("second")));

        assertThat(page).containsSubsequence("<nav", "first link", "</nav>", "first page", "second page", "<footer");
    }

    @Test
    void aMistakeInAPartIsNamed() {
        assertThatThrownBy(() -> Dashboard.load(List.of(DashboardPart.of("misspelt"))))
                .hasMessageContaining("/dashboard/misspelt/slots.html has <!-- slot: page -->");
        assertThatThrownBy(() -> Dashboard.load(List.of(DashboardPart.of("first", "none.js"))))
                .hasMessageContaining("missing from the class path: /dashboard/first/none.js");
        assertThatThrownBy(() -> Dashboard.load(List.of(DashboardPart.of("first", "slots.html"))))
                .hasMessageContaining("must end in .js, .css or .svg");
    }
}
