package main

import (
	"context"
	"fmt"
	"log"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// A logLoad has writers that each append to a log of their own, in order, and as fast as they can.
type logLoad struct{ writers, entryBytes int }

var (
	logWarmUp = logLoad{4, 100}
	logLoads  = []logLoad{{1, 100}, {8, 100}, {1, 8000}, {8, 8000}}
)

const (
	logWarmUpSeconds = 60
	logSeconds       = 15
)

// A logColumn has the entries a second of one system, for each of logLoads.
type logColumn struct {
	title string
	rates []float64
}

// An appender appends some entries, and returns their number when all are final.
type appender func(ctx context.Context) (int, error)

func measureLog(n *network) logColumn {
	defer n.stop()
	n.start()
	n.append("warm-up", logWarmUp, seconds(logWarmUpSeconds*n.system.warmUpShare()))
	c := logColumn{title: n.system.title()}
	for _, load := range logLoads {
		c.rates = append(c.rates, n.append("measured", load, seconds(logSeconds)))
	}
	return c
}

func (n *network) append(purpose string, load logLoad, duration time.Duration) float64 {
	var writers []appender
	for writer := range load.writers {
		writers = append(writers, n.system.appender(n, writer, load))
	}
	rate, err := appendFor(duration, writers)
	n.requireRunning()
	if err != nil {
		log.Fatalf("%s: an append has failed: %v", n.system.title(), err)
	}
	log.Printf("%s, %s: %s: %s a second", n.system.title(), purpose, load, whole(rate))
	return rate
}

// appendFor begins no call after the duration, and counts the time until the last one has ended.
func appendFor(duration time.Duration, writers []appender) (perSecond float64, err error) {
	ctx, fail := context.WithCancelCause(context.Background())
	defer fail(nil)
	ctx, cancel := context.WithTimeout(ctx, duration+5*time.Minute)
	defer cancel()
	var entries atomic.Int64
	var running sync.WaitGroup
	began := time.Now()
	for _, appendSome := range writers {
		running.Go(func() {
			for time.Since(began) < duration && ctx.Err() == nil {
				count, err := appendSome(ctx)
				if err != nil {
					fail(err)
				}
				entries.Add(int64(count))
			}
		})
	}
	running.Wait()
	return float64(entries.Load()) / time.Since(began).Seconds(), context.Cause(ctx)
}

func (l logLoad) String() string {
	writers := "one writer"
	if l.writers > 1 {
		writers = fmt.Sprint(l.writers, " writers")
	}
	return fmt.Sprintf("%s, %s bytes", writers, whole(float64(l.entryBytes)))
}

func logTable(columns []logColumn) string {
	text := "| Entries a second |"
	for _, c := range columns {
		text += " " + c.title + " |"
	}
	text += "\n|---" + strings.Repeat("|--:", len(columns)) + "|\n"
	for row, load := range logLoads {
		text += "| " + load.String() + " |"
		for _, c := range columns {
			text += " " + whole(c.rates[row]) + " |"
		}
		text += "\n"
	}
	return text
}
