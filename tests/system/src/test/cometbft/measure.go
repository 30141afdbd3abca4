package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"time"

	rpc "github.com/cometbft/cometbft/rpc/client/http"

	"quorate.test/cometbft/traffic"
)

// measure runs clients in a closed loop, and prints their number, rate, median, 99th percentile and errors.
func measure(arguments []string) {
	options := flag.NewFlagSet("measure", flag.ExitOnError)
	clients := options.Int("clients", 1, "the number of clients, which are spread over the URLs")
	warmUp := options.Duration("warm-up", 0, "how long they run before the measurement")
	duration := options.Duration("duration", 10*time.Second, "how long they are measured")
	succeed(options.Parse(arguments))
	urls := options.Args()
	for _, url := range urls {
		client := connect(url)
		await(func() error {
			_, err := commit(client, newTx())
			return err
		})
	}

	connections := make([]*rpc.HTTP, *clients)
	for number := range connections {
		connections[number] = connect(urls[number%len(urls)])
	}
	plan := traffic.Plan{Clients: *clients, LeadIn: *warmUp, Duration: *duration}
	result := traffic.Run(plan, func(_ context.Context, client int) error {
		_, err := commit(connections[client], newTx())
		return err
	})
	if result.FirstError != nil {
		log.Println("the first error:", result.FirstError)
	}
	require(result.PerSecond > 0, "no transaction was answered in %s", *duration)
	fmt.Printf("%d %.0f %.1f %.1f %d\n", *clients, result.PerSecond, result.Percentile(50), result.Percentile(99), result.Unanswered)
}
