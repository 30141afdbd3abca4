package quorate

import (
	"crypto/sha256"
	"encoding/hex"
)

// A Hash is a SHA-256 hash, such as the id of a chain, a block or a transaction. Its text is hex.
type Hash [32]byte

// ParseHash reads 64 hex digits. It fails with [ErrInvalid].
func ParseHash(text string) (Hash, error) {
	decoded, err := hex.DecodeString(text)
	if err != nil || len(decoded) != len(Hash{}) {
		return Hash{}, invalid("a hash has 64 hex digits")
	}
	return Hash(decoded), nil
}

func (h Hash) String() string { return hex.EncodeToString(h[:]) }

// MarshalText implements [encoding.TextMarshaler].
func (h Hash) MarshalText() ([]byte, error) { return []byte(h.String()), nil }

// UnmarshalText implements [encoding.TextUnmarshaler].
func (h *Hash) UnmarshalText(text []byte) (err error) {
	*h, err = ParseHash(string(text))
	return err
}

// hashOf is H(tag | parts) in the notation of encodings.md.
func hashOf(tag string, parts ...[]byte) Hash {
	digest := sha256.New()
	digest.Write([]byte(tag))
	for _, part := range parts {
		digest.Write(part)
	}
	return Hash(digest.Sum(nil))
}

// hexBytes are bytes in JSON (encodings.md, JSON).
type hexBytes []byte

func (b hexBytes) MarshalText() ([]byte, error) { return hex.AppendEncode(nil, b), nil }

func (b *hexBytes) UnmarshalText(text []byte) (err error) {
	*b, err = hex.AppendDecode(nil, text)
	return err
}
