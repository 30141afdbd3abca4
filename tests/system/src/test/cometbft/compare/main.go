// This program measures four validators of Quorate and then four of CometBFT, with and without IAVL, and prints the tables of the README.
// The table for logs also has Kafka.
// scripts/cometbft-benchmark builds and runs it. The method is in docs/internals/benchmarks.md.
package main

import (
	"flag"
	"fmt"
	"log"
	"os"
	"runtime"
	"runtime/debug"
	"strconv"
	"time"

	"quorate.test/cometbft/traffic"
)

var (
	work            = flag.String("work", "", "the directory for data and logs, which has the program validator")
	launcher        = flag.String("launcher", "", "the quorate command")
	quorateVersion  = flag.String("quorate", "", "the version of Quorate")
	cometbftVersion = flag.String("cometbft", "", "the version of CometBFT")
	kafkaVersion    = flag.String("kafka", "", "the version of Kafka")
	kafkaClassPath  = flag.String("kafka-class-path", "", "the file with the class path of Kafka")
	kafkaWriters    = flag.String("kafka-writers", "", "the file Writers.java")
	javaProgram     = flag.String("java", "java", "the Java that runs Kafka")
	only            = flag.String("only", "", "log or transactions, for one of the two tables")
	withLinks       = flag.Bool("links", false, "measure over wide-area links too; needs a new network namespace")
	steadyRate      = flag.Int("rate", 0, "the transactions a second of the steady load")
	scale           = flag.Float64("scale", 1, "the factor for all durations")
)

const (
	smallValue = 32
	largeValue = 8000

	coldSeconds = 20
)

var wideAreaLinks = []link{{delayMillis: 40, megabits: 20}, {delayMillis: 130, megabits: 100}}

func main() {
	if len(os.Args) == 3 && os.Args[1] == carryCommand {
		carryPackets(must(strconv.Atoi(os.Args[2])))
		return
	}
	flag.Parse()
	log.SetFlags(log.Ltime)
	if *scale <= 0 || *steadyRate <= 0 {
		log.Fatal("The scale and the rate must be greater than 0.")
	}
	// The clients leave the processors to the validators.
	runtime.GOMAXPROCS(max(1, runtime.NumCPU()/4))
	debug.SetGCPercent(400)

	ports := freePorts()
	var wan *links
	if *withLinks {
		wan = startLinks(ports)
		defer wan.stop()
	}
	if *only != "transactions" {
		fmt.Println(compareLogs(ports))
	}
	if *only != "log" {
		fmt.Print(compareTransactions(ports, wan))
	}
}

var systems = []system{quorate{}, cometbft{iavl: true}, cometbft{}}

func compareLogs(ports ports) string {
	var columns []logColumn
	for _, system := range systems {
		columns = append(columns, measureLog(newNetwork(system, ports, false)))
	}
	return logTable(append(columns, kafka{syncs: true}.measureLog(ports), kafka{}.measureLog(ports)))
}

func compareTransactions(ports ports, wan *links) string {
	var columns []column
	for _, system := range systems {
		figures := column{title: system.title()}
		figures.measureLoopback(newNetwork(system, ports, false))
		if wan != nil {
			figures.measureLinks(newNetwork(system, ports, true), wan)
		}
		columns = append(columns, figures)
	}
	return table(columns, *steadyRate, seconds(coldSeconds))
}

func (c *column) measureLoopback(n *network) {
	defer n.stop()
	c.start = n.start()
	c.cold = n.load("cold", clients(128, 0, coldSeconds), smallValue)
	// Java compiles other paths for large blocks than for small ones.
	for _, count := range []int{600, 1, 128} {
		n.load("warm-up", clients(count, 0, 60*n.system.warmUpShare()), smallValue)
	}
	c.one = n.load("measured", clients(1, 2, 8), smallValue)
	c.some = n.load("measured", clients(128, 2, 15), smallValue)
	c.many = n.load("measured", clients(600, 2, 15), smallValue)
	c.megabytes = n.residentMegabytes()
	c.steady = n.load("measured", traffic.Plan{Rate: *steadyRate, LeadIn: seconds(2), Duration: seconds(60)}, smallValue)
	n.killLast()
	c.oneDown = n.load("one down", clients(128, 2, 12), smallValue)
}

func (c *column) measureLinks(n *network, wan *links) {
	defer n.stop()
	wan.set(fastLink)
	n.start()
	n.load("warm-up", clients(600, 0, 120*n.system.warmUpShare()), smallValue)
	n.load("warm-up", clients(32, 0, 15*n.system.warmUpShare()), largeValue)
	for _, link := range wideAreaLinks {
		wan.set(link)
		figures := linkFigures{link: link}
		figures.one = n.load(link.String(), clients(1, 2, 6), smallValue)
		if figures.one.Percentile(50) < float64(2*link.delayMillis) {
			log.Fatal("Transactions were final in less than a round trip, so the validators do not use the links.")
		}
		figures.many = n.load(link.String(), clients(600, 4, 12), smallValue)
		figures.large = n.load(link.String(), clients(200, 6, 12), largeValue)
		c.overLinks = append(c.overLinks, figures)
	}
}

func clients(count int, leadInSeconds, measuredSeconds float64) traffic.Plan {
	return traffic.Plan{Clients: count, LeadIn: seconds(leadInSeconds), Duration: seconds(measuredSeconds)}
}

// seconds applies the scale.
func seconds(count float64) time.Duration {
	return time.Duration(count * *scale * float64(time.Second)).Round(time.Millisecond)
}

// succeed panics, because the stack shows which call has failed.
func succeed(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	succeed(err)
	return value
}
