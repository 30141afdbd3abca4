module quorate.io/sdk/go

go 1.27.0

require (
	filippo.io/edwards25519 v1.2.0
	golang.org/x/net v0.65.0
	golang.org/x/text v0.45.0
	google.golang.org/protobuf v1.36.12
)
