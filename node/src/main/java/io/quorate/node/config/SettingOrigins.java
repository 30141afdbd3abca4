package io.quorate.node.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Says where the settings that an error is about came from.
 *
 * <p>Most such errors arise far from the settings: in the keystore, the database or a server, which know only a path or
 * a port. They all name the option or the file concerned, so the settings are found in the message, and no part of the
 * node can forget to pass an origin along.
 *
 * @param layers from the lowest to the highest precedence
 */
record SettingOrigins(List<SettingsLayer> layers) {
    /** The end of an error message. Empty if the message is about no setting, or already names their origins. */
    String explain(String message) {
        List<String> remarks = Setting.all().stream()
                .flatMap(setting -> remark(setting, message).stream())
                .toList();
        return remarks.isEmpty() ? "" : " (" + String.join("; ", remarks) + ")";
    }

    private Optional<String> remark(Setting<?> setting, String message) {
        boolean namesOption = mentions(message, "--" + setting.name());
        List<SettingsLayer.Entry> given = given(setting);
        if (given.isEmpty()) {
            return namesOption && showsDefault(setting, message)
                    ? Optional.of(setting.name() + " has its default value")
                    : Optional.empty();
        }
        SettingsLayer.Entry effective = given.get(0);
        boolean concerned = namesOption || showsFile(setting, effective.text(), message);
        if (!concerned || mentions(message, effective.origin())) {
            return Optional.empty();
        }
        String overridden = given.size() > 1 ? ", which overrides " + source(setting, given.get(1)) : "";
        return Optional.of(setting.name() + " comes from " + source(setting, effective) + overridden);
    }

    /** The values that the operator gave, the effective one first. */
    private List<SettingsLayer.Entry> given(Setting<?> setting) {
        List<SettingsLayer.Entry> given = new ArrayList<>();
        for (SettingsLayer layer : layers) {
            SettingsLayer.Entry entry = layer.entries().get(setting.name());
            if (entry != null && !entry.origin().equals(SettingsLayer.DEFAULT)) {
                given.add(0, entry);
            }
        }
        return given;
    }

    /**
     * Tells an error about a default value from one that only recommends the option. The default base path depends on
     * the chain, so it has no text to look for.
     */
    private boolean showsDefault(Setting<?> setting, String message) {
        if (setting.equals(Setting.BASE_PATH)) {
            return given(Setting.TMP).isEmpty();
        }
        return setting.byDefault().filter(text -> mentions(message, text)).isPresent();
    }

    private static boolean showsFile(Setting<?> setting, String text, String message) {
        if (setting.equals(Setting.PASSPHRASE_FILE) && mentions(message, "passphrase")) {
            return true; // the keystore reports a wrong passphrase without knowing its file
        }
        if (setting.isPath()) {
            return mentions(message, text)
                    || mentions(message, Path.of(text).toAbsolutePath().toString());
        }
        return (setting.equals(Setting.CHAIN) || setting.equals(Setting.MODULE))
                && Stream.of(text.split(",", -1)).anyMatch(file -> mentions(message, file.strip()));
    }

    /** Whether the message has this text, and not only as a part of a longer name. */
    private static boolean mentions(String message, String text) {
        return !text.isEmpty()
                && Pattern.compile("(?<![\\w./-])" + Pattern.quote(text) + "(?![\\w-]|\\.\\w)")
                        .matcher(message)
                        .find();
    }

    /** The option, variable or file. A file's origin ends with the key, which the remark has named already. */
    private static String source(Setting<?> setting, SettingsLayer.Entry entry) {
        return entry.origin().replaceFirst(": " + setting.name() + "$", "");
    }
}
