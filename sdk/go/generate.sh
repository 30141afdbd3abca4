#!/bin/sh
# Regenerates internal/pb from the repository's .proto files. It needs go, and buf (https://buf.build) on the PATH.
set -eu
cd "$(dirname "$0")"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# Go has one registry of Protobuf names, and panics at a duplicate. These copies get a namespace of their own, so that a
# program can also link code that it has generated from the same files.
mkdir -p "$work/proto/quorate_sdk"
for file in protocol:wire protocol:transaction chain:chain chain:records chain:kv apps/log/core:log \
  apps/log/core:log_v2 apps/log/core:log_v3 apps/decisions/core:quorum apps/approvals/core:approvals; do
  name=${file#*:}
  package=$(echo "$name" | sed 's/transaction/wire/; s/_//')pb
  {
    sed '/^option java_/d; s,quorate\([./]\),quorate_sdk\1,g' "../../${file%:*}/src/main/proto/quorate/$name.proto"
    echo "option go_package = \"quorate.io/sdk/go/internal/pb/$package\";"
  } > "$work/proto/quorate_sdk/$name.proto"
done

types=
for type in wire.Receipt wire.Transaction wire.TransactionBody wire.TransactionResult \
  chain.Operation chain.Schema records.Periods kv.Settings kv.Call kv.Entry \
  log.Settings log.Log log.Entry log.Position log.v2.Settings log.v3.Settings log.v3.Call log.v3.Result \
  log.v3.Content quorum.Settings approvals.Settings; do
  types="$types --type quorate_sdk.$type"
done

buf build "$work/proto" --exclude-source-info -o "$work/image.binpb"
rm -rf internal/pb
# shellcheck disable=SC2086 # $types is a list of arguments.
buf generate "$work/image.binpb" $types --template '{"version": "v2", "plugins": [{"out": ".",
  "local": ["go", "run", "google.golang.org/protobuf/cmd/protoc-gen-go"], "opt": "module=quorate.io/sdk/go"}]}'
