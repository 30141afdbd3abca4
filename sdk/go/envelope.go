package quorate

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/sha256"
	"slices"

	"quorate.io/sdk/go/internal/pb/logpb"
	"quorate.io/sdk/go/internal/pb/logv3pb"
)

// The layout of private-logs.md, Envelopes.
const (
	envelopeVersion  = 1
	commitmentAt     = 1 + 4 + 16 // after the version, the generation and the salt
	digestAt         = commitmentAt + 32
	digestBytes      = 16
	maxEnvelopeBytes = 62_464
	openingBytes     = 32
)

// openEntry returns the plain text of an encoded entry of a private log, or nil unless the opening opens it.
func openEntry(log string, encoded, opening []byte) *logv3pb.Content {
	var entry logpb.Entry
	if !decodeCanonical(encoded, &entry) {
		return nil
	}
	envelope, headBytes := entry.Data, digestAt
	if entry.Id != "" {
		headBytes += digestBytes
	}
	if !within(len(envelope), headBytes, maxEnvelopeBytes) || envelope[0] != envelopeVersion {
		return nil
	}
	// Without the commitment, a writer could make a ciphertext that decrypts under two openings.
	derived, err := hkdf.Expand(sha256.New, opening, "quorate.log.seal.v1", 64)
	if err != nil || !bytes.Equal(derived[32:], envelope[commitmentAt:digestAt]) {
		return nil
	}
	associated := slices.Concat(envelope[:headBytes], []byte(log+"/"+entry.Member))
	text, err := decrypt(derived[:32], envelope[headBytes:], associated)
	content := new(logv3pb.Content)
	if err != nil || !decodeCanonical(text, content) {
		return nil
	}
	return content
}

// decrypt uses a nonce of zeros, since each key encrypts only once.
func decrypt(key, ciphertext, associated []byte) ([]byte, error) {
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	gcm, err := cipher.NewGCM(block)
	if err != nil {
		return nil, err
	}
	return gcm.Open(nil, make([]byte, gcm.NonceSize()), ciphertext, associated)
}
