package quorate

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"
	"time"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"quorate.io/sdk/go/internal/pb/wirepb"
)

// A Genesis identifies a chain and its first validators. All verification rests on it, so never take it from a node
// that you want to check. It is immutable.
type Genesis struct {
	chain      Hash
	scheme     string
	validators []*wirepb.Validator
}

// ChainID returns the id that was computed from the file.
func (g *Genesis) ChainID() Hash { return g.chain }

// LoadGenesis reads a genesis file. It fails like [os.ReadFile] and [ParseGenesis].
func LoadGenesis(path string) (*Genesis, error) {
	content, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	return ParseGenesis(content)
}

// ParseGenesis reads the content of a genesis file. It fails with [ErrInvalid], or with [ErrUnsupported] if the file
// names a built-in module that this package does not know.
func ParseGenesis(content []byte) (*Genesis, error) {
	file, err := decodeGenesis(content)
	if errors.Is(err, ErrUnsupported) {
		return nil, err
	} else if err != nil {
		return nil, invalid("this is not a genesis file: %v", err)
	}
	var form bytes.Buffer
	encoder := json.NewEncoder(&form)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(file); err != nil {
		return nil, err
	}
	genesis := &Genesis{chain: hashOf("quorate.genesis.v1", bytes.TrimSpace(form.Bytes())), scheme: file.Scheme}
	for _, v := range file.Validators {
		genesis.validators = append(genesis.validators,
			&wirepb.Validator{Key: v.ConsensusKey, Power: v.Stake, LeaderWeight: v.Stake})
	}
	return genesis, nil
}

// genesisFile has its fields in the order of the canonical form (encodings.md, Genesis).
type genesisFile struct {
	Format               string        `json:"format"`
	Name                 string        `json:"name"`
	Development          bool          `json:"development"`
	Time                 string        `json:"time"`
	Scheme               string        `json:"scheme"`
	Delta                duration      `json:"delta"`
	BlockInterval        duration      `json:"blockInterval"`
	EpochDuration        duration      `json:"epochDuration"`
	MaxBlockBytes        uint64        `json:"maxBlockBytes"`
	MaxBlockTransactions uint64        `json:"maxBlockTransactions"`
	MaxBlockOperations   uint64        `json:"maxBlockOperations"`
	StorageBudget        storageBudget `json:"storageBudget,omitzero"`
	Validators           []struct {
		Name         string      `json:"name"`
		ConsensusKey hexBytes    `json:"consensusKey"`
		Account      hexBytes    `json:"account"`
		Stake        uint64      `json:"stake"`
		File         *memberFile `json:"file,omitzero"`
	} `json:"validators"`
	Staking struct {
		EquivocationPenalty    uint64 `json:"equivocationPenalty"`
		InvalidProposalPenalty uint64 `json:"invalidProposalPenalty"`
		Reputation             bool   `json:"reputation"`
		Age                    bool   `json:"age"`
	} `json:"staking"`
	Modules []module `json:"modules"`
	Restart *struct {
		Chain     Hash   `json:"chain"`
		Height    uint64 `json:"height"`
		Block     Hash   `json:"block"`
		StateRoot Hash   `json:"stateRoot"`
	} `json:"restart,omitzero"`
}

type storageBudget struct {
	Bytes  uint64   `json:"bytes"`
	Period duration `json:"period"`
}

type memberFile struct {
	Format string `json:"format"`
	Name   string `json:"name"`
	Keys   []struct {
		Role  string   `json:"role"`
		Key   hexBytes `json:"key"`
		Proof hexBytes `json:"proof"`
	} `json:"keys"`
	Addresses []string `json:"addresses"`
}

// A duration is kept in its canonical form.
type duration string

var durationPattern = regexp.MustCompile(`^[0-9]{1,9}(ms|s|m|h)$`)

func (d *duration) UnmarshalText(text []byte) error {
	parsed, err := time.ParseDuration(string(text))
	if err != nil || !durationPattern.Match(text) {
		return fmt.Errorf("%q is not a duration such as 250ms", text)
	}
	*d = duration(fmt.Sprintf("%dms", parsed.Milliseconds()))
	return nil
}

// decodeGenesis returns canonical values. Every default is part of chain ids, so none may ever change.
func decodeGenesis(content []byte) (*genesisFile, error) {
	content, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), content)
	if err != nil {
		return nil, err
	}
	file := &genesisFile{MaxBlockOperations: 10_000}
	file.Staking.EquivocationPenalty, file.Staking.InvalidProposalPenalty = 500, 100
	file.Staking.Reputation, file.Staking.Age = true, true
	decoder := json.NewDecoder(bytes.NewReader(content))
	decoder.DisallowUnknownFields()
	decoder.UseNumber()
	if err := decoder.Decode(file); err != nil {
		return nil, err
	}
	if file.Format != "quorate-genesis-1" || len(file.Validators) == 0 || !json.Valid(content) {
		return nil, errors.New("expected one object with the format quorate-genesis-1 and with validators")
	}
	start, err := time.Parse(time.RFC3339, strings.ToUpper(file.Time))
	if err != nil {
		return nil, err
	}
	file.Time = strings.Replace(start.UTC().Format("2006-01-02T15:04:05.000Z"), ".000Z", "Z", 1)
	file.Scheme = regexp.MustCompile(`falcon-1024(,|$)`).ReplaceAllString(file.Scheme, "falcon-1024-round3$1")
	if file.Development && file.StorageBudget == (storageBudget{1e15, "86400000ms"}) {
		file.StorageBudget = storageBudget{}
	} else if !file.Development && file.StorageBudget == (storageBudget{}) {
		file.StorageBudget = storageBudget{1 << 30, "86400000ms"}
	}
	if file.Modules == nil {
		file.Modules = []module{{Name: "quorum", Version: 1}, {Name: "kv", Version: 1}, {Name: "approvals", Version: 1}}
	}
	for i, m := range file.Modules {
		if file.Modules[i].Settings, err = m.canonicalSettings(); err != nil {
			return nil, fmt.Errorf("version %d of the module %s: %w", m.Version, m.Name, err)
		}
	}
	return file, nil
}
