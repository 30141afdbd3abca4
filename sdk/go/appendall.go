package quorate

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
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
	StatusConflict    Status = "conflict"     // the member has used the id for other data
	StatusUnknown     Status = "unknown"      // it may be in the log, or may still be appended
	StatusNotAppended Status = "not appended" // this call has not appended it, and will not
)

// An Outcome belongs to one entry of [Client.AppendAll].
type Outcome struct {
	ID     string
	Status Status
	Index  int64  // 0 unless the entry is proven to be in the log
	Member string // to which the id belongs; empty if no node has signed anything
}

// AppendAll appends entries in their order, and returns an outcome for each, also together with an error. Only after
// [ErrInvalid] there is none: all entries are checked before any is sent. The options may be nil, and must have neither
// an ID nor IfIndex.
//
// The entries travel in batches, which grow from 256 to 4,096 entries while the node answers quickly. Each is repeated
// and proven like one call of [Client.Append], and has [Config.Timeout] unless the context has a deadline. A larger
// batch that fails is repeated at the first size. Entries of other writers may come between two transactions.
//
// No entry gets into the log without all before it. The exception is a conflict with an append of the same member that
// the node does not know yet: it does not stop the rest of its transaction. The order is checked only for entries with
// [StatusAppended]. An earlier call may have appended a repeated one in any order, and so may a lying node of the
// member: compare the indexes, which are proven, if that matters.
//
// To resume after an error, pass the same entries again, or those without an index, together with their outcomes'
// Member. After a [*ConflictError], first give that entry another id, or leave it out.
func (c *Client) AppendAll(
	ctx context.Context, log string, entries []NewEntry, options *AppendOptions,
) ([]Outcome, error) {
	a := &appending{client: c, log: log, AppendOptions: *cmp.Or(options, &AppendOptions{})}
	if a.ID != "" || a.IfIndex != 0 {
		return nil, invalid("ID and IfIndex are only for Append")
	}
	if err := cmp.Or(a.check(), checkAll(entries)); err != nil {
		return nil, err
	}
	outcomes := make([]Outcome, len(entries))
	err := a.sendAll(ctx, entries, outcomes)
	for i := range outcomes {
		outcome := &outcomes[i]
		outcome.ID, outcome.Member, outcome.Status = entries[i].ID, a.Member, cmp.Or(outcome.Status, StatusNotAppended)
	}
	return outcomes, err
}

func checkAll(entries []NewEntry) error {
	ids := make(map[string]bool, len(entries))
	for i, entry := range entries {
		if err := entry.check(); err != nil {
			return fmt.Errorf("entries[%d]: %w", i, err)
		}
		if ids[entry.ID] {
			return invalid("two entries have the id %q", entry.ID)
		}
		ids[entry.ID] = true
	}
	return nil
}

// batchOf returns the first entries that a number of transactions and one request can hold.
func batchOf(log string, remaining []NewEntry, transactions int) []NewEntry {
	size, request := 0, 0
	for count, entry := range remaining {
		id, _ := json.Marshal(entry.ID)
		size += len(log) + len(entry.ID) + len(entry.Data)
		request += len(`{"dataHex":"","id":},`) + len(id) + 2*len(entry.Data)
		if count == transactions*transactionEntries ||
			(count > 0 && (size > transactions*transactionBytes || request > maxRequestBytes)) {
			return remaining[:count]
		}
	}
	return remaining
}

// sendAll sends a batch only when the one before it is proven, which keeps the order.
func (a *appending) sendAll(ctx context.Context, entries []NewEntry, outcomes []Outcome) error {
	for transactions := 1; len(entries) > 0; {
		batch, began := batchOf(a.log, entries, transactions), time.Now()
		isLarge := len(batch) > len(batchOf(a.log, entries, 1))
		count, err := a.sendBatch(ctx, batch, outcomes, isLarge)
		entries, outcomes = entries[count:], outcomes[count:]
		switch {
		case err == nil && count == len(batch) && time.Since(began) < a.client.timeout/4:
			transactions = min(2*transactions, maxTransactions)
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
	var encoded []params
	for _, entry := range batch {
		encoded = append(encoded, params{"id": entry.ID, "dataHex": hexBytes(entry.Data)})
	}
	results, err := a.send(ctx, "log.appendBatch", params{"entries": encoded}, batch)
	for i, result := range results {
		outcomes[i] = Outcome{Status: StatusAppended, Index: indexOf(result)}
		if result.GetRepeated() != 0 {
			outcomes[i].Status = StatusRepeated
		} else if result.GetAppended() == 0 {
			outcomes[i].Status, err = StatusConflict, cmp.Or[error](err, &ConflictError{result.GetConflict()})
		} else if outcomes[i].Index <= a.newest {
			err = cmp.Or(err, refuse("claim", "the node has appended entry %q out of order", batch[i].ID))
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
