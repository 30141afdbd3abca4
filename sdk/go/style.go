package quorate

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"encoding/json/jsontext"
	jsonv2 "encoding/json/v2"
	"errors"
	"strings"
)

// A style is the form of bytes in a request and its answer (rpc.md, Lean answers).
type style int

const (
	plain style = iota
	leanHex
	leanBase64
)

const (
	base64Prefix = "base64:"
	maxHexBytes  = 32 // so many bytes are in hex in every style
)

var (
	writeBase64 = jsonv2.WithMarshalers(jsonv2.MarshalFunc(func(b hexBytes) ([]byte, error) {
		if len(b) <= maxHexBytes {
			return json.Marshal(b)
		}
		return append(base64.StdEncoding.AppendEncode([]byte(`"`+base64Prefix), b), '"'), nil
	}))
	readBase64 = jsonv2.WithUnmarshalers(jsonv2.JoinUnmarshalers(
		jsonv2.UnmarshalFunc(decodeBytes),
		jsonv2.UnmarshalFunc(func(value []byte, h *Hash) error {
			var decoded hexBytes
			if err := decodeBytes(value, &decoded); err != nil || !isHash(decoded) {
				return errors.New("a hash has 32 bytes")
			}
			*h = Hash(decoded)
			return nil
		}),
	))
)

func (s style) encode(request params) ([]byte, error) {
	if s != leanBase64 {
		return json.Marshal(request)
	}
	return jsonv2.Marshal(request, json.DefaultOptionsV1(), writeBase64)
}

// decodeResult is like [json.Unmarshal], but also reads bytes and hashes in base64.
func decodeResult(answer []byte, result any) error {
	return jsonv2.Unmarshal(answer, result, json.DefaultOptionsV1(), readBase64)
}

func decodeBytes(value []byte, b *hexBytes) error {
	text, err := jsontext.AppendUnquote(nil, value)
	if err != nil {
		return err
	}
	encoded, isBase64 := bytes.CutPrefix(text, []byte(base64Prefix))
	if !isBase64 {
		return b.UnmarshalText(text)
	}
	*b, err = base64.StdEncoding.AppendDecode(nil, encoded)
	return err
}

// refusesBase64 reports whether the node is of release 0.7.0, which reads only hex, and has done nothing.
func refusesBase64(err error) bool {
	e, ok := errors.AsType[*RPCError](err)
	return ok && e.Code == codeInvalidParams && strings.Contains(e.Message, "hexadecimal digits, two per byte")
}
