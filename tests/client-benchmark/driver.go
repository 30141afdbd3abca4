// The benchmark's driver for Go. README.md describes its arguments. It is built in the module of the client.
package main

import (
	"bytes"
	"context"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"
	"time"

	quorate "quorate.io/sdk/go"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	action, genesis, source, name := os.Args[1], must(quorate.LoadGenesis(os.Args[2])), os.Args[3], os.Args[4]
	count, size := must(strconv.Atoi(os.Args[5])), must(strconv.Atoi(os.Args[6]))
	seen := 0
	see := func(index int64, id string, length int) {
		seen++
		if index != int64(seen) || !strings.HasSuffix(id, "-"+strconv.Itoa(seen)) || length != size {
			log.Fatalf("entry %d has the index %d, the id %s and %d bytes", seen, index, id, length)
		}
	}
	connect := func() *quorate.Client {
		return must(quorate.NewClient(quorate.Config{Genesis: genesis, Nodes: []quorate.Node{{URL: source}}}))
	}

	var began time.Time
	switch action {
	case "append":
		client := connect()
		began = time.Now()
		data, entries := bytes.Repeat([]byte("x"), size), make([]quorate.NewEntry, count)
		for i := range entries {
			entries[i] = quorate.NewEntry{Data: data}
		}
		for _, outcome := range must(client.AppendAll(context.Background(), name, entries, nil)) {
			see(outcome.Index, outcome.ID, size)
		}
	case "follow":
		client := connect()
		began = time.Now()
		for entry, err := range client.Follow(context.Background(), name, quorate.Oldest()) {
			see(must(entry, err).Index, entry.ID, len(entry.Data))
			if seen == count {
				break
			}
		}
	case "verify":
		verifier := must(quorate.NewVerifier(genesis, quorate.Block{}))
		began = time.Now()
		must(verifier.Export(must(os.Open(source)), name, func(entry quorate.Entry) error {
			see(entry.Index, entry.ID, len(entry.Data))
			return nil
		}))
	}
	if seen != count {
		log.Fatalf("there were %d entries, and not %d", seen, count)
	}
	fmt.Println(time.Since(began).Seconds())
}
