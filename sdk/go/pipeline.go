package quorate

import "context"

// maxFlights is the greatest number of requests that one producer has under way.
const maxFlights = 4

// A flight is a request for numbered entries that was sent ahead of its turn, to the current node.
type flight struct {
	count  int // of its entries
	cancel context.CancelFunc
	done   chan struct{} // is closed once answer and err are set
	answer appendAnswer
	err    error
}

// sendAhead sends batches of the entries that have no outcome, until a number of requests is under way.
func (a *appending) sendAhead(ctx context.Context, entries []NewEntry, flights int) {
	sent := 0
	for _, f := range a.underWay {
		sent += f.count
	}
	for len(a.underWay) < flights && sent < len(entries) {
		batch, previous := batchOf(a.log, entries[sent:], maxTransactions, true), a.producer.last
		if sent > 0 {
			previous = entries[sent-1].Sequence
		}
		ctx, cancel := a.client.withDeadline(ctx)
		f := &flight{count: len(batch), cancel: cancel, done: make(chan struct{})}
		request, n := a.request(batch, previous), a.current
		go func() {
			defer close(f.done)
			f.answer, f.err = request(ctx, n)
		}()
		a.underWay, sent = append(a.underWay, f), sent+len(batch)
	}
	a.unsettled = max(a.unsettled, sent)
}

// awaitFirst ends the first request that is under way, at the latest with the context.
func (a *appending) awaitFirst(ctx context.Context) (appendAnswer, error) {
	first := a.underWay[0]
	a.underWay = a.underWay[1:]
	defer first.end()
	select {
	case <-first.done:
		return first.answer, first.err
	case <-ctx.Done():
		return appendAnswer{}, &exchangeError{ctx.Err(), true}
	}
}

// end cancels the request, and returns once that no longer reads the caller's entries.
func (f *flight) end() {
	f.cancel()
	<-f.done
}

// abandon gives up the requests that are under way, because they wait for entries that are missing. They may still
// take effect.
func (a *appending) abandon() {
	for _, f := range a.underWay {
		f.end()
	}
	a.underWay = nil
}
