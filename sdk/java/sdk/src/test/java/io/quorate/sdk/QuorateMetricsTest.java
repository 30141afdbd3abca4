package io.quorate.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** JavaClientTest has the meters that need a real node. */
class QuorateMetricsTest {
    @AutoClose
    private final ScriptedNode node = ScriptedNode.failingWith("{'code':-32007}");

    QuorateMetricsTest() throws IOException {}

    /** Uses the client as a program without Micrometer would, in a framework that inspects its objects. */
    public static final class PlainProgram implements Consumer<String> {
        static Quorate client(String url) {
            return Quorate.builder().urls(url).developmentChain("dev").build();
        }

        @Override
        public void accept(String url) {
            try (Quorate quorate = client(url)) {
                Log log = quorate.log("@shared");
                LogConsumer consumer = log.follow();
                log.append("a");
                assertThatThrownBy(quorate::flush).isInstanceOf(QuorateException.class);
                assertThatThrownBy(() -> consumer.poll(Duration.ZERO)).isInstanceOf(QuorateException.class);
                assertThat(List.of(Quorate.builder(), quorate, log, consumer))
                        .allMatch(bean -> bean.getClass().getDeclaredMethods().length > 0
                                && bean.getClass().getDeclaredFields().length > 0);
            }
        }
    }

    @Test
    @SuppressWarnings("unchecked") // the class is PlainProgram, of another loader
    void theClientWorksWithoutMicrometer() throws Exception {
        List<URL> others = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (!Path.of(entry).getFileName().toString().startsWith("micrometer")) {
                others.add(Path.of(entry).toUri().toURL());
            }
        }
        try (URLClassLoader loader =
                new URLClassLoader(others.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            assertThatThrownBy(() -> loader.loadClass(MeterRegistry.class.getName()))
                    .isInstanceOf(ClassNotFoundException.class);
            ((Consumer<String>) loader.loadClass(PlainProgram.class.getName())
                            .getConstructor()
                            .newInstance())
                    .accept(node.url());
        }
    }

    @Test
    void aFailedAppendIsCountedAndFreesItsRoom() {
        MeterRegistry registry = new SimpleMeterRegistry();
        try (Quorate quorate = PlainProgram.client(node.url());
                QuorateMetrics meters = new QuorateMetrics(quorate, "client", "shop")) {
            meters.bindTo(registry);
            quorate.log("@shared").append("a");
            assertThatThrownBy(quorate::flush).isInstanceOf(QuorateException.class);

            assertThat(registry.get("quorate.producer.appends")
                            .tags("client", "shop", "result", "failed")
                            .functionCounter()
                            .count())
                    .isOne();
            assertThat(registry.get("quorate.producer.pending").gauge().value()).isZero();
            assertThat(registry.get("quorate.producer.buffer.available").gauge().value())
                    .isEqualTo(32 << 20);
        }
        assertThat(registry.getMeters()).isEmpty();
    }

    @Test
    void aNewConsumerTakesOverTheMetersAndKeepsThemWhenTheOldOnesAreClosed() {
        MeterRegistry registry = new SimpleMeterRegistry();
        registry.config().commonTags("application", "shop");
        try (Quorate quorate = PlainProgram.client(node.url());
                QuorateMetrics current =
                        new QuorateMetrics(quorate.log("@shared").follow())) {
            try (QuorateMetrics old = new QuorateMetrics(quorate.log("@shared").follow())) {
                old.bindTo(registry);
                current.bindTo(registry);
            }

            assertThat(registry.getMeters()).hasSize(3);
            assertThat(registry.get("quorate.consumer.lag")
                            .tag("log", "@shared")
                            .gauge()
                            .value())
                    .isNaN();
        }
        assertThat(registry.getMeters()).isEmpty();
    }
}
