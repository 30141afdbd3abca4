package io.quorate.apps.approvals.node;

import io.quorate.node.dashboard.DashboardPart;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Properties;

/** The files of the dashboard's pages for approvers (approvers.md, Voting in the dashboard). */
final class ApprovalPages {
    private static final String SHA256_POM = "/META-INF/maven/org.webjars.npm/js-sha256/pom.properties";

    private ApprovalPages() {}

    static DashboardPart part() {
        return DashboardPart.of(
                        "approvals",
                        "ballots.js",
                        "demo.js",
                        "digest.js",
                        "files.js",
                        "main.js",
                        "passkey.js",
                        "receipt.js",
                        "request.js",
                        "requests.js",
                        "signing.js",
                        "sshsig.js",
                        "style.css")
                .with("sha256.js", "/META-INF/resources/webjars/js-sha256/" + sha256Version() + "/src/sha256.js");
    }

    /** The version of the library that the build has chosen. */
    private static String sha256Version() {
        try (InputStream file = ApprovalPages.class.getResourceAsStream(SHA256_POM)) {
            Properties pom = new Properties();
            pom.load(Objects.requireNonNull(file, "js-sha256 is missing from the class path"));
            return pom.getProperty("version");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
