package io.quorate.cli.options;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;

/** Builds a command of the platform to which applications add parts. */
public final class ExtendedCommand {
    private ExtendedCommand() {}

    /**
     * The model of the command. Each part is a picocli mixin. Its options precede the command's own. Its description,
     * its footer and its texts for exit statuses are appended to the command's. The first header among the parts
     * replaces that of the command.
     */
    public static CommandSpec of(Object command, List<?> parts) {
        CommandSpec own = CommandSpec.forAnnotatedObject(command);
        CommandSpec whole = CommandSpec.wrapWithoutInspection(command);
        List<String> description = new ArrayList<>(List.of(own.usageMessage().description()));
        List<String> footer = new ArrayList<>(List.of(own.usageMessage().footer()));
        Map<String, String> statuses = new LinkedHashMap<>(own.usageMessage().exitCodeList());
        for (Object part : parts) {
            CommandSpec mixin = CommandSpec.forAnnotatedObjectLenient(part);
            whole.addMixin(part.getClass().getName(), mixin);
            description.addAll(List.of(mixin.usageMessage().description()));
            footer.addAll(List.of(mixin.usageMessage().footer()));
            mixin.usageMessage()
                    .exitCodeList()
                    .forEach((status, text) -> statuses.merge(status, " " + text, String::concat));
        }
        whole.addMixin("own", own);
        whole.usageMessage()
                .description(description.toArray(String[]::new))
                .footer(footer.toArray(String[]::new))
                .exitCodeList(statuses);
        return whole;
    }
}
