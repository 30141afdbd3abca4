package quorate

import (
	"fmt"
	"regexp"
	"slices"
	"time"

	"quorate.io/sdk/go/internal/pb/logpb"
)

// An Entry is a proven entry of a log.
type Entry struct {
	Index    int64 // from 1
	Data     []byte
	ID       string // empty if it was appended without one
	Member   string
	Writer   []byte    // the address of the key that signed the append
	Height   int64     // of the block that appended it
	Time     time.Time // of that block
	Position Position  // to resume after this entry
}

// A Range has consecutive entries of a log, which may be none, and the log's bounds after the proven block.
type Range struct {
	Proof
	Log     string
	Entries []Entry
	Oldest  int64    // the log has no entries if this is greater than Newest
	Newest  int64    // 0 if nothing was ever appended
	Next    Position // of the last of Entries or, without any, of the end of the log

	previous Hash // the running hash before Entries
}

var (
	logPattern    = regexp.MustCompile(`^(@|[\w.-]{1,64}/)[\w.-]{1,64}$`)
	memberPattern = regexp.MustCompile(`^[\w.-]{1,64}$`)
)

// checkLogName refuses a short name, which a node would complete with a member of its choice.
func checkLogName(log string) error {
	if !logPattern.MatchString(log) {
		return invalid("write the log as MEMBER/NAME or @NAME, where a name has 1 to 64 of A-Z a-z 0-9 . _ -")
	}
	return nil
}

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
	claims := r.GetEntries().GetEntries()
	if !within(len(claims), 1, 2) || claims[0].Kind != "log/logs" || checkLogName(claims[0].Name) != nil {
		return Range{}, false
	}
	log := claims[0].Name
	empty := hashOf("quorate.log.name.v1", []byte(log))
	row := &logpb.Log{Oldest: 1, Hash: empty[:]}
	if claims[0].Value != nil && !decodeCanonical(claims[0].Value, row) {
		return Range{}, false
	}
	found := Range{Log: log, Oldest: row.Oldest, Newest: row.Newest}
	copy(found.previous[:], row.Hash)
	found.Next = Position{chain, row.Newest, found.previous}
	if len(claims) == 1 {
		return found, true
	}
	for i, encoded := range slices.Concat(r.GetEntries().Predecessors, [][]byte{claims[1].Value}) {
		var e logpb.Entry
		if !decodeCanonical(encoded, &e) || e.Index < 1 || min(e.Height, e.Time) < 0 ||
			(i > 0 && e.Index-1 != found.Next.Index) {
			return Range{}, false
		}
		if i == 0 {
			found.previous = Hash{}
			copy(found.previous[:], e.PreviousHash)
		}
		found.Next = Position{chain, e.Index, runningHash(encoded)}
		found.Entries = append(found.Entries,
			Entry{e.Index, e.Data, e.Id, e.Member, e.Key, e.Height, time.UnixMilli(e.Time), found.Next})
	}
	return found, claims[1].Kind == "log/entries" && claims[1].Name == fmt.Sprintf("%s/%019d", log, found.Next.Index)
}
