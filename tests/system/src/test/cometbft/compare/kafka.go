package main

import (
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
)

// Three brokers tolerate one crash, as four validators tolerate one fault.
const brokers = 3

// kafka is a cluster whose brokers are also its controllers. By default a broker acknowledges what it has not synced.
type kafka struct{ syncs bool }

func (k kafka) title() string {
	if k.syncs {
		return "Kafka " + *kafkaVersion + ", syncing"
	}
	return "Kafka " + *kafkaVersion + ", not syncing"
}

func (k kafka) measureLog(ports ports) logColumn {
	home := must(os.MkdirTemp(*work, "kafka-"))
	log.Printf("%s: starting in %s", k.title(), home)
	var running []*process
	for i := range brokers {
		settings := filepath.Join(home, fmt.Sprint(i, ".properties"))
		succeed(os.WriteFile(settings, []byte(k.settings(home, ports, i)), 0o600))
		output(java("kafka.tools.StorageTool", "format", "--cluster-id", "quorateComparisonKafkw", "--config", settings))
		running = append(running, startProcess(java("kafka.Kafka", settings), filepath.Join(home, fmt.Sprint(i, ".log"))))
	}

	// One process runs all loads, so that the warm-up also serves the producer's code.
	arguments := []string{*kafkaWriters, fmt.Sprint("127.0.0.1:", ports.rpc(0))}
	for i, load := range append([]logLoad{logWarmUp}, logLoads...) {
		duration := seconds(logSeconds)
		if i == 0 {
			duration = seconds(logWarmUpSeconds)
		}
		arguments = append(arguments, fmt.Sprintf("%d:%d:%d", load.writers, load.entryBytes, duration.Milliseconds()))
	}
	c := logColumn{title: k.title()}
	for _, rate := range strings.Fields(output(java(arguments...)))[1:] {
		c.rates = append(c.rates, must(strconv.ParseFloat(rate, 64)))
	}
	for _, broker := range running {
		broker.requireRunning()
		broker.kill()
	}
	log.Printf("%s: %.0f a second", k.title(), c.rates)
	// It has many gigabytes.
	succeed(os.RemoveAll(home))
	return c
}

func (k kafka) settings(home string, ports ports, i int) string {
	var voters []string
	for j := range brokers {
		voters = append(voters, fmt.Sprintf("%d@127.0.0.1:%d", j, ports.peer(j)))
	}
	lines := []string{
		fmt.Sprint("node.id=", i),
		"process.roles=broker,controller",
		"controller.listener.names=CONTROLLER",
		"controller.quorum.voters=" + strings.Join(voters, ","),
		fmt.Sprintf("listeners=PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d", ports.rpc(i), ports.peer(i)),
		"log.dirs=" + filepath.Join(home, fmt.Sprint(i)),
		"min.insync.replicas=2",
		"log.retention.check.interval.ms=5000",
	}
	if k.syncs {
		lines = append(lines, "log.flush.interval.messages=1")
	}
	return strings.Join(lines, "\n")
}

// java runs a program on Kafka's jars, with the heap that Kafka's own script gives a broker.
func java(arguments ...string) *exec.Cmd {
	options := []string{"-Xmx1g", "-Dorg.slf4j.simpleLogger.defaultLogLevel=error", "-cp", string(must(os.ReadFile(*kafkaClassPath)))}
	return exec.Command(*javaProgram, append(options, arguments...)...)
}

func output(command *exec.Cmd) string {
	command.Stderr, command.SysProcAttr = os.Stderr, endsWithParent()
	return string(must(command.Output()))
}
