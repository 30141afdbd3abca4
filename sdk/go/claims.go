package quorate

import (
	"bytes"
	"math"
	"regexp"
	"slices"

	"quorate.io/sdk/go/internal/pb/logpb"
	"quorate.io/sdk/go/internal/pb/logv3pb"
	"quorate.io/sdk/go/internal/pb/recordspb"
	"quorate.io/sdk/go/internal/pb/wirepb"
)

var tablePattern = regexp.MustCompile(`^[a-z][a-z0-9_-]{0,31}/[a-z][a-z0-9_-]{0,31}$`)

func tableOf(e *wirepb.EntryClaim) string {
	if e.GetKind() == "key" {
		return "kv/values"
	}
	return e.GetKind()
}

// checkClaim applies receipts.md, Claims.
func (r *receipt) checkClaim(h header) error {
	if e := r.GetExecution(); e != nil {
		if !provesLeaf(h.ResultsRoot, e.Result, int64(e.Index), int64(h.Transactions), e.Siblings) {
			return refuse("proof", "the result is not in block %d", h.Height)
		}
		return r.checkContent(h.Chain)
	}
	entries := r.entries()
	for _, e := range entries {
		key := "M" + tableOf(e) + "/" + e.Name
		if e.Kind == "executed" && e.Name == "" {
			key = "h"
		} else if !tablePattern.MatchString(tableOf(e)) {
			return refuse("name", "the kind %q names no table", e.Kind)
		}
		if !provesState(h.StateRoot, hashOf(key), e.Value, e) {
			return refuse("proof", "%q does not match the state after block %d", e.Name, h.Height)
		}
	}
	if unexecuted := r.GetUnexecuted(); unexecuted != nil {
		return checkGaps(unexecuted)
	}
	predecessors, last := r.GetEntries().GetPredecessors(), entries[len(entries)-1]
	if (len(predecessors) > 0 && last.Kind != "log/entries") || !areLinked(predecessors, last.Value) ||
		!all(r.GetEntries().GetRuns(), func(run *wirepb.Run) bool { return commitsTo(entries[0], run) }) {
		return refuse("links", "an entry was changed, left out or moved")
	}
	return r.checkOpenings(entries[0].Name)
}

// checkOpenings also keeps the plain texts, so that nothing is decrypted twice.
func (r *receipt) checkOpenings(log string) error {
	for _, run := range r.GetEntries().GetRuns() {
		if len(run.Openings) > 0 && !isPrivate(log) {
			return refuse("opening", "it has openings, but its log is not private")
		}
		texts := make([]*logv3pb.Content, len(run.Openings))
		for i, opening := range run.Openings {
			if len(opening) == 0 {
				continue
			}
			if texts[i] = openEntry(log, run.Values[i], opening); texts[i] == nil {
				return refuse("opening", "an opening does not decrypt its entry")
			}
		}
		r.texts = append(r.texts, texts)
	}
	return nil
}

func (r *receipt) checkContent(chain Hash) error {
	switch {
	case r.signed.Body == nil:
		return nil
	case hashOf("quorate.transaction.id.v1", r.signed.Body) != Hash(r.result.TransactionId):
		return refuse("content", "the sender and calls are those of another transaction than the result")
	case Hash(r.body.ChainId) != chain:
		return refuse("content", "the transaction is for another chain")
	case !validSignature(r.body.Sender, append([]byte("quorate.transaction.v1"), r.signed.Body...), r.signed.Signature):
		return refuse("content", "the sender's signature is invalid")
	}
	return nil
}

// areLinked reports whether the running hash of each predecessor is in the entry after it.
func areLinked(predecessors [][]byte, next []byte) bool {
	for _, earlier := range slices.Backward(predecessors) {
		var later logpb.Entry
		if hash := runningHash(earlier); !decodeCanonical(next, &later) || !bytes.Equal(later.PreviousHash, hash[:]) {
			return false
		}
		next = earlier
	}
	return true
}

// commitsTo reports whether a well-formed run is in the tree of a log's row.
func commitsTo(row *wirepb.EntryClaim, run *wirepb.Run) bool {
	var log logpb.Log
	var last logpb.Entry
	earlier, encoded := run.Values[:len(run.Values)-1], run.Values[len(run.Values)-1]
	if row.Kind != "log/logs" || !decodeCanonical(row.Value, &log) || !decodeCanonical(encoded, &last) {
		return false
	}
	first, leaf := log.Tree.GetFirst(), runningHash(encoded)
	return first >= 1 && within(last.Index, first, log.Newest) && isHash(log.Tree.Root) && areLinked(earlier, encoded) &&
		provesLeaf(Hash(log.Tree.Root), leaf[:], last.Index-first, log.Newest-first+1, run.Siblings)
}

// checkGaps applies receipts.md, Transactions that never executed.
func checkGaps(claim *wirepb.UnexecutedClaim) error {
	var record recordspb.Periods
	wellFormed := func(p *recordspb.Periods_Period) bool { return isHash(p.Root) && p.End <= math.MaxInt64 }
	if claim.Entry.Kind != "executed" || !decodeCanonical(claim.Entry.Value, &record) ||
		record.Since > math.MaxInt64 || !all(record.Closed, wellFormed) {
		return refuse("proof", "the entry is not the record of executed transactions")
	}
	earliest := uint64(max(0, int64(claim.Expiry)-3_600_000))
	if len(record.Closed) == 0 || record.Closed[len(record.Closed)-1].End <= claim.Expiry ||
		(earliest <= record.Since && (record.Since != 0 || record.First != 0)) {
		return refuse("proof", "the record does not cover the time in which the transaction could execute")
	}
	start, gaps := record.Since, claim.Gaps
	for _, period := range record.Closed {
		if period.End >= earliest && start <= claim.Expiry {
			if len(gaps) == 0 || !provesState(Hash(period.Root), Hash(claim.Id), nil, gaps[0]) {
				return refuse("proof", "the transaction is not shown to be absent from every period")
			}
			gaps = gaps[1:]
		}
		start = period.End
	}
	if len(gaps) > 0 {
		return refuse("proof", "there are more gaps than periods")
	}
	return nil
}
