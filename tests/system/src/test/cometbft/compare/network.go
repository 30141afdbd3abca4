package main

import (
	"context"
	"fmt"
	"log"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"sync/atomic"
	"syscall"
	"time"

	"quorate.test/cometbft/traffic"
)

const (
	validators   = 4
	startTimeout = 3 * time.Minute
)

// ports is the first of consecutive ports, of which each validator has three.
type ports int

func (p ports) peer(i int) int    { return int(p) + i }
func (p ports) rpc(i int) int     { return int(p) + validators + i }
func (p ports) metrics(i int) int { return int(p) + 2*validators + i }

// freePorts looks below the range from which Linux takes the ports of outgoing connections.
func freePorts() ports {
	for range 100 {
		first := 20_000 + rand.IntN(10_000)
		free := true
		for port := first; port < first+3*validators && free; port++ {
			listener, err := net.Listen("tcp4", fmt.Sprint(":", port))
			if free = err == nil; free {
				listener.Close()
			}
		}
		if free {
			return ports(first)
		}
	}
	panic("there are no free ports between 20000 and 30000")
}

// A network is a new chain of one system, whose validators are processes.
type network struct {
	system    system
	home      string
	ports     ports
	overLinks bool
	processes []*process
	clients   []*client
}

func newNetwork(system system, ports ports, overLinks bool) *network {
	home := must(os.MkdirTemp(*work, "network-"))
	return &network{system: system, home: home, ports: ports, overLinks: overLinks}
}

// peerHost returns the address at which one validator dials another.
func (n *network) peerHost(dialer, listener int) string {
	if n.overLinks {
		return linkAddress(dialer, listener)
	}
	return "127.0.0.1"
}

// start returns the time from the start of the processes until all validators vote. Creating keys is not part of it.
func (n *network) start() time.Duration {
	log.Printf("%s: starting in %s", n.system.title(), n.home)
	commands := n.system.prepare(n)
	began := time.Now()
	for i, command := range commands {
		n.processes = append(n.processes, startProcess(command, filepath.Join(n.home, fmt.Sprint(i+1, ".log"))))
	}
	for i := range validators {
		c := newClient(n.ports.rpc(i), member(i))
		n.await(func() error { return n.system.authorize(n, i, c) })
		n.await(c.checkVoting)
		n.clients = append(n.clients, c)
	}
	elapsed := time.Since(began)
	for _, c := range n.clients {
		n.await(c.readChainID)
	}
	log.Printf("%s: all vote after %.1f s", n.system.title(), elapsed.Seconds())
	return elapsed
}

func (n *network) await(attempt func() error) {
	deadline := time.Now().Add(startTimeout)
	for err := attempt(); err != nil; err = attempt() {
		n.requireRunning()
		if time.Now().After(deadline) {
			log.Fatalf("A validator has not started within %s: %v", startTimeout, err)
		}
		time.Sleep(100 * time.Millisecond)
	}
}

// load spreads a plan's transactions evenly over the running validators, and logs the result.
func (n *network) load(purpose string, plan traffic.Plan, valueBytes int) traffic.Result {
	var repeated atomic.Int64
	result := traffic.Run(plan, func(ctx context.Context, number int) error {
		return n.clients[number%len(n.clients)].write(ctx, valueBytes, &repeated)
	})
	n.requireRunning()
	senders := fmt.Sprint("clients ", plan.Clients)
	if plan.Rate > 0 {
		senders = fmt.Sprint("rate ", plan.Rate)
	}
	log.Printf("%s, %s: %s, %d bytes, %s: %s a second, p50 %s ms, p99 %s ms, %d calls repeated, %d unanswered",
		n.system.title(), purpose, senders, valueBytes, plan.Duration, whole(result.PerSecond),
		whole(result.Percentile(50)), whole(result.Percentile(99)), repeated.Load(), result.Unanswered)
	if result.FirstError != nil {
		log.Println("The first error:", result.FirstError)
	}
	return result
}

func (n *network) requireRunning() {
	for _, p := range n.processes {
		p.requireRunning()
	}
}

// residentMegabytes is the mean of the validators. It includes mapped files.
func (n *network) residentMegabytes() float64 {
	total := 0
	for _, p := range n.processes {
		var size, resident int
		must(fmt.Sscan(string(must(os.ReadFile(fmt.Sprintf("/proc/%d/statm", p.command.Process.Pid)))), &size, &resident))
		total += resident * os.Getpagesize()
	}
	return float64(total) / 1e6 / float64(len(n.processes))
}

// killLast crashes one validator. Its clients go to the others.
func (n *network) killLast() {
	last := len(n.processes) - 1
	n.processes[last].kill()
	n.clients[last].http.CloseIdleConnections()
	n.processes, n.clients = n.processes[:last], n.clients[:last]
}

func (n *network) stop() {
	for _, p := range n.processes {
		p.kill()
	}
	for _, c := range n.clients {
		c.http.CloseIdleConnections()
	}
}

// A process also ends when this program does, however that happens.
type process struct {
	command *exec.Cmd
	logFile string
	ended   chan struct{}
}

func startProcess(command *exec.Cmd, logFile string) *process {
	output := must(os.Create(logFile))
	defer output.Close()
	command.Stdout, command.Stderr = output, output
	command.SysProcAttr = endsWithParent()
	succeed(command.Start())
	p := &process{command, logFile, make(chan struct{})}
	go func() {
		command.Wait()
		close(p.ended)
	}()
	return p
}

func endsWithParent() *syscall.SysProcAttr { return &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL} }

func (p *process) requireRunning() {
	select {
	case <-p.ended:
		log.Fatalf("A process has ended (%s). See %s.", p.command.ProcessState, p.logFile)
	default:
	}
}

func (p *process) kill() {
	p.command.Process.Kill()
	<-p.ended
}
