package io.quorate.api.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DurationsTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 4, 7, 10})
    void yearsEndOnTheAnniversaryOrADayLater(int years) {
        long days = Durations.parseWithDays(years + "y").toDays();

        assertThat(LocalDate.of(2027, 1, 1).datesUntil(LocalDate.of(2031, 1, 1)))
                .allSatisfy(day -> assertThat(day.plusDays(days))
                        .isBetween(day.plusYears(years), day.plusYears(years).plusDays(1)));
    }
}
