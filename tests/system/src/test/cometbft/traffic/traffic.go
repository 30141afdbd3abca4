// Package traffic sends transactions and times their answers, for scripts/cometbft-benchmark and scripts/abci-benchmark.
package traffic

import (
	"cmp"
	"context"
	"math"
	"slices"
	"sync"
	"time"
)

const (
	// patience is how long after the end of a load its last transactions may still be answered.
	patience = 15 * time.Second
	// maxPending bounds the sockets of a load with a rate. Further transactions wait here, and that wait counts.
	maxPending = 2400
)

// A Plan has either Clients, each of which waits for an answer before it sends again, or a Rate a second.
type Plan struct {
	Clients, Rate int
	// LeadIn precedes the measured Duration, so that queues have reached their length.
	LeadIn, Duration time.Duration
}

// Send returns when a new transaction is final. It gets the number of the client, or with a rate that of the transaction.
type Send func(ctx context.Context, number int) error

// A Result has the figures of one load.
type Result struct {
	// PerSecond counts the answers that arrived in the measured time.
	PerSecond float64
	// Unanswered counts the transactions that failed or got no answer, also those of the lead-in.
	Unanswered int
	FirstError error
	// waits has the milliseconds of each transaction that was pending in the measured time, in ascending order.
	waits []float64
}

// Percentile returns a wait in milliseconds. That of an unanswered transaction is infinite. It is NaN if there was none.
func (r Result) Percentile(percent int) float64 {
	if len(r.waits) == 0 {
		return math.NaN()
	}
	rank := (len(r.waits)*percent + 99) / 100
	return r.waits[rank-1]
}

// Run carries out a plan, and waits for its last transactions.
func Run(plan Plan, send Send) Result {
	start := time.Now()
	begin := start.Add(plan.LeadIn)
	end := begin.Add(plan.Duration)
	ctx, cancel := context.WithDeadline(context.Background(), end.Add(patience))
	defer cancel()

	var result Result
	var answers int
	var lock sync.Mutex
	record := func(due time.Time, err error) {
		now := time.Now()
		wait := float64(now.Sub(due)) / float64(time.Millisecond)
		lock.Lock()
		defer lock.Unlock()
		if err != nil {
			wait = math.Inf(1)
			result.Unanswered++
			result.FirstError = cmp.Or(result.FirstError, err)
		} else if now.After(begin) && !now.After(end) {
			answers++
		}
		if now.After(begin) {
			result.waits = append(result.waits, wait)
		}
	}

	var running sync.WaitGroup
	for client := range plan.Clients {
		running.Go(func() {
			for due := start; due.Before(end); due = time.Now() {
				record(due, send(ctx, client))
			}
		})
	}
	pending := make(chan struct{}, maxPending)
	for number := range int(float64(plan.Rate) * end.Sub(start).Seconds()) {
		due := start.Add(time.Duration(number) * time.Second / time.Duration(plan.Rate))
		time.Sleep(time.Until(due))
		pending <- struct{}{}
		running.Go(func() {
			record(due, send(ctx, number))
			<-pending
		})
	}
	running.Wait()

	result.PerSecond = float64(answers) / plan.Duration.Seconds()
	slices.Sort(result.waits)
	return result
}
