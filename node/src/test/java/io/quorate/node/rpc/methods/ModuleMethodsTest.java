package io.quorate.node.rpc.methods;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.rpc.ErrorCode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModuleMethodsTest {
    /** A client takes NOT_FOUND for the module's answer, and would not ask another node. */
    @ParameterizedTest
    @CsvSource({
        "NO_SUCH_KEY, NOT_FOUND",
        "UPGRADE_REQUIRED, STALE",
        "MODULE_ERROR, INTERNAL_ERROR",
        "MALFORMED_QUERY, INVALID_PARAMS",
        "WORK_LIMIT_EXCEEDED, INVALID_PARAMS"
    })
    void onlyTheModulesOwnRejectionOfAQueryMeansNotFound(String rejection, ErrorCode error) {
        assertThat(ModuleMethods.errorFor(rejection)).isEqualTo(error);
    }
}
