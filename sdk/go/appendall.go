package quorate

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"
)

const (
	// These are about as much as fits into one transaction.
	transactionEntries = 256
	transactionBytes   = 48 << 10

	maxTransactions = 16         // the worth of one batch
	maxRequestBytes = mib - 4096 // for the entries alone
)

// A Status says what has become of one entry of [Client.AppendAll].
type Status string

const (
	StatusAppended    Status = "appended"
	StatusRepeated    Status = "repeated"     // the node says that an earlier call or attempt had appended it
	StatusConflict    Status = "conflict"     // the member has used the id for other content
	StatusUnknown     Status = "unknown"      // it may be in the log, or may still be appended
	StatusNotAppended Status = "not appended" // this call has not appended it, and will not
)

// An Outcome belongs to one entry of [Client.AppendAll].
type Outcome struct {
	ID     string // the entry's own, or the one that it has got unless it is StatusNotAppended
	Status Status
	Index  int64  // 0 unless the entry is proven to be in the log
	Member string // to which the id belongs; empty if no node has signed anything
}

// AppendAll appends entries in their order, and returns an outcome for each, also together with an error. Only after
// [ErrInvalid] there is none: all entries are checked before any is sent. The options may be nil, and must have no ID,
// Key, Headers or IfIndex.
//
// The entries travel in batches, which grow from 256 to 4,096 entries while the node answers quickly. Each is repeated
// and proven like one call of [Client.Append], and has [Config.Timeout] unless the context has a deadline. A larger
// batch that fails is repeated at the first size. Entries of other writers may come between two transactions.
//
// Entries without ids are the fastest: a temporary producer numbers them as in [Client.Append], and up to 4 batches are
// under way. A batch ends where entries with and without ids meet, so avoid alternating them.
//
// No entry gets into the log without all before it. Before version 3 of the module, the exception is a conflict with an
// append of the same member that the node does not know yet: it does not stop the rest of its transaction. The order is
// checked only for entries with [StatusAppended]. An earlier call may have appended a repeated one in any order, and so
// may a lying node of the member: compare the indexes, which are proven, if that matters.
//
// To resume after an error, pass the same entries again, or those without an index, together with their outcomes'
// Member. First give each entry the ID of its outcome, or one that had none may be appended twice. After a
// [*ConflictError], give that entry another id, or leave it out.
func (c *Client) AppendAll(
	ctx context.Context, log string, entries []NewEntry, options *AppendOptions,
) ([]Outcome, error) {
	a := &appending{client: c, log: log, AppendOptions: *cmp.Or(options, &AppendOptions{})}
	if err := cmp.Or(a.checkForMany(), checkAll(entries, false)); err != nil {
		return nil, err
	}
	named, outcomes := slices.Clone(entries), make([]Outcome, len(entries))
	var err error
	for start, end := 0, 0; start < len(entries) && err == nil; start = end {
		for end < len(entries) && (entries[end].ID == "") == (entries[start].ID == "") {
			end++
		}
		a.beginRun(named[start:end])
		err = a.sendAll(ctx, named[start:end], outcomes[start:end])
		a.endRun(err == nil)
	}
	a.complete(outcomes)
	for i := range outcomes {
		if outcomes[i].ID = named[i].ID; outcomes[i].Status == StatusNotAppended {
			outcomes[i].ID = entries[i].ID
		}
	}
	return outcomes, err
}

func (a *appending) checkForMany() error {
	if a.ID != "" || a.IfIndex != 0 || a.Key != nil || a.Headers != nil {
		return invalid("the options ID, Key, Headers and IfIndex are only for Client.Append")
	}
	return a.check()
}

// complete fills in what sendAll leaves out, but for the ids.
func (a *appending) complete(outcomes []Outcome) {
	for i := range outcomes {
		outcomes[i].Member, outcomes[i].Status = a.Member, cmp.Or(outcomes[i].Status, StatusNotAppended)
	}
}

func checkAll(entries []NewEntry, ofNamedProducer bool) error {
	ids := map[string]bool{}
	for i, entry := range entries {
		err := entry.check()
		if (ofNamedProducer && entry.ID != "") || (!ofNamedProducer && entry.Sequence != 0) {
			err = invalid("only the entries of a Producer have a Sequence, and they have no ID")
		}
		if err != nil {
			return fmt.Errorf("entries[%d]: %w", i, err)
		}
		if ids[entry.ID] {
			return invalid("two entries have the id %q", entry.ID)
		}
		ids[entry.ID] = entry.ID != ""
	}
	return nil
}

// batchOf returns the first entries that a number of transactions and one request can hold.
func batchOf(log string, remaining []NewEntry, transactions int, areNumbered bool) []NewEntry {
	size, request := 0, 0
	for count, entry := range remaining {
		size, request = size+entry.length(), request+entry.lengthInJSON(areNumbered)
		if !areNumbered {
			size += len(log) + len(entry.ID)
		}
		if count == transactions*transactionEntries ||
			(count > 0 && (size > transactions*transactionBytes || request > maxRequestBytes)) {
			return remaining[:count]
		}
	}
	return remaining
}

// nextBatch returns the first entries. If they are numbered, and several batches are worth no more than so many
// transactions, it has all of these under way.
func (a *appending) nextBatch(ctx context.Context, entries []NewEntry, transactions int) []NewEntry {
	if a.producer.numbers() && a.current != nil && transactions > maxTransactions {
		a.sendAhead(ctx, entries, transactions/maxTransactions)
		return entries[:a.underWay[0].count]
	}
	return batchOf(a.log, entries, min(transactions, maxTransactions), a.producer.numbers())
}

// sendAll sends a batch with ids only when the one before it is proven, which keeps the order. The chain keeps that of
// numbered ones.
func (a *appending) sendAll(ctx context.Context, entries []NewEntry, outcomes []Outcome) error {
	defer a.abandon()
	for transactions := 1; len(entries) > 0; {
		batch, began := a.nextBatch(ctx, entries, transactions), time.Now()
		isLarge := len(batch) > len(batchOf(a.log, entries, 1, a.producer.numbers()))
		count, err := a.sendBatch(ctx, batch, outcomes, isLarge)
		entries, outcomes = entries[count:], outcomes[count:]
		if count < len(batch) {
			a.abandon()
		}
		switch {
		case err == nil && count == len(batch) && time.Since(began) < a.client.timeout/4:
			transactions = min(2*transactions, maxFlights*maxTransactions)
		case err == nil && count < len(batch) && a.producer.numbers():
			transactions = (transactions + 1) / 2
		case err == nil:
		case isLarge && count == 0 && ctx.Err() == nil && !is[*ProofError](err):
			transactions = 1
		default:
			for i := range a.unsettled {
				outcomes[i].Status = StatusUnknown
			}
			if count == 0 && a.unsettled > 0 {
				return &OutcomeUnknownError{Member: a.Member, Cause: err}
			}
			return err
		}
	}
	return nil
}

// sendBatch fills in the outcomes of the entries that the node has answered for, and returns their number.
func (a *appending) sendBatch(ctx context.Context, batch []NewEntry, outcomes []Outcome, isLarge bool) (int, error) {
	if isLarge { // it must leave time for a smaller one
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, a.client.timeout)
		defer cancel()
	}
	if isLarge && a.producer.numbers() { // its later transactions wait for their turn, even if the first is refused
		a.unsettled = max(a.unsettled, len(batch))
	}
	results, err := a.send(ctx, batch)
	for i, result := range results {
		outcomes[i] = Outcome{Status: StatusAppended, Index: result.Index}
		if result.Index != 0 && result.Outcome == repeated {
			outcomes[i].Status = StatusRepeated
		} else if result.Index == 0 {
			outcomes[i].Status, err = StatusConflict, cmp.Or[error](err, &ConflictError{result.ConflictIndex})
		} else if outcomes[i].Index <= a.newest {
			err = cmp.Or(err, refuse("claim", "the node has appended entry %d out of order", result.Index))
		}
		a.newest = max(a.newest, outcomes[i].Index)
	}
	// Unless a conflict has stopped it, a node may have sent more entries than it answers for.
	if a.isPending || (len(results) > 0 && !is[*ConflictError](err)) {
		a.unsettled = max(a.unsettled, len(batch))
	}
	a.unsettled = max(0, a.unsettled-len(results))
	return len(results), err
}
