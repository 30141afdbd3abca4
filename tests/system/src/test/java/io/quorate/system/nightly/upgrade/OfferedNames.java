package io.quorate.system.nightly.upgrade;

import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Lists what a release offers to programs, so that a later release is compatible if its lists contain these. */
final class OfferedNames {
    private static final Pattern SETTING = Pattern.compile("(?m)^(?:# )?([a-z0-9-]+) =");

    /** Java's own metrics depend on its options, and on whether it has collected garbage yet. */
    private static final Pattern SERIES = Pattern.compile("(?m)^(?!jvm_)(\\w+)(.*)");

    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"");

    private OfferedNames() {}

    /** The settings in the output of {@code --print-config}. Each is also an option of the node. */
    static Set<String> settings(String printed) {
        Set<String> names = new TreeSet<>();
        SETTING.matcher(printed).results().forEach(setting -> names.add(setting.group(1)));
        return names;
    }

    /** The metrics in an answer of {@code /metrics}, and their labels as {@code metric{label}}. */
    static Set<String> metrics(String scraped) {
        Set<String> names = new TreeSet<>();
        SERIES.matcher(scraped).results().forEach(series -> {
            names.add(series.group(1));
            LABEL.matcher(series.group(2))
                    .results()
                    .forEach(label -> names.add(series.group(1) + "{" + label.group(1) + "}"));
        });
        return names;
    }

    /** The methods in an OpenRPC document with their parameters and results, and its error codes. */
    static Set<String> rpc(JsonNode document) {
        Set<String> names = new TreeSet<>();
        for (JsonNode method : document.required("methods")) {
            String name = method.required("name").asString();
            // Callers may pass parameters by position.
            int position = 0;
            for (JsonNode parameter : method.required("params")) {
                String path = name + " parameter " + position++ + " "
                        + parameter.required("name").asString();
                addSchema(names, path, parameter.required("schema"));
            }
            addSchema(names, name + " result", method.requiredAt("/result/schema"));
        }
        document.requiredAt("/components/errors")
                .properties()
                .forEach(error ->
                        names.add(error.getKey() + " = " + error.getValue().required("code")));
        return names;
    }

    private static void addSchema(Set<String> names, String path, JsonNode schema) {
        names.add(path + ": " + schema.path("type").asString());
        schema.path("enum").forEach(value -> names.add(path + " = " + value));
        schema.path("properties")
                .properties()
                .forEach(field -> addSchema(names, path + "." + field.getKey(), field.getValue()));
        if (schema.has("items")) {
            addSchema(names, path + "[]", schema.get("items"));
        }
    }
}
