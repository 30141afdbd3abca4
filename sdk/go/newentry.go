package quorate

import (
	"bytes"
	"encoding/base64"
	"slices"
	"unicode/utf8"
)

// MaxDataBytes is the greatest length of an entry's data, key and headers together.
const MaxDataBytes = 61_440

const (
	maxIDBytes         = 256
	maxKeyBytes        = 1024
	maxHeaders         = 64
	maxHeaderNameBytes = 256
)

// A NewEntry is an entry for [Client.AppendAll] or [Producer.Append]. Each field may be zero. A key and headers need
// version 3 of the module.
type NewEntry struct {
	ID       string // with which the member appends the entry at most once; see [AppendOptions]
	Data     []byte
	Key      []byte   // up to 1,024 bytes by which [Client.ReadByKey] selects the entry; empty for none
	Headers  []Header // up to 64
	Sequence int64    // only for a [Producer]: the entry's number, which is the next one by default
}

func (e NewEntry) check() error {
	switch {
	case len(e.Key) > maxKeyBytes:
		return checkEntryKey(e.Key)
	case len(e.Headers) > maxHeaders || !all(e.Headers, func(h Header) bool { return isText(h.Name, maxHeaderNameBytes) }):
		return invalid("an entry has at most %d headers, whose names have 1 to %d bytes of UTF-8",
			maxHeaders, maxHeaderNameBytes)
	case e.length() > MaxDataBytes:
		return invalid("an entry has at most %d bytes with its key and headers, not %d", MaxDataBytes, e.length())
	case e.ID != "":
		return checkID(e.ID)
	}
	return nil
}

func checkID(id string) error {
	if !isText(id, maxIDBytes) {
		return invalid("an id has 1 to %d bytes of UTF-8", maxIDBytes)
	}
	return nil
}

func checkEntryKey(key []byte) error {
	if !within(len(key), 1, maxKeyBytes) {
		return invalid("an entry's key has 1 to %d bytes, not %d", maxKeyBytes, len(key))
	}
	return nil
}

func isText(text string, maxBytes int) bool {
	return within(len(text), 1, maxBytes) && utf8.ValidString(text)
}

// length is that of the entry's content.
func (e NewEntry) length() int {
	length := len(e.Data) + len(e.Key)
	for _, h := range e.Headers {
		length += len(h.Name) + len(h.Value)
	}
	return length
}

func (e NewEntry) hasContentOf(other Entry) bool {
	return bytes.Equal(e.Data, other.Data) && bytes.Equal(e.Key, other.Key) &&
		slices.EqualFunc(e.Headers, other.Headers, func(a, b Header) bool {
			return a.Name == b.Name && bytes.Equal(a.Value, b.Value)
		})
}

// params has the entry's content.
func (e NewEntry) params() params {
	content := params{"dataHex": hexBytes(e.Data)}
	if len(e.Key) > 0 {
		content["entryKeyHex"] = hexBytes(e.Key)
	}
	if len(e.Headers) > 0 {
		headers := make([]params, len(e.Headers))
		for i, h := range e.Headers {
			headers[i] = params{"name": h.Name, "valueHex": hexBytes(h.Value)}
		}
		content["headers"] = headers
	}
	return content
}

// lengthInJSON is an upper bound of the entry's share of a request. A node that knows producers also reads base64.
func (e NewEntry) lengthInJSON(isNumbered bool) int {
	ofBytes := func(b []byte) int {
		if isNumbered && len(b) > maxHexBytes {
			return len(base64Prefix) + base64.StdEncoding.EncodedLen(len(b))
		}
		return 2 * len(b)
	}
	length := len(`{"dataHex":"","entryKeyHex":"","headers":[],"sequence":999999999999999999},`) +
		ofBytes(e.Data) + ofBytes(e.Key)
	for _, h := range e.Headers {
		length += len(`{"name":"","valueHex":""},`) + escapedLength(h.Name) + ofBytes(h.Value)
	}
	if !isNumbered {
		length += escapedLength(e.ID)
	}
	return length
}

// escapedLength is an upper bound, since an escape has six characters.
func escapedLength(text string) (length int) {
	for _, c := range text {
		if length++; c < ' ' || c > '~' || c == '"' || c == '\\' || c == '<' || c == '>' || c == '&' {
			length += 5
		}
	}
	return length
}
