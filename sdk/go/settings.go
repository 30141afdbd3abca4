package quorate

import (
	"encoding/hex"
	"encoding/json"
	"fmt"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"

	"quorate.io/sdk/go/internal/pb/approvalspb"
	"quorate.io/sdk/go/internal/pb/chainpb"
	"quorate.io/sdk/go/internal/pb/kvpb"
	"quorate.io/sdk/go/internal/pb/logpb"
	"quorate.io/sdk/go/internal/pb/logv2pb"
	"quorate.io/sdk/go/internal/pb/logv3pb"
	"quorate.io/sdk/go/internal/pb/quorumpb"
)

// A module is an item of "modules" in a genesis file.
type module struct {
	Name     string `json:"name"`
	Version  uint64 `json:"version"`
	Settings any    `json:"settings"`
	Jar      *struct {
		SHA256 Hash     `json:"sha256"`
		Schema hexBytes `json:"schema"`
	} `json:"jar,omitzero"`
}

// canonicalSettings replaces each top-level default that the file sets (encodings.md, Genesis).
func (m module) canonicalSettings() (hexBytes, error) {
	defaults, err := m.defaults()
	if err != nil {
		return nil, err
	}
	settings := defaults.ProtoReflect()
	if m.Settings != nil {
		text, err := json.Marshal(decodeHex(settings.Descriptor(), m.Settings))
		if err != nil {
			return nil, err
		}
		given := settings.New()
		if err := protojson.Unmarshal(text, given.Interface()); err != nil {
			return nil, err
		}
		for field, value := range given.Range {
			settings.Set(field, value)
		}
	}
	return canonical(settings), nil
}

func (m module) defaults() (proto.Message, error) {
	if m.Jar != nil {
		return defaultsOfSchema(m.Jar.Schema)
	}
	gib := proto.Int64(1 << 30)
	switch fmt.Sprint(m.Name, " ", m.Version) {
	case "quorum 1":
		week := proto.Int64(604_800_000)
		return &quorumpb.Settings{MaxOpenDecisions: proto.Int64(100_000), MaxBytes: gib, RetentionMillis: week}, nil
	case "kv 1":
		return &kvpb.Settings{MaxKeys: proto.Int64(1_000_000), MaxBytes: gib}, nil
	case "approvals 1":
		month := proto.Int64(2_592_000)
		return &approvalspb.Settings{MaxBytes: gib, MaxWaiting: proto.Int32(32), RetentionSeconds: month}, nil
	case "log 1":
		return &logpb.Settings{MaxBytes: gib, MaxLogs: proto.Int64(10_000)}, nil
	case "log 2":
		return &logv2pb.Settings{MaxBytes: gib, MaxLogs: proto.Int64(10_000)}, nil
	case "log 3":
		million := proto.Int64(1_000_000)
		return &logv3pb.Settings{MaxBytes: proto.Int64(256 << 30), MaxLogs: proto.Int64(10_000), MaxProducers: million}, nil
	}
	return nil, fmt.Errorf("%w: use the package of the release that wrote the genesis file", ErrUnsupported)
}

func defaultsOfSchema(encoded []byte) (proto.Message, error) {
	var schema chainpb.Schema
	if err := proto.Unmarshal(encoded, &schema); err != nil {
		return nil, err
	}
	files, err := protodesc.NewFiles(&descriptorpb.FileDescriptorSet{File: schema.Files})
	if err != nil {
		return nil, err
	}
	settingsType, err := dynamicpb.NewTypes(files).FindMessageByName(protoreflect.FullName(schema.SettingsType))
	if err != nil {
		return nil, err
	}
	settings := settingsType.New().Interface()
	return settings, proto.Unmarshal(schema.DefaultSettings, settings)
}

// decodeHex turns the hex in a message's JSON (encodings.md, JSON) into values that encode as the Base64 which the
// library expects.
func decodeHex(message protoreflect.MessageDescriptor, value any) any {
	if message.FullName() == "google.protobuf.BytesValue" {
		return decodeHexOfField(message.Fields().Get(0), value)
	}
	members, _ := value.(map[string]any)
	for name, member := range members {
		field := message.Fields().ByJSONName(name)
		if field == nil {
			field = message.Fields().ByTextName(name)
		}
		if entries, isObject := member.(map[string]any); field != nil && field.IsMap() && isObject {
			for key, entry := range entries {
				entries[key] = decodeHexOfField(field.MapValue(), entry)
			}
		} else if field != nil {
			members[name] = decodeHexOfField(field, member)
		}
	}
	return value
}

func decodeHexOfField(field protoreflect.FieldDescriptor, value any) any {
	if items, isList := value.([]any); isList {
		for i, item := range items {
			items[i] = decodeHexOfField(field, item)
		}
	} else if field.Message() != nil {
		return decodeHex(field.Message(), value)
	} else if text, isText := value.(string); isText && field.Kind() == protoreflect.BytesKind {
		return hexAsBase64(text)
	}
	return value
}

type hexAsBase64 string

func (text hexAsBase64) MarshalJSON() ([]byte, error) {
	decoded, err := hex.DecodeString(string(text))
	if err != nil {
		return nil, err
	}
	return json.Marshal(decoded)
}
