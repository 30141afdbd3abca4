package quorate

import (
	"encoding/hex"
	"os"
	"strings"
	"testing"

	"google.golang.org/protobuf/types/known/structpb"
)

func TestTheBuiltInChainsHaveTheIdsThatTheNodeComputes(t *testing.T) {
	ids := string(must(os.ReadFile("../../dist/src/apps/resources/META-INF/quorate/chain-ids.properties")))
	for _, name := range []string{"dev", "local", "local4", "local4-pq"} {
		contains(t, ids, "\n"+name+"="+must(LoadGenesis("../../config/chains/"+name+".json")).ChainID().String())
	}
}

func TestAGenesisThatCannotBeUnderstoodIsRefused(t *testing.T) {
	file := string(must(os.ReadFile(vectorDirectory + "genesis/bytes.json")))
	for old, replacement := range map[string]string{
		`"quorate-genesis-1"`: `"quorate-genesis-2"`,
		`"delta"`:             `"gamma"`,
		`"250ms"`:             `"1.5s"`,
		`"00ff"`:              `"AP8="`,
		`"singleKey"`:         `"unknownSetting"`,
	} {
		matches(t, errorOf(ParseGenesis([]byte(strings.Replace(file, old, replacement, 1)))), ErrInvalid)
	}
	matches(t, errorOf(ParseGenesis([]byte(file+"{}"))), ErrInvalid)

	file = string(must(os.ReadFile(vectorDirectory + "genesis/log.json")))
	later := strings.ReplaceAll(file, `"version" : 1`, `"version" : 99`)
	matches(t, errorOf(ParseGenesis([]byte(later))), ErrUnsupported)
}

func TestMapsInSettingsAreSortedByUTF16(t *testing.T) {
	settings := must(structpb.NewStruct(map[string]any{"\uffff": true, "\U00010000": true}))
	equal(t, hex.EncodeToString(encode(settings)), "0a0a0a04f090808012022001"+"0a090a03efbfbf12022001")
}
