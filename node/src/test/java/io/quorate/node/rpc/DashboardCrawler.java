package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Follows the links and imports of the dashboard. */
public final class DashboardCrawler {
    private static final Pattern LINK = Pattern.compile("(?:href|src|from|import|WORKER)[ =]+[\"']([^\"'# ]+)[\"']");

    private static final Map<String, String> TYPES =
            Map.of("js", "text/javascript; charset=utf-8", "css", "text/css; charset=utf-8", "svg", "image/svg+xml");

    private DashboardCrawler() {}

    /** Checks that every file that the page loads exists, has the right type, and comes from this node. */
    public static List<String> checkedPaths(RpcHarness rpc) {
        List<String> left = new ArrayList<>(List.of("/"));
        List<String> seen = new ArrayList<>();
        while (!left.isEmpty()) {
            String path = left.remove(0);
            HttpResponse<String> file = rpc.get(path);
            assertThat(file.statusCode()).as(path).isEqualTo(200);
            String type = TYPES.getOrDefault(path.substring(path.lastIndexOf('.') + 1), "text/html; charset=utf-8");
            assertThat(file.headers().firstValue("content-type")).as(path).contains(type);
            assertThat(file.headers().firstValue("content-security-policy"))
                    .as(path)
                    .isPresent();
            seen.add(path);
            // The page does not load what it offers as a download.
            if (file.headers().firstValue("content-disposition").isPresent()) {
                continue;
            }
            // A namespace, and the home page in the licence notice of a library.
            assertThat(file.body().replace("http://www.w3.org/2000/svg", "").replace("@link https://", ""))
                    .as(path)
                    .isNotBlank()
                    .doesNotContain("http://", "https://", "innerHTML", "document.write", "eval(");
            Matcher link = LINK.matcher(file.body());
            while (link.find()) {
                String next = URI.create(path).resolve(link.group(1)).getPath();
                if (!seen.contains(next) && !left.contains(next)) {
                    left.add(next);
                }
            }
        }
        return seen;
    }
}
