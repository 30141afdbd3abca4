package quorate

import (
	"context"
	"errors"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"quorate.io/sdk/go/internal/pb/logv3pb"
)

// A placement says what has become of an entry: a node claims it, or a transaction proves it.
type placement struct {
	Outcome       string // only "repeated" matters
	Index         int64  // 0 unless the entry is in the log
	ConflictIndex int64
	NextIndex     int64 // if IfIndex is unmet
}

const repeated = "repeated"

// An appendAnswer is a node's result of log.append or log.appendBatch.
type appendAnswer struct {
	written
	placement             // of log.append
	Entries   []placement // of log.appendBatch
	Earlier   []part
	Created   bool

	above int64 // the height that the client had proven before the request
}

// A part is one transaction of a call.
type part struct {
	written
	Count int // of its entries
}

// partsOf adds the last transaction of a call, which has the entries that the earlier ones have not.
func partsOf(earlier []part, last written, count int) ([]part, error) {
	for _, p := range earlier {
		if !within(p.Count, 1, count-1) {
			return nil, refuse("claim", "the node's transactions do not add up to its outcomes")
		}
		count -= p.Count
	}
	return append(earlier, part{last, count}), nil
}

// confirm proves what a node claims of the first entries, at any node.
func (a *appending) confirm(ctx context.Context, entries []NewEntry, answer appendAnswer) ([]placement, error) {
	claims, isFromState := answer.Entries, answer.TxID == Hash{}
	if !within(len(claims), 1, len(entries)) {
		return nil, refuse("claim", "the node has answered with %d outcomes for %d entries", len(claims), len(entries))
	}
	// Only a repetition can have another index than IfIndex, which the transaction must show.
	if all(claims, func(c placement) bool {
		return (c.Index > 0 && c.ConflictIndex == 0 && (a.IfIndex == 0 || a.IfIndex == c.Index)) ||
			(c.Index == 0 && c.ConflictIndex > 0 && isFromState)
	}) {
		if allKept, err := a.proveEntries(ctx, entries, claims, answer.Height); allKept || err != nil {
			return claims, err
		} else if isFromState {
			return nil, &exchangeError{errors.New("the entry was deleted before it could be proven"), true}
		}
	}
	results, height, err := a.proveParts(ctx, entries, answer)
	if err != nil {
		return nil, err
	}
	// The transaction may be any member's, so it suffices only for the entries that are gone.
	allKept, err := a.proveEntries(ctx, entries, results, height)
	for i, result := range results {
		if err == nil && result.Index == 0 && (result.ConflictIndex == 0 || !allKept) {
			err = a.proveRefusal(ctx, entries[i], result, height)
		}
	}
	return results, err
}

// proveParts returns the placements that the transactions of an answer prove, and the height of the newest.
func (a *appending) proveParts(
	ctx context.Context, entries []NewEntry, answer appendAnswer,
) (results []placement, height int64, err error) {
	parts, err := partsOf(answer.Earlier, answer.written, len(answer.Entries))
	if err != nil {
		return nil, 0, err
	}
	for _, p := range parts {
		own, proven := entries[len(results):][:p.Count], make([]placement, p.Count)
		tx, err := a.client.proveCalls(ctx, p.written, answer.above, "log", p.Count, func(i int, call, result []byte) int {
			return copy(proven[i:], a.placementsIn(call, result, own[i:]))
		})
		if err != nil {
			return nil, 0, err
		}
		results, height = append(results, proven...), max(height, tx.Block.Height)
	}
	return results, height, nil
}

// placementsIn returns those of the first entries, as far as an executed call has sent exactly these.
func (a *appending) placementsIn(encodedCall, encodedResult []byte, entries []NewEntry) []placement {
	call, result := new(logv3pb.Call), new(logv3pb.Result) // the messages of version 3 extend the earlier ones
	if proto.Unmarshal(encodedCall, call) != nil || proto.Unmarshal(encodedResult, result) != nil {
		return nil
	}
	batch := call.GetBatch()
	if one := call.GetAppend(); one != nil {
		batch = &logv3pb.Batch{Log: one.Log, IfIndex: one.IfIndex, IfRevision: one.IfRevision,
			Entries: []*logv3pb.NewEntry{{Data: one.Data, Id: one.Id, EntryKey: one.EntryKey, Headers: one.Headers}}}
	}
	if batch.GetLog() != a.log || batch.GetIfIndex() != a.IfIndex || batch.GetIfRevision() != a.IfRevision {
		return nil
	}
	placements := placementsOf(result, min(len(batch.Entries), len(entries)))
	producer, sequence := batch.Numbering.GetProducer(), batch.Numbering.GetPrevious()
	for i, e := range batch.Entries[:len(placements)] {
		sequence += 1 + e.Gap
		sent := Entry{Data: e.Data, Key: e.EntryKey, Headers: headersOf(e.Headers),
			ID: idOf(e.Id, producer, sequence), Producer: producer, Sequence: sequence}
		// A transaction has only the ciphertext of a private entry.
		if !a.isNamedLike(entries[i], sent) || !(isPrivate(a.log) || entries[i].hasContentOf(sent)) {
			return placements[:i]
		}
	}
	return placements
}

// placementsOf reads the result of a call, for up to limit of its entries.
func placementsOf(result *logv3pb.Result, limit int) (placements []placement) {
	switch kind := result.Kind.(type) {
	case *logv3pb.Result_Appended:
		placements = []placement{{Index: kind.Appended}}
	case *logv3pb.Result_Repeated:
		placements = []placement{{Outcome: repeated, Index: kind.Repeated}}
	case *logv3pb.Result_Conflict:
		placements = []placement{{ConflictIndex: kind.Conflict}}
	case *logv3pb.Result_Unmet:
		placements = []placement{{NextIndex: kind.Unmet}}
	case *logv3pb.Result_Placed:
		next, earlier := kind.Placed.First, kind.Placed.Repeated
		for position := range min(int(kind.Placed.Count), limit) {
			if len(earlier) > 0 && int(earlier[0].Position) == position {
				placements, earlier = append(placements, placement{Outcome: repeated, Index: earlier[0].Index}), earlier[1:]
			} else {
				placements, next = append(placements, placement{Index: next}), next+1
			}
		}
		if kind.Placed.Conflict != 0 {
			placements = append(placements, placement{ConflictIndex: kind.Placed.Conflict})
		}
	}
	return placements[:min(len(placements), limit)]
}

// isNamedLike reports whether an entry of the chain has the id of one's own or, without one, its producer and number.
func (a *appending) isNamedLike(own NewEntry, e Entry) bool {
	if own.ID == "" {
		return e.Producer == a.producer.name && e.Sequence == own.Sequence
	}
	return e.ID == own.ID
}

// proveRefusal checks that a refusal holds for this member: it has used the id at the index of the conflict, or else
// not at all.
func (a *appending) proveRefusal(ctx context.Context, own NewEntry, refusal placement, height int64) error {
	c := a.client
	index, err := failover(ctx, c, &c.reader, func(ctx context.Context, n *node) (int64, error) {
		index, _, err := c.findAt(ctx, n, rangeQuery{log: a.log, minHeight: height}, a.Member, own.ID)
		// A node can hide an id of the tree, but a lost attempt can only have appended at IfIndex.
		if err == nil && index == 0 && a.isPending && a.IfIndex < refusal.NextIndex {
			var found Range
			found, err = c.rangeAt(ctx, n, rangeQuery{log: a.log, first: a.IfIndex, limit: 1, minHeight: height})
			if len(found.Entries) == 1 && found.Entries[0].Member == a.Member && found.Entries[0].ID == own.ID {
				index = a.IfIndex
			}
		}
		if isTrimmed(err) {
			err = nil
		}
		return index, err
	})
	if err == nil && index != refusal.ConflictIndex {
		return refuse("claim", "the refusal does not match how %.64q has used the id", a.Member)
	}
	return err
}

// proveEntries proves that each entry is at the index of its placement, or was deleted. In a conflict, the entry there
// has its id and other content.
func (a *appending) proveEntries(
	ctx context.Context, entries []NewEntry, results []placement, height int64,
) (allKept bool, err error) {
	c, wanted := a.client, make(map[int64]int, len(results)) // the positions of the entries, by their indexes
	for i, result := range results {
		index := max(result.Index, result.ConflictIndex)
		if _, isTaken := wanted[index]; isTaken {
			return false, refuse("claim", "the node names one index for two entries")
		} else if index > 0 {
			wanted[index] = i
		}
	}
	// The entries of other writers may lie between those of several transactions, and are fetched with them.
	allKept, span := true, int64(MaxEntries)
	if len(results) <= transactionEntries {
		span = transactionEntries
	}
	// A sealed entry proves neither that it has the content, nor that it has another.
	isWithheld := func(e Entry) bool {
		_, isWanted := wanted[e.Index]
		return isWanted && e.Sealed
	}
	for indexes := slices.Sorted(maps.Keys(wanted)); len(indexes) > 0; {
		first := indexes[0]
		near := slices.DeleteFunc(slices.Clone(indexes), func(index int64) bool { return index-first >= span })
		limit := int(slices.Max(near) - first + 1)
		query := rangeQuery{log: a.log, first: first, limit: limit, minHeight: height, needsText: true}
		found, err := failover(ctx, c, &c.reader, func(ctx context.Context, n *node) (Range, error) {
			found, err := c.rangeAt(ctx, n, query)
			if err == nil && slices.ContainsFunc(found.Entries, isWithheld) {
				err = refuse("claim", "it does not disclose the entry at the index that the node has answered")
			}
			return found, err
		})
		reached := found.Next.Index
		if trimmed, ok := errors.AsType[*TrimmedError](err); ok {
			allKept, reached = false, trimmed.Oldest-1
		} else if err != nil {
			return false, err
		}
		isForeign := func(e Entry) bool {
			i, isWanted := wanted[e.Index]
			return isWanted && (e.Member != a.Member || !a.isNamedLike(entries[i], e) ||
				entries[i].hasContentOf(e) != (results[i].Index > 0))
		}
		if reached < first || slices.ContainsFunc(found.Entries, isForeign) {
			return false, refuse("claim", "the log does not have an entry at the index that the node has answered")
		}
		indexes = slices.DeleteFunc(indexes, func(index int64) bool { return index <= reached })
	}
	return allKept, nil
}
