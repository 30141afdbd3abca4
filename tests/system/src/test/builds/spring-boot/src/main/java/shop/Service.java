package shop;

import com.google.protobuf.StringValue;
import io.micrometer.core.instrument.MeterRegistry;
import io.quorate.sdk.Quorate;
import io.quorate.sdk.QuorateMetrics;
import java.nio.file.Path;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** The tour, with the client and its meters as beans. */
@SpringBootApplication
public class Service {
    public static void main(String[] arguments) {
        SpringApplication.run(Service.class, arguments).close();
    }

    @Bean
    Quorate quorate(ApplicationArguments arguments) {
        return Quorate.builder().profile(Path.of(arguments.getSourceArgs()[0]), "alice").build();
    }

    @Bean
    QuorateMetrics quorateMetrics(Quorate quorate) {
        return new QuorateMetrics(quorate);
    }

    @Bean
    ApplicationRunner tour(Quorate quorate, MeterRegistry meters) {
        return arguments -> {
            Tour.run(quorate, arguments.getSourceArgs());
            quorate.flush();
            double proven = meters.get("quorate.producer.appends").tag("result", "proven").functionCounter().count();
            System.out.println("proven appends: " + proven);
            System.out.println("own Protobuf: " + StringValue.of("x").getClass().getSuperclass().getSimpleName());
        };
    }
}
