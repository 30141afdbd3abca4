package io.quorate.cli.reference;

import static java.util.stream.Collectors.joining;

import io.quorate.node.config.Setting;
import java.util.Map;

/** Renders the settings of a node. */
final class SettingReference {
    private SettingReference() {}

    static Map<String, String> sections() {
        return Map.of(
                "settings", Setting.all().stream().map(SettingReference::item).collect(joining("\n")));
    }

    private static String item(Setting<?> setting) {
        String byDefault = setting.byDefault()
                .filter(value -> !value.isEmpty() && !setting.isFlag())
                .map(value -> " Default: `" + value + "`.")
                .orElse("");
        return "- `" + setting.name() + (setting.isFlag() ? "" : "=" + setting.placeholder()) + "`: "
                + Markdown.text(setting.help()) + byDefault;
    }
}
