package quorate

import (
	"bytes"
	"cmp"
	"slices"
	"unicode/utf16"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// decodeCanonical reports whether encoded is the canonical encoding of a message (encodings.md, Protobuf).
func decodeCanonical(encoded []byte, into proto.Message) bool {
	return proto.Unmarshal(encoded, into) == nil && bytes.Equal(encoded, canonical(into.ProtoReflect()))
}

// canonical encodes a message without its unknown fields. The library puts members of a oneof last, and sorts maps in
// another way, so it gets one field or map entry at a time.
func canonical(message protoreflect.Message) (encoded []byte) {
	// Only invalid UTF-8 makes encoding fail, and decoding has refused that.
	library := proto.MarshalOptions{AllowPartial: true, Deterministic: true}
	if isFlat(message) {
		encoded, _ = library.Marshal(message.Interface())
		return encoded
	}
	emit := func(fill func(part protoreflect.Message)) {
		part := message.New()
		fill(part)
		encoded, _ = library.MarshalAppend(encoded, part.Interface())
	}
	var fields []protoreflect.FieldDescriptor
	for field := range message.Range {
		fields = append(fields, field)
	}
	slices.SortFunc(fields, func(a, b protoreflect.FieldDescriptor) int { return cmp.Compare(a.Number(), b.Number()) })
	for _, field := range fields {
		switch value := message.Get(field); {
		case field.IsMap():
			for _, key := range sortedKeys(value.Map()) {
				emit(func(part protoreflect.Message) {
					part.Mutable(field).Map().Set(key, preEncoded(value.Map().Get(key)))
				})
			}
		case field.IsList():
			emit(func(part protoreflect.Message) {
				for i := range value.List().Len() {
					part.Mutable(field).List().Append(preEncoded(value.List().Get(i)))
				}
			})
		default:
			emit(func(part protoreflect.Message) { part.Set(field, preEncoded(value)) })
		}
	}
	return encoded
}

// isFlat reports whether the library's own encoding is canonical, as it is for the entries of a log.
func isFlat(message protoreflect.Message) bool {
	descriptor := message.Descriptor()
	if descriptor.Oneofs().Len() > 0 || descriptor.ExtensionRanges().Len() > 0 || len(message.GetUnknown()) > 0 {
		return false
	}
	for i := range descriptor.Fields().Len() {
		field := descriptor.Fields().Get(i)
		if field.Message() == nil || !message.Has(field) {
			continue
		}
		if !field.IsList() {
			return false
		}
		for list, at := message.Get(field).List(), 0; at < list.Len(); at++ {
			if !isFlat(list.Get(at).Message()) {
				return false
			}
		}
	}
	return true
}

// preEncoded replaces a message by one that the library encodes canonically, as it copies unknown fields verbatim.
func preEncoded(value protoreflect.Value) protoreflect.Value {
	message, isMessage := value.Interface().(protoreflect.Message)
	if !isMessage {
		return value
	}
	opaque := message.New()
	opaque.SetUnknown(canonical(message))
	return protoreflect.ValueOfMessage(opaque)
}

func sortedKeys(entries protoreflect.Map) (keys []protoreflect.MapKey) {
	for key := range entries.Range {
		keys = append(keys, key)
	}
	slices.SortFunc(keys, func(a, b protoreflect.MapKey) int {
		switch a.Interface().(type) {
		case int32, int64:
			return cmp.Compare(a.Int(), b.Int())
		case uint32:
			return cmp.Compare(int32(a.Uint()), int32(b.Uint()))
		case uint64:
			return cmp.Compare(int64(a.Uint()), int64(b.Uint()))
		}
		return slices.Compare(utf16.Encode([]rune(a.String())), utf16.Encode([]rune(b.String())))
	})
	return keys
}
