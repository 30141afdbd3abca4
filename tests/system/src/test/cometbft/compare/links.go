package main

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"
)

// Wide-area links between validators in one network namespace. Each pair of a dialer and a listener has a subnet
// 10.9.N.0/24 on a TUN device, in which this machine is host 1. Both ends of a connection see the other as host 2. A packet
// to host 2 comes back with its addresses swapped, after it has passed the sender's uplink and the delay. So the validators'
// own TCP sees the delay, the rate and the losses. The uplink is the same as that of the test network's class Uplink.

// carryCommand is the argument with which this program runs itself to carry the packets.
const carryCommand = "carry"

// uplinkBuffer is what an uplink holds, in the time that it needs to send it.
const uplinkBuffer = 100 * time.Millisecond

// Offsets in an IPv4 packet without options that carries TCP.
const (
	sourceHost        = 15
	destinationSubnet = 18
	destinationHost   = 19
	destinationPort   = 22
)

// A link has a one-way delay, and the rate of the uplink that a validator shares among its peers.
type link struct{ delayMillis, megabits int }

// fastLink does not slow down the warm-up.
var fastLink = link{delayMillis: 1, megabits: 1000}

func (l link) String() string { return fmt.Sprintf("%d ms and %d Mbit/s", l.delayMillis, l.megabits) }

func linkAddress(dialer, listener int) string {
	return fmt.Sprintf("10.9.%d.2", validators*dialer+listener)
}

// links controls the process that carries the packets. That has a high priority, so that busy validators add no delay.
type links struct {
	process  *process
	settings io.Writer
}

func startLinks(ports ports) *links {
	for _, each := range must(net.Interfaces()) {
		if each.Flags&net.FlagUp != 0 {
			log.Fatalf("The links need a new network namespace, but the interface %s is up.", each.Name)
		}
	}
	script := "link set lo up\ntuntap add wan mode tun\nlink set wan mtu 1500 txqueuelen 10000 up\n"
	for subnet := range validators * validators {
		// The machine's default may be another congestion control.
		script += fmt.Sprintf("address add 10.9.%[1]d.1/32 dev wan\nroute add 10.9.%[1]d.2 dev wan src 10.9.%[1]d.1 congctl cubic\n", subnet)
	}
	ip := exec.Command("ip", "-batch", "-")
	ip.Stdin, ip.Stderr = bytes.NewBufferString(script), os.Stderr
	succeed(ip.Run())

	command := exec.Command("nice", "-n", "-10", must(os.Executable()), carryCommand, fmt.Sprint(int(ports)))
	settings := must(command.StdinPipe())
	return &links{startProcess(command, filepath.Join(*work, "links.log")), settings}
}

func (l *links) set(to link) {
	l.process.requireRunning()
	must(fmt.Fprintln(l.settings, to.delayMillis, to.megabits))
}

func (l *links) stop() {
	l.process.requireRunning()
	l.process.kill()
}

// An uplink sends one packet after the other, and drops those that arrive while its buffer is full.
type uplink struct{ idleAt time.Time }

func (u *uplink) send(l link, size int, now time.Time) (arrival time.Time, sent bool) {
	waiting := max(0, u.idleAt.Sub(now))
	if waiting > uplinkBuffer {
		return time.Time{}, false
	}
	u.idleAt = now.Add(waiting + time.Duration(size*8*1000/l.megabits))
	return u.idleAt.Add(time.Duration(l.delayMillis) * time.Millisecond), true
}

// carryPackets takes a new delay and rate from each line of its input, and returns when that ends.
func carryPackets(firstPort int) {
	device := must(unix.Open("/dev/net/tun", unix.O_RDWR, 0))
	request := must(unix.NewIfreq("wan"))
	request.SetUint16(unix.IFF_TUN | unix.IFF_NO_PI)
	succeed(unix.IoctlIfreq(device, unix.TUNSETIFF, request))

	var current atomic.Pointer[link]
	current.Store(&fastLink)
	go mirror(device, ports(firstPort), &current)
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var next link
		must(fmt.Sscan(lines.Text(), &next.delayMillis, &next.megabits))
		current.Store(&next)
	}
}

func mirror(device int, ports ports, current *atomic.Pointer[link]) {
	type packet struct {
		content []byte
		arrival time.Time
	}
	var uplinks [validators]uplink
	var inFlight [validators]chan packet
	for i := range inFlight {
		// The rate and the delay keep far fewer packets in flight.
		inFlight[i] = make(chan packet, 1<<16)
		go func() {
			for p := range inFlight[i] {
				time.Sleep(time.Until(p.arrival))
				must(unix.Write(device, p.content))
			}
		}()
	}
	buffer := make([]byte, 2048)
	for {
		size, err := unix.Read(device, buffer)
		if err == unix.EINTR {
			continue
		}
		succeed(err)
		// The first byte stands for IPv4 without options.
		if size < destinationPort+2 || buffer[0] != 0x45 || buffer[destinationSubnet] >= validators*validators {
			continue
		}
		content := bytes.Clone(buffer[:size])
		dialer, listener := int(content[destinationSubnet])/validators, int(content[destinationSubnet])%validators
		sender := listener
		if int(binary.BigEndian.Uint16(content[destinationPort:])) == ports.peer(listener) {
			sender = dialer
		}
		// A swap leaves the checksums valid.
		content[sourceHost], content[destinationHost] = content[destinationHost], content[sourceHost]
		if arrival, sent := uplinks[sender].send(*current.Load(), size, time.Now()); sent {
			inFlight[sender] <- packet{content, arrival}
		}
	}
}
