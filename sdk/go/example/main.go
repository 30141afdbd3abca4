// This program appends an entry, and follows the log up to that entry.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strings"

	quorate "quorate.io/sdk/go"
)

func main() {
	genesis, err := quorate.LoadGenesis(os.Getenv("QUORATE_GENESIS"))
	if err != nil {
		log.Fatal(err)
	}
	config := quorate.Config{Genesis: genesis}
	for url := range strings.SplitSeq(os.Getenv("QUORATE_RPC"), ",") {
		config.Nodes = append(config.Nodes, quorate.Node{URL: url}) // on a real chain, add a TokenFile
	}
	client, err := quorate.NewClient(config)
	if err != nil {
		log.Fatal(err)
	}
	defer client.Close()

	// Because of the id, running this program again appends nothing.
	ctx := context.Background()
	appended, err := client.Append(ctx, "alice/go-orders", []byte("12 chairs"), &quorate.AppendOptions{ID: "order-1"})
	if err != nil {
		log.Fatal(err)
	}

	// To resume later, store entry.Position, and begin with quorate.After(position).
	for entry, err := range client.Follow(ctx, "alice/go-orders", quorate.Oldest()) {
		if err != nil {
			log.Fatal(err)
		}
		fmt.Printf("%d %s: %s\n", entry.Index, entry.Member, entry.Data)
		if entry.Index == appended.Index {
			break
		}
	}
}
