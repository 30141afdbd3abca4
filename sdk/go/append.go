package quorate

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"maps"
	"slices"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	"quorate.io/sdk/go/internal/pb/logv2pb"
)

// MaxDataBytes is the greatest length of an entry's data.
const MaxDataBytes = 61_440

// AppendOptions are the options of [Client.Append]. Each field may be zero.
type AppendOptions struct {
	// ID has up to 64 bytes of UTF-8, and is random by default. A member's appends with one id yield one entry, as long
	// as that exists and, with version 2 of the module, for at least 24 hours.
	ID string
	// Member restricts the call to the nodes of this member. An id belongs to a member, so set it when you repeat an
	// append and the client has nodes of several members.
	Member string

	IfIndex    int64 // append only if the entry gets this index
	IfRevision int64 // fail with the code TERMS_CHANGED unless the log's [Terms] have this revision
	IfExists   bool  // fail with the code NO_SUCH_LOG instead of creating the log
}

// Appended says where an entry is.
type Appended struct {
	Index    int64
	ID       string
	Member   string
	Repeated bool // whether an earlier call or attempt had appended it; this is the node's word
}

// Append appends an entry to the log MEMBER/NAME or @NAME, signed by a node. The options may be nil.
//
// It returns when a receipt proves that the entry at the index has this data, id and member. If the entry was deleted
// already, the transaction's receipt proves the call and its index, but not the member. A [*ConflictError] or an
// [*UnmetError] is proven to hold for the member. Without the option Member, that is whichever one the first node to
// get the call names as its own. It is the node's word that it has sent IfRevision. If the append creates the log, that
// is reported to the logger.
//
// After a timeout or a lost connection, it repeats the append, but only at nodes of the same member. If the outcome
// stays unknown, it fails with an [*OutcomeUnknownError]. With any other error, such as a [*ConflictError] or an
// [*UnmetError], no honest node has appended anything.
func (c *Client) Append(ctx context.Context, log string, data []byte, options *AppendOptions) (Appended, error) {
	a := &appending{client: c, log: log, AppendOptions: *cmp.Or(options, &AppendOptions{})}
	entry := NewEntry{cmp.Or(a.ID, rand.Text()), data}
	if err := cmp.Or(a.check(), entry.check()); err != nil {
		return Appended{}, err
	}
	results, err := a.send(ctx, "log.append", params{"id": entry.ID, "dataHex": hexBytes(data)}, []NewEntry{entry})
	if err == nil && results[0].GetConflict() != 0 {
		return Appended{}, &ConflictError{results[0].GetConflict()}
	}
	if err == nil && indexOf(results[0]) == 0 {
		err = &UnmetError{results[0].GetUnmet()}
		// An attempt that is still pending cannot succeed once its index is taken.
		a.isPending = a.isPending && results[0].GetUnmet() <= a.IfIndex
	}
	switch {
	case err == nil:
		return Appended{indexOf(results[0]), entry.ID, a.Member, results[0].GetRepeated() != 0}, nil
	case a.isPending:
		return Appended{}, &OutcomeUnknownError{entry.ID, a.Member, err}
	}
	return Appended{}, err
}

// A NewEntry is an entry for [Client.AppendAll].
type NewEntry struct {
	ID   string // 1 to 64 bytes of UTF-8, with which the member appends the entry at most once
	Data []byte
}

func (e NewEntry) check() error {
	if len(e.Data) > MaxDataBytes {
		return invalid("an entry has at most %d bytes, not %d", MaxDataBytes, len(e.Data))
	}
	return checkID(e.ID)
}

func checkID(id string) error {
	if !within(len(id), 1, 64) || !utf8.ValidString(id) {
		return invalid("an id has 1 to 64 bytes of UTF-8")
	}
	return nil
}

// appending is the state of one call of Append or AppendAll. Its Member is set once a node may have signed.
type appending struct {
	AppendOptions
	client    *Client
	log       string
	isPending bool  // whether an attempt whose outcome is unknown may still take effect
	current   *node // the node that has just had a batch finalized
	newest    int64 // the greatest index of the entries so far
	unsettled int   // how many of the entries without an outcome may have been sent
}

func (a *appending) check() error {
	if err := checkLogName(a.log); err != nil {
		return err
	}
	switch {
	case a.IfIndex < 0 || a.IfRevision < 0:
		return invalid("IfIndex and IfRevision must not be negative")
	case a.IfRevision != 0 && a.log[0] == '@':
		return invalid("only a log that is named MEMBER/NAME has a revision")
	case a.Member != "":
		return checkMember(a.Member)
	}
	return nil
}

// A claim is what a node says about one entry.
type claim struct {
	Outcome string
	Index   int64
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

// send returns the proven results of the first entry, and of as many more as the node has sent.
func (a *appending) send(
	ctx context.Context, method string, call params, entries []NewEntry,
) ([]*logv2pb.Result, error) {
	call["log"] = a.log
	for name, value := range map[string]int64{"ifIndex": a.IfIndex, "ifRevision": a.IfRevision} {
		if value != 0 {
			call[name] = value
		}
	}
	if a.IfExists {
		call["ifExists"] = true
	}
	a.isPending = false
	return failover(ctx, a.client, &a.client.writer, func(ctx context.Context, n *node) ([]*logv2pb.Result, error) {
		needsProbe := n != a.current
		a.current = nil
		member, err := a.client.prepareWrite(ctx, n, a.Member, needsProbe)
		if err != nil {
			return nil, err
		}
		var answer struct {
			written
			claim           // of log.append
			Entries []claim // of log.appendBatch
			Earlier []part
			Created bool
		}
		above := a.client.observe(0)
		err = n.call(ctx, method, call, &answer)
		if err != nil && !mayHaveExecuted(err) {
			return nil, endIfRejected(n, err)
		}
		a.Member = member
		if method == "log.append" {
			answer.Entries = []claim{answer.claim}
		}
		var results []*logv2pb.Result
		if err == nil {
			results, err = a.confirm(ctx, entries, answer.Entries, answer.Earlier, answer.written, above)
		}
		if err != nil {
			a.isPending = true
			return nil, err
		}
		if answer.Created {
			a.client.logger.WarnContext(ctx, "quorate: an append has created a log; set IfExists to prevent that",
				"log", a.log)
		}
		a.current = n
		return results, nil
	})
}

// indexOf returns 0 unless the entry is in the log.
func indexOf(result *logv2pb.Result) int64 { return max(result.GetAppended(), result.GetRepeated()) }

// confirm proves what a node claims of the first entries, at any node.
func (a *appending) confirm(
	ctx context.Context, entries []NewEntry, claims []claim, earlier []part, w written, above int64,
) ([]*logv2pb.Result, error) {
	if !within(len(claims), 1, len(entries)) {
		return nil, refuse("claim", "the node has answered with %d outcomes for %d entries", len(claims), len(entries))
	}
	results := make([]*logv2pb.Result, len(claims))
	for i, c := range claims {
		results[i] = &logv2pb.Result{Kind: &logv2pb.Result_Appended{Appended: c.Index}}
		if c.Outcome == "repeated" {
			results[i].Kind = &logv2pb.Result_Repeated{Repeated: c.Index}
		}
	}
	// Only a repetition can have another index than IfIndex, which the transaction must show.
	if all(claims, func(c claim) bool { return c.Index > 0 && (a.IfIndex == 0 || a.IfIndex == c.Index) }) {
		if allKept, err := a.proveEntries(ctx, entries, results, w.Height); allKept || err != nil {
			return results, err
		}
	}
	height, err := a.proveParts(ctx, entries, results, earlier, w, above)
	if err == nil {
		// The transaction may be any member's, so it suffices only for the entries that are gone.
		_, err = a.proveEntries(ctx, entries, results, w.Height)
	}
	for i, result := range results {
		if err == nil && indexOf(result) == 0 {
			err = a.proveRefusal(ctx, entries[i].ID, result.GetConflict(), height)
		}
	}
	return results, err
}

// proveParts replaces the results by those that the transactions prove, and returns the height of the newest.
func (a *appending) proveParts(
	ctx context.Context, entries []NewEntry, results []*logv2pb.Result, earlier []part, last written, above int64,
) (height int64, err error) {
	parts, err := partsOf(earlier, last, len(results))
	if err != nil {
		return 0, err
	}
	for _, p := range parts {
		tx, err := a.client.proveCalls(ctx, p.written, above, "log", p.Count, func(i int, encoded, result []byte) bool {
			call := new(logv2pb.Call) // the messages of version 2 extend those of version 1
			decoded := proto.Unmarshal(encoded, call) == nil && proto.Unmarshal(result, results[i]) == nil
			sent := call.GetAppend()
			return decoded && sent.GetLog() == a.log && sent.Id == entries[i].ID && bytes.Equal(sent.Data, entries[i].Data) &&
				sent.GetIfIndex() == a.IfIndex && sent.GetIfRevision() == a.IfRevision
		})
		if err != nil {
			return 0, err
		}
		entries, results, height = entries[p.Count:], results[p.Count:], max(height, tx.Block.Height)
	}
	return height, nil
}

// proveRefusal proves that a refusal holds for this member: it has used the id at the index of the conflict, or else
// not at all.
func (a *appending) proveRefusal(ctx context.Context, id string, conflict, height int64) error {
	index, err := failover(ctx, a.client, &a.client.reader, func(ctx context.Context, n *node) (int64, error) {
		return a.client.indexAt(ctx, n, a.log, a.Member, id, height)
	})
	if err == nil && index != conflict {
		return refuse("claim", "the refusal does not match how %.64q has used the id", a.Member)
	}
	return err
}

// proveEntries proves that each entry whose result has an index is at that index, or was deleted.
func (a *appending) proveEntries(
	ctx context.Context, entries []NewEntry, results []*logv2pb.Result, height int64,
) (allKept bool, err error) {
	c, wanted := a.client, map[int64]NewEntry{}
	for i, result := range results {
		if _, isTaken := wanted[indexOf(result)]; isTaken {
			return false, refuse("claim", "the node names one index for two entries")
		} else if indexOf(result) > 0 {
			wanted[indexOf(result)] = entries[i]
		}
	}
	// The entries of other writers may lie between those of several transactions, and are fetched with them.
	allKept, span := true, int64(MaxEntries)
	if len(results) <= transactionEntries {
		span = transactionEntries
	}
	for indexes := slices.Sorted(maps.Keys(wanted)); len(indexes) > 0; {
		first := indexes[0]
		near := slices.DeleteFunc(slices.Clone(indexes), func(index int64) bool { return index-first >= span })
		found, err := failover(ctx, c, &c.reader, func(ctx context.Context, n *node) (Range, error) {
			return c.rangeAt(ctx, n, a.log, first, int(slices.Max(near)-first+1), height)
		})
		reached := found.Next.Index
		if trimmed, ok := errors.AsType[*TrimmedError](err); ok {
			allKept, reached = false, trimmed.Oldest-1
		} else if err != nil {
			return false, err
		}
		isForeign := func(e Entry) bool {
			own, isWanted := wanted[e.Index]
			return isWanted && (e.ID != own.ID || e.Member != a.Member || !bytes.Equal(e.Data, own.Data))
		}
		if reached < first || slices.ContainsFunc(found.Entries, isForeign) {
			return false, refuse("claim", "the log does not have an entry at the index that the node has answered")
		}
		indexes = slices.DeleteFunc(indexes, func(index int64) bool { return index <= reached })
	}
	return allKept, nil
}
