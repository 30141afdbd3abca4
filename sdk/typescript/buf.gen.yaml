version: v2
clean: true
inputs:
  - directory: ../../protocol/src/main/proto
    paths: [../../protocol/src/main/proto/quorate/wire.proto, ../../protocol/src/main/proto/quorate/transaction.proto]
  - directory: ../../chain/src/main/proto
  - directory: ../../apps/decisions/core/src/main/proto
  - directory: ../../apps/approvals/core/src/main/proto
  - directory: ../../apps/log/core/src/main/proto
plugins:
  - local: protoc-gen-es
    out: src/gen
    opt: [target=ts, import_extension=js]
