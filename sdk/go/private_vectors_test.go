package quorate

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/hpke"
	"crypto/sha256"
	"encoding/binary"
	"slices"
	"testing"
)

// This test follows private-logs.md with the standard library alone, and not with this package's cryptography. So it
// checks the specification and the node against an independent implementation of HPKE.
func TestPrivateLogVectors(t *testing.T) {
	expand := func(key []byte, length int, label string, parts ...[]byte) hexBytes {
		return must(hkdf.Expand(sha256.New, key, label+string(slices.Concat(parts...)), length))
	}
	h := func(input []byte) []byte { return new(sha256.Sum256(input))[:] }
	for _, c := range vectors[struct {
		Name, Log, Member, ID                      string
		Generation                                 uint32
		Seed, PublicKey, Secret, Check, Wrap       hexBytes
		Key, Content, Salt, Opening, Tag, Envelope hexBytes
	}](t, "private-logs", 2) {
		t.Run(c.Name, func(t *testing.T) {
			generation, logAndMember := binary.BigEndian.AppendUint32(nil, c.Generation), []byte(c.Log+"/"+c.Member)

			kem := hpke.MLKEM768X25519()
			equal(t, kem.ID(), 0x647a)
			private := must(kem.NewPrivateKey(expand(c.Seed, 32, "quorate.log.reader.v1")))
			equal(t, private.PublicKey().Bytes(), c.PublicKey)

			equal(t, len(c.Wrap), 1120+48)
			info := slices.Concat([]byte("quorate.log.wrap.v1"), generation, logAndMember)
			secret, err := hpke.Open(private, hpke.HKDFSHA256(), hpke.AES256GCM(), info, c.Wrap)
			check(t, err)
			equal(t, secret, c.Secret)
			equal(t, expand(secret, 32, "quorate.log.check.v1"), c.Check)

			if len(c.Key) == 0 {
				equal(t, len(c.Tag), 0)
			} else {
				equal(t, expand(secret, 16, "quorate.log.key.v1", h(c.Key)), c.Tag)
			}

			opening := expand(secret, 32, "quorate.log.opening.v1", c.Salt, logAndMember)
			equal(t, opening, c.Opening)

			var digest []byte
			if c.ID != "" {
				digest = expand(c.Seed, 16, "quorate.log.digest.v1", h([]byte(c.Log+"/"+c.ID)), h(c.Content))
			}
			derived := expand(opening, 64, "quorate.log.seal.v1")
			head := slices.Concat([]byte{1}, generation, c.Salt, derived[32:], digest)
			gcm := must(cipher.NewGCM(must(aes.NewCipher(derived[:32]))))
			ciphertext := gcm.Seal(nil, make([]byte, 12), c.Content, slices.Concat(head, logAndMember))
			equal(t, slices.Concat(head, ciphertext), c.Envelope)
		})
	}
}
