package io.quorate.dist;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.scheduling.Inbox;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shows that the rules of {@link ArchitectureTest} can fail on a dependency that only the sources show. */
@Tag("gate")
class DependenciesTest {
    @Test
    void theUseOfAConstantBreaksBothKindsOfRule() {
        // Inbox uses only a constant of Limits.
        JavaClasses both = new ClassFileImporter().importClasses(Inbox.class, Limits.class);
        Dependencies dependencies = new Dependencies(both);
        String violation = "Inbox.java names " + Limits.class.getName();

        assertThatThrownBy(() ->
                        noClasses().should(dependencies.on(type(Limits.class))).check(both))
                .hasMessageContaining(violation);
        assertThatThrownBy(() -> classes()
                        .should(dependencies.onlyOn(not(type(Limits.class))))
                        .check(both))
                .hasMessageContaining(violation);
    }

    @Test
    void importsAndFullNamesCountButCommentsAndStringsDoNot() {
        String source = """
                import static io.quorate.a.Static.MAX;
                import io.quorate.a.p2p.Outer.Inner;
                /** See {@link io.quorate.a.Linked}. */
                class Example {
                    // See io.quorate.a.Mentioned.
                    int max = io.quorate.a.Qualified.MAX;
                    String main = "io.quorate.a.Quoted";
                }
                """;

        assertThat(Dependencies.namesIn(source))
                .containsExactly("io.quorate.a.Static", "io.quorate.a.p2p.Outer", "io.quorate.a.Qualified");
    }
}
