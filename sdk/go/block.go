package quorate

import (
	"encoding/binary"
	"fmt"
	"regexp"
	"strconv"
	"time"
)

// A Block is a final block. Its text is HEIGHT:ID.
type Block struct {
	Height int64
	ID     Hash
	Time   time.Time // not part of the text, and ignored in a trusted block
}

var blockPattern = regexp.MustCompile(`^([1-9][0-9]{0,17}):([0-9a-fA-F]{64})$`)

// ParseBlock reads HEIGHT:ID, as "quorate status" prints it in the line "trusted". It fails with [ErrInvalid].
func ParseBlock(text string) (Block, error) {
	parts := blockPattern.FindStringSubmatch(trimmed(text))
	if parts == nil {
		return Block{}, invalid("write a block as HEIGHT:ID, with a height from 1 and an id of 64 hex digits")
	}
	height, _ := strconv.ParseInt(parts[1], 10, 64)
	id, err := ParseHash(parts[2])
	return Block{Height: height, ID: id}, err
}

func (b Block) String() string { return fmt.Sprintf("%d:%s", b.Height, b.ID) }

// A header has the layout of encodings.md, Headers.
type header struct {
	Version                                  int32
	Chain                                    Hash
	Epoch, Height                            int64
	Parent                                   Hash
	Proposer                                 int32
	Time                                     int64
	Transactions, Operations, BodySize       int32
	TransactionsRoot, ResultsRoot, StateRoot Hash
	Validators, NextValidators               Hash
}

func parseHeader(encoded []byte) (h header, ok bool) {
	length, err := binary.Decode(encoded, binary.BigEndian, &h)
	return h, err == nil && length == len(encoded) &&
		min(h.Epoch, h.Height, h.Time) >= 0 && min(h.Proposer, h.Transactions, h.Operations, h.BodySize) >= 0
}

func (h header) id() Hash {
	encoded, _ := binary.Append(nil, binary.BigEndian, h)
	return hashOf("quorate.header.v1", encoded)
}

func (h header) block() Block { return Block{h.Height, h.id(), time.UnixMilli(h.Time)} }

func (h header) matches(b Block) bool { return h.Height == b.Height && h.id() == b.ID }
