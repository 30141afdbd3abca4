package quorate

import (
	"bytes"
	"crypto/ed25519"

	"filippo.io/edwards25519"
)

// validSignature applies encodings.md, Keys and signatures. The standard library checks rules 3 and 4 only.
func validSignature(key, message, signature []byte) bool {
	return len(key) == ed25519.PublicKeySize && len(signature) == ed25519.SignatureSize &&
		hasPrimeOrder(key) && hasPrimeOrder(signature[:32]) && ed25519.Verify(key, message, signature)
}

// hasPrimeOrder reports whether these bytes are the canonical encoding of a point P of the order L. A scalar cannot
// hold L, so it tests [L-1]P = -P.
func hasPrimeOrder(encoded []byte) bool {
	point, err := new(edwards25519.Point).SetBytes(encoded)
	if err != nil || !bytes.Equal(point.Bytes(), encoded) || point.Equal(edwards25519.NewIdentityPoint()) == 1 {
		return false
	}
	one, _ := edwards25519.NewScalar().SetCanonicalBytes([]byte{0: 1, 31: 0})
	multiple := new(edwards25519.Point).ScalarMult(one.Negate(one), point)
	return multiple.Equal(new(edwards25519.Point).Negate(point)) == 1
}
