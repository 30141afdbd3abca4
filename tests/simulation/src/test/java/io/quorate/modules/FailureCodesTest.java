package io.quorate.modules;

import io.quorate.api.application.Applications;
import io.quorate.chain.GoldenFiles;
import org.junit.jupiter.api.Test;

/** The failures of all built-in modules. */
class FailureCodesTest {
    @Test
    void codesAndVariantsStayTheSame() {
        GoldenFiles.check(
                getClass(),
                "failures.txt",
                Applications.modules().schemas().all().stream()
                        .flatMap(schema -> schema.failures().stream()
                                .map(reason -> schema.name() + " " + reason.code() + " " + reason.variant()))
                        .distinct()
                        .toList());
    }
}
