package main

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"quorate.test/cometbft/traffic"
)

// A column has all figures of one system.
type column struct {
	title                                  string
	start                                  time.Duration
	cold, one, some, many, steady, oneDown traffic.Result
	megabytes                              float64
	overLinks                              []linkFigures
}

type linkFigures struct {
	link             link
	one, many, large traffic.Result
}

// table returns Markdown. A cell of the wide-area rows has one figure for each kind of link.
func table(columns []column, steadyRate int, cold time.Duration) string {
	var text strings.Builder
	row := func(label string, cell func(column) string) {
		text.WriteString("| " + label + " |")
		for _, c := range columns {
			text.WriteString(" " + cell(c) + " |")
		}
		text.WriteString("\n")
	}
	row("On loopback", func(c column) string { return c.title })
	text.WriteString(strings.Repeat("|---", 1+len(columns)) + "|\n")
	row("one client, median wait in ms", func(c column) string { return wait(c.one, 50) })
	row("128 clients, transactions a second", func(c column) string { return rate(c.some) })
	row("the same with one validator down", func(c column) string { return rate(c.oneDown) })
	row("600 clients, transactions a second", func(c column) string { return rate(c.many) })
	row("a steady "+whole(float64(steadyRate))+" a second, 99th percentile in ms", func(c column) string { return wait(c.steady, 99) })
	row("a validator's memory under load, MB", func(c column) string { return whole(c.megabytes) })
	row("from the start until all four vote, s", func(c column) string { return fmt.Sprintf("%.1f", c.start.Seconds()) })
	row(fmt.Sprintf("128 clients in the first %g s, transactions a second", cold.Seconds()), func(c column) string { return rate(c.cold) })
	if len(columns[0].overLinks) == 0 {
		return text.String()
	}

	eachLink := func(figure func(linkFigures) string) func(column) string {
		return func(c column) string {
			var parts []string
			for _, figures := range c.overLinks {
				parts = append(parts, figure(figures))
			}
			return strings.Join(parts, "; ")
		}
	}
	names := eachLink(func(f linkFigures) string { return f.link.String() })(columns[0])
	row("**Over links of "+names+"**", func(column) string { return "" })
	row("one client, median wait in ms", eachLink(func(f linkFigures) string { return wait(f.one, 50) }))
	row("600 clients, transactions a second", eachLink(func(f linkFigures) string { return rate(f.many) }))
	row("200 clients, values of 8 kB a second", eachLink(func(f linkFigures) string { return rate(f.large) }))
	return text.String()
}

func rate(result traffic.Result) string {
	return whole(result.PerSecond) + unanswered(result)
}

func wait(result traffic.Result, percent int) string {
	return whole(result.Percentile(percent)) + unanswered(result)
}

func unanswered(result traffic.Result) string {
	if result.Unanswered == 0 {
		return ""
	}
	return " (" + whole(float64(result.Unanswered)) + " unanswered)"
}

// whole rounds a figure, and separates its thousands by commas.
func whole(figure float64) string {
	if math.IsNaN(figure) || math.IsInf(figure, 0) {
		return "unknown"
	}
	digits := strconv.Itoa(int(math.Round(figure)))
	for at := len(digits) - 3; at > 0; at -= 3 {
		digits = digits[:at] + "," + digits[at:]
	}
	return digits
}
