package io.quorate.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.json.Json;
import io.quorate.chain.SchemaCodec;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** A module whose settings have bytes in every kind of field. */
final class BytesSettings {
    private static final String DESCRIPTOR = """
            name: "bytes.proto" syntax: "proto3" dependency: "google/protobuf/wrappers.proto"
            message_type {
              name: "Settings"
              field { name: "text" json_name: "text" number: 1 type: TYPE_STRING }
              field { name: "single_key" json_name: "singleKey" number: 2 type: TYPE_BYTES }
              field { name: "list" json_name: "list" number: 3 type: TYPE_BYTES label: LABEL_REPEATED }
              field { name: "map" json_name: "map" number: 4 type: TYPE_MESSAGE type_name: ".Settings.MapEntry" label: LABEL_REPEATED }
              field { name: "wrapped" json_name: "wrapped" number: 5 type: TYPE_MESSAGE type_name: ".google.protobuf.BytesValue" }
              field { name: "nested" json_name: "nested" number: 6 type: TYPE_MESSAGE type_name: ".Settings" }
              nested_type {
                name: "MapEntry" options { map_entry: true }
                field { name: "key" json_name: "key" number: 1 type: TYPE_STRING }
                field { name: "value" json_name: "value" number: 2 type: TYPE_BYTES }
              }
            }
            """;

    /** Each string is valid both as hex and as Base64, so that a reader of the wrong one derives another chain id. */
    private static final String SETTINGS = """
            {"text": "abcd", "singleKey": "00ff", "list": ["0102", ""], "map": {"abcd": "0304"}, "wrapped": "0506",
             "nested": {"single_key": "ABCD", "wrapped": null}}
            """;

    private BytesSettings() {}

    /** The file of this genesis with that module as its only one. */
    static ObjectNode genesisFile(Genesis genesis) {
        Message none = DynamicMessage.getDefaultInstance(type());
        ByteString schema = SchemaCodec.encode(ModuleSchema.of("bytes", 1, none, none, none, none));
        ModuleSpec module = new ModuleSpec(
                "bytes", 1, Encoding.embed(none), Optional.of(new ModuleSpec.Jar(Sha256.hash(), schema)));
        ObjectNode file = GenesisFormat.tree(genesis.withModules(List.of(module)));
        file.withObject("/modules/0").set("settings", Json.read(SETTINGS.getBytes(StandardCharsets.UTF_8)));
        return file;
    }

    private static Descriptor type() {
        FileDescriptor[] imports = {BytesValue.getDescriptor().getFile()};
        try {
            return FileDescriptor.buildFrom(TextFormat.parse(DESCRIPTOR, FileDescriptorProto.class), imports)
                    .findMessageTypeByName("Settings");
        } catch (TextFormat.ParseException | DescriptorValidationException e) {
            throw new IllegalStateException(e);
        }
    }
}
