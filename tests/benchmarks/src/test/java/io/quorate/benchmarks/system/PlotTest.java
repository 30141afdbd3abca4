package io.quorate.benchmarks.system;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PlotTest {
    @Test
    void powersOfTenAreEvenlySpacedOnALogarithmicAxis() {
        Plot plot = new Plot("keys", Plot.Scale.LOGARITHMIC);
        plot.add("cost", 100_000, 0);
        plot.add("cost", 10_000_000, 50);
        plot.add("cost", 1_000_000, 10);

        assertThat(plot.svg()).contains("points='55,220 185,185 315,45'", ">100K<", ">1M<", ">10M<", ">50<");
    }

    @Test
    void eachFigureHasAChartWhoseLinearAxesBeginAtZero() {
        Plot plot = new Plot("validators", Plot.Scale.LINEAR);
        plot.add("a < b", 5, 2);
        plot.add("a < b", 25, 10);
        plot.add("c", 4, 0);

        assertThat(plot.svg()).contains("width='680'", "a &lt; b", "points='107,185 315,45'", "points='315,220'");
    }

    @Test
    void theLinesOfAChartShareItsAxesAndAreNamedInALegend() {
        Plot plot = new Plot("minutes", Plot.Scale.LINEAR);
        plot.add("files", "first", 5, 2);
        plot.add("files", "second", 25, 10);

        assertThat(plot.svg()).contains("points='107,185'", "points='315,45'", ">first<", ">second<");
    }

    @Test
    void smallValuesAreLabelledWithTheirFractions() {
        Plot plot = new Plot("minutes", Plot.Scale.LINEAR);
        plot.add("rate", 1, 1);

        assertThat(plot.svg()).contains(">0.2<", ">0.8<");
    }
}
