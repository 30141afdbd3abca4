package quorate

import (
	"regexp"
	"strconv"
	"strings"
)

// maxIndex is the greatest index that the text of a position can have.
const maxIndex = 999_999_999_999_999_999

// A Position says how far a reader has come in a log, and in which history (log.md, Positions). Store its text together
// with the effects of the entries. The zero Position is before the entry with the index 1.
type Position struct {
	Chain Hash  // zero to accept any chain with the same history
	Index int64 // of the last entry that was processed
	Hash  Hash  // that entry's running hash; zero to check nothing
}

var positionPattern = regexp.MustCompile(`^(?:([0-9a-f]{64}):)?([0-9]{1,18})(?::([0-9a-f]{64}))?$`)

// ParsePosition reads CHAIN:INDEX:HASH, INDEX:HASH or INDEX. It fails with [ErrInvalid].
func ParsePosition(text string) (Position, error) {
	parts := positionPattern.FindStringSubmatch(strings.ToLower(trimmed(text)))
	if parts == nil || (parts[1] != "" && parts[3] == "") {
		return Position{}, invalid("write a position as CHAIN:INDEX:HASH, INDEX:HASH or INDEX, with 64 hex digits in an id or hash")
	}
	var p Position
	p.Index, _ = strconv.ParseInt(parts[2], 10, 64)
	p.Chain, _ = ParseHash(parts[1]) // a part that is left out stays zero
	p.Hash, _ = ParseHash(parts[3])
	return p, nil
}

func (p Position) String() string {
	text := strconv.FormatInt(p.Index, 10)
	if p.Hash == (Hash{}) {
		return text
	}
	if p.Chain != (Hash{}) {
		text = p.Chain.String() + ":" + text
	}
	return text + ":" + p.Hash.String()
}

// MarshalText implements [encoding.TextMarshaler].
func (p Position) MarshalText() ([]byte, error) { return []byte(p.String()), nil }

// UnmarshalText implements [encoding.TextUnmarshaler].
func (p *Position) UnmarshalText(text []byte) (err error) {
	*p, err = ParsePosition(string(text))
	return err
}

// A Start says where reading begins. The zero Start is After(Position{}), which begins at index 1.
type Start struct {
	after   Position
	fromEnd bool
	last    int64
}

// After begins with the entry after a position, and checks that the log has the position's history.
func After(p Position) Start { return Start{after: p} }

// Oldest begins with the oldest entry that the log has when the first page is read.
func Oldest() Start { return Last(maxIndex) }

// Now begins after the newest entry that the log has when the first page is read.
func Now() Start { return Last(0) }

// Last begins with the last n entries, or with the oldest if there are fewer.
func Last(n int64) Start { return Start{fromEnd: true, last: n} }
