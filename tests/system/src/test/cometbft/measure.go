package main

import (
	"flag"
	"fmt"
	"log"
	"slices"
	"sync"
	"time"
)

// measure runs clients in a closed loop, and counts the calls that end within the measured time.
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

	begin := time.Now().Add(*warmUp)
	end := begin.Add(*duration)
	var latencies []time.Duration
	var failures []error
	var lock sync.Mutex
	var running sync.WaitGroup
	for number := range *clients {
		client := connect(urls[number%len(urls)])
		running.Go(func() {
			for sent := time.Now(); sent.Before(end); sent = time.Now() {
				_, err := commit(client, newTx())
				now := time.Now()
				lock.Lock()
				if now.After(begin) && err != nil {
					// A call that hangs until after the end is an error too.
					failures = append(failures, err)
				} else if now.After(begin) && now.Before(end) {
					latencies = append(latencies, now.Sub(sent))
				}
				lock.Unlock()
			}
		})
	}
	running.Wait()

	if len(failures) > 0 {
		log.Println("the first error:", failures[0])
	}
	require(len(latencies) > 0, "no transaction was answered in %s", *duration)
	slices.Sort(latencies)
	millis := func(percentile int) float64 { return latencies[len(latencies)*percentile/100].Seconds() * 1000 }
	rate := float64(len(latencies)) / duration.Seconds()
	fmt.Printf("%d %.0f %.1f %.1f %d\n", *clients, rate, millis(50), millis(99), len(failures))
}
