package io.quorate.node.health;

import io.quorate.protocol.port.ExecutionTimer.Task;
import java.util.List;

/** Names a use of modules in the log and in findings. */
final class TaskText {
    private TaskText() {}

    /** The most telling words come first, since the {@link ExecutionMarks} cut off a long text. */
    static String of(Task task) {
        List<String> names = task.modules().get();
        String modules = switch (names.size()) {
            case 0 -> "no module";
            case 1 -> "module " + names.getFirst();
            default -> "the modules " + String.join(", ", names);
        };
        String transaction = task.transaction().map(id -> "transaction " + id).orElse("")
                + task.member().map(" of member "::concat).orElse("");
        String trial = task.block().isPresent() ? "" : "a trial of ";
        return switch (task.kind()) {
                    case CALL -> trial + transaction + ", which calls " + modules;
                    case ADMISSION -> "the admission of " + transaction + ", which calls " + modules;
                    case BEGIN_BLOCK -> "beginBlock of " + modules;
                    case MIGRATION -> trial + "the migration of " + modules;
                    case QUERY -> "a query of " + modules;
                }
                + task.block().map(block -> ", in block " + block.height()).orElse("");
    }
}
