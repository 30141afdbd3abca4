package quorate

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorate.io/sdk/go/internal/pb/logpb"
	"quorate.io/sdk/go/internal/pb/logv3pb"
)

// An Entry is a proven entry of a log. In a private log, Data, Key and Headers are those of its plain text.
type Entry struct {
	Index    int64 // from 1
	Data     []byte
	Key      []byte // nil if it has none
	Headers  []Header
	ID       string // PRODUCER-N for the entry of a temporary producer; empty if it has none
	Producer string // empty unless a producer has numbered it
	Sequence int64  // that number
	Member   string
	Writer   []byte    // the address of the key that signed the append
	Height   int64     // of the block that appended it
	Time     time.Time // of that block
	Position Position  // to resume after this entry

	// Sealed marks a private entry that its receipt does not disclose, so that Data, Key and Headers are nil. In a read,
	// it is the node's word that the entry is unreadable, because its writer has not encrypted it properly.
	Sealed bool
}

// A Header is a named value beside an entry's data.
type Header struct {
	Name  string // 1 to 256 bytes of UTF-8; several headers may have the same
	Value []byte
}

func headersOf(encoded []*logpb.Header) (headers []Header) {
	for _, h := range encoded {
		headers = append(headers, Header{h.Name, h.Value})
	}
	return headers
}

// idOf returns the id by which callers know an entry (log.md, Temporary producers).
func idOf(stored, producer string, sequence int64) string {
	if strings.HasPrefix(producer, temporaryPrefix) {
		return producer + "-" + strconv.FormatInt(sequence, 10)
	}
	return stored
}

// A Range has consecutive entries of a log, which may be none, and the log's bounds after the proven block.
type Range struct {
	Proof
	Log     string
	Entries []Entry
	Oldest  int64    // the log has no entries if this is greater than Newest
	Newest  int64    // 0 if nothing was ever appended
	Next    Position // of the last of Entries or, without any, of the end of the log

	previous  Hash  // the running hash before Entries
	treeFirst int64 // the first index in the log's tree; 0 if it has none
}

// temporaryPrefix begins the name of a temporary producer.
const temporaryPrefix = "auto:"

var (
	logPattern    = regexp.MustCompile(`^((@|[\w.-]{1,64}/)[\w.-]{1,64}|[\w.-]{1,64}/\+[\w.-]{1,63})$`)
	memberPattern = regexp.MustCompile(`^[\w.-]{1,64}$`)
)

// checkLogName refuses a short name, which a node would complete with a member of its choice.
func checkLogName(log string) error {
	if !logPattern.MatchString(log) {
		return invalid("write the log as MEMBER/NAME or @NAME, where a name has 1 to 64 of A-Z a-z 0-9 . _ -, " +
			"or a private one as MEMBER/+NAME, with at most 63 after the +")
	}
	return nil
}

// isPrivate also accepts a short name.
func isPrivate(log string) bool { return strings.HasPrefix(log[strings.IndexByte(log, '/')+1:], "+") }

func checkMember(member string) error {
	if !memberPattern.MatchString(member) {
		return invalid("a member's name has 1 to 64 of A-Z a-z 0-9 . _ -")
	}
	return nil
}

func runningHash(entry []byte) Hash { return hashOf("quorate.log.entry.v1", entry) }

// Range verifies the receipt of entries of the log MEMBER/NAME or @NAME. They must begin at the index first, and reach
// at least the index last. If last is 0, any number will do, but none only if the log ends before first.
func (v *Verifier) Range(receipt []byte, log string, first, last int64) (Range, error) {
	if err := checkLogName(log); err != nil {
		return Range{}, err
	}
	if first < 1 || (last != 0 && last < first) {
		return Range{}, invalid("the first index must be at least 1, and the last must be 0 or at least the first")
	}
	found, err := v.rangeOf(receipt, log)
	if err == nil {
		err = found.beginsAt(first)
	}
	if err == nil && last != 0 && int64(len(found.Entries)) <= last-first {
		err = refuse("claim", "its entries do not reach index %d", last)
	}
	if err != nil {
		return Range{}, err
	}
	return found, nil
}

// rangeOf verifies the receipt of any entries of a log.
func (v *Verifier) rangeOf(receipt []byte, log string) (Range, error) {
	r, proof, err := v.verify(receipt)
	if err != nil {
		return Range{}, err
	}
	found, isRange := r.asRange(v.genesis.chain)
	if !isRange || found.Log != log {
		return Range{}, refuse("claim", "it is not a range of the log %s", log)
	}
	found.Proof = proof
	return found, nil
}

func (r Range) beginsAt(first int64) error {
	if (len(r.Entries) == 0 && r.Newest >= first) || (len(r.Entries) > 0 && r.Entries[0].Index != first) {
		return refuse("claim", "its entries do not begin at index %d", first)
	}
	return nil
}

// asRange reads a verified claim by log.md, Receipts.
func (r *receipt) asRange(chain Hash) (Range, bool) {
	if len(r.GetEntries().GetRuns()) > 1 {
		return Range{}, false
	}
	return r.asSelection(chain)
}

// asSelection is like asRange, but the entries need only be in their order.
func (r *receipt) asSelection(chain Hash) (Range, bool) {
	claims, runs := r.GetEntries().GetEntries(), r.GetEntries().GetRuns()
	if !within(len(claims), 1, 2) || (len(claims) == 2 && len(runs) > 0) ||
		claims[0].Kind != "log/logs" || checkLogName(claims[0].Name) != nil {
		return Range{}, false
	}
	log := claims[0].Name
	empty := hashOf("quorate.log.name.v1", []byte(log))
	row := &logpb.Log{Oldest: 1, Hash: empty[:]}
	if claims[0].Value != nil && !decodeCanonical(claims[0].Value, row) {
		return Range{}, false
	}
	found := Range{Log: log, Oldest: row.Oldest, Newest: row.Newest, treeFirst: row.Tree.GetFirst()}
	copy(found.previous[:], row.Hash)
	found.Next = Position{chain, row.Newest, found.previous}
	for i, run := range runs {
		if !found.addRun(run.Values, r.texts[i]) {
			return Range{}, false
		}
	}
	if len(claims) == 1 {
		return found, true
	}
	ok := found.addRun(slices.Concat(r.GetEntries().Predecessors, [][]byte{claims[1].Value}), nil)
	return found, ok && claims[1].Kind == "log/entries" &&
		claims[1].Name == fmt.Sprintf("%s/%019d", log, found.Next.Index)
}

// addRun reports whether the values are consecutive entries, which come after those so far. There are no texts,
// or one for each value.
func (r *Range) addRun(values [][]byte, texts []*logv3pb.Content) bool {
	r.Entries = slices.Grow(r.Entries, len(values))
	for i, encoded := range values {
		var e logpb.Entry
		if !decodeCanonical(encoded, &e) || e.Index < 1 || min(e.Height, e.Time) < 0 ||
			(len(r.Entries) > 0 && e.Index <= r.Next.Index) || (i > 0 && e.Index-1 != r.Next.Index) {
			return false
		}
		if len(r.Entries) == 0 {
			r.previous = Hash{}
			copy(r.previous[:], e.PreviousHash)
		}
		r.Next = Position{r.Next.Chain, e.Index, runningHash(encoded)}
		content := &logv3pb.Content{Data: e.Data, EntryKey: e.EntryKey, Headers: e.Headers}
		if len(texts) > 0 {
			content = texts[i]
		} else if isPrivate(r.Log) {
			content = nil
		}
		r.Entries = append(r.Entries, Entry{
			Index: e.Index, Sealed: content == nil,
			Data: content.GetData(), Key: content.GetEntryKey(), Headers: headersOf(content.GetHeaders()),
			ID: idOf(e.Id, e.Producer, e.Sequence), Producer: e.Producer, Sequence: e.Sequence,
			Member: e.Member, Writer: e.Key, Height: e.Height, Time: time.UnixMilli(e.Time), Position: r.Next,
		})
	}
	return true
}
