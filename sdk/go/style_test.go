package quorate

import (
	"bytes"
	"encoding/base64"
	"io"
	"net/http"
	"testing"
)

func TestLongBytesTravelInBase64(t *testing.T) {
	short, long := bytes.Repeat([]byte{0xff}, 32), bytes.Repeat([]byte{0xff}, 33)
	encoded := must(leanBase64.encode(params{"long": hexBytes(long), "short": hexBytes(short), "none": hexBytes(nil)}))
	contains(t, string(encoded), `"base64:////`)
	contains(t, string(encoded), `"ffff`)
	contains(t, string(encoded), `"none":""`)
	var decoded struct {
		Long, Short hexBytes
		Hash        Hash
	}
	check(t, decodeResult(encoded, &decoded))
	equal(t, [][]byte{decoded.Long, decoded.Short}, [][]byte{long, short})
	check(t, decodeResult([]byte(`{"hash": "base64:`+base64.StdEncoding.EncodeToString(short)+`"}`), &decoded))
	equal(t, decoded.Hash, Hash(short))
	equal(t, decodeResult([]byte(`{"hash": "base64:AAAA"}`), &decoded) == nil, false)
}

func TestANodeThatRefusesBase64GetsHexFromThenOn(t *testing.T) {
	node, refusals := newChain().node("alice", nil), 0
	client := connect(t, Config{}, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body := must(io.ReadAll(r.Body))
		if r.Body = io.NopCloser(bytes.NewReader(body)); !bytes.Contains(body, []byte(base64Prefix)) {
			node.ServeHTTP(w, r)
			return
		}
		refusals++
		io.WriteString(w, `{"error": {"code": -32602, "message": "valueHex must be hexadecimal digits, two per byte"}}`)
	}))
	for range 2 {
		check(t, errorOf(client.Put(t.Context(), "alice/key", make([]byte, 33))))
	}
	equal(t, refusals, 1)
}
