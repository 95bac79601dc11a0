package hosts

import (
	"bytes"
	"math/rand/v2"
	"net"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"
)

// Quality is what a modem does to packets. The zero value passes all at once.
type Quality struct {
	Delay  time.Duration // in each direction
	UpKbit int           // 0: no limit
	Loss   float64       // share of the packets in each direction
	UpLoss float64       // a further share of those that are sent
	MTU    int           // larger packets vanish without ICMP; 0: no limit
}

const (
	modemBuffer    = 256 << 10 // bytes
	ethernetHeader = 14
)

// A Modem connects a machine to the Internet, and delays, queues and drops its packets. Not every kernel has netem.
type Modem struct {
	Host    Namespace
	Address string

	Sent, Received atomic.Int64 // bytes of IP packets
	Queued         atomic.Int64 // bytes in the buffer before the last packet that was sent
	quality        atomic.Pointer[Quality]
}

// Set changes the quality for the packets that follow.
func (m *Modem) Set(q Quality) { m.quality.Store(&q) }

// ServerBehindModem is Server with a modem. Its TCP uses CUBIC, as Debian's does, if the kernel has that.
func (w *Internet) ServerBehindModem(q Quality) *Modem {
	m := &Modem{Host: NewNamespace(w.t), Address: w.NextAddress()}
	m.Set(q)
	var running sync.WaitGroup
	w.t.Cleanup(running.Wait) // after the devices are closed
	port := "to" + string(m.Host)
	inside, outside := w.openTap(m.Host, "wan"), w.openTap(w.bridge, port)
	running.Go(func() { m.pass(inside, outside, true) })
	running.Go(func() { m.pass(outside, inside, false) })
	w.Run(w.bridge, "ip link set %s master internet up", port)
	w.Run(m.Host, `ip link set lo up; ip address add %s/24 dev wan; ip link set wan up
		ip route change 198.51.100.0/24 dev wan congctl cubic || true`, m.Address)
	return m
}

func (w *Internet) openTap(ns Namespace, name string) *os.File {
	var fd int
	err := ns.Inside(func() (err error) {
		fd, err = unix.Open("/dev/net/tun", unix.O_RDWR|unix.O_NONBLOCK|unix.O_CLOEXEC, 0)
		return err
	})
	if err != nil {
		w.t.Skipf("not tried, for want of /dev/net/tun: %s\n%v", w.t.Name(), err)
	}
	request, err := unix.NewIfreq(name)
	must(w.t, err)
	request.SetUint16(unix.IFF_TAP | unix.IFF_NO_PI)
	must(w.t, unix.IoctlIfreq(fd, unix.TUNSETIFF, request))
	tap := os.NewFile(uintptr(fd), name)
	w.t.Cleanup(func() { _ = tap.Close() })
	return tap
}

type delayedFrame struct {
	data []byte
	due  time.Time
}

// pass moves the frames of one direction until from is closed.
func (m *Modem) pass(from, to *os.File, isUp bool) {
	count := &m.Received
	if isUp {
		count = &m.Sent
	}
	queue := make(chan delayedFrame, 1<<14)
	go m.enqueue(from, queue, isUp)
	for frame := range queue {
		if wait := time.Until(frame.due); wait > 0 {
			<-time.After(wait)
		}
		_, _ = to.Write(frame.data) // lost if the device is down
		count.Add(int64(len(frame.data) - ethernetHeader))
	}
}

func (m *Modem) enqueue(from *os.File, queue chan<- delayedFrame, isUp bool) {
	defer close(queue)
	var emptyAt time.Time // of the buffer
	for b := make([]byte, 2048); ; {
		n, err := from.Read(b)
		if err != nil {
			return
		}
		q, size := m.quality.Load(), n-ethernetHeader
		isIPv4 := b[12] == 8 && b[13] == 0 // ARP would not cross a real modem, so it is never lost
		loss := q.Loss
		if isUp {
			loss += q.UpLoss
		}
		isLost := q.MTU > 0 && size > q.MTU || rand.Float64() < loss
		if isIPv4 && isLost {
			continue
		}
		leaves := time.Now()
		if isUp && q.UpKbit > 0 {
			perByte := 8 * time.Millisecond / time.Duration(q.UpKbit)
			waits := max(0, time.Until(emptyAt))
			m.Queued.Store(int64(waits / perByte))
			if waits > modemBuffer*perByte {
				continue
			}
			leaves = leaves.Add(waits + time.Duration(size)*perByte)
			emptyAt = leaves
		}
		queue <- delayedFrame{bytes.Clone(b[:n]), leaves.Add(q.Delay)}
	}
}

// RoundTrips pings another server from a machine while work runs, and returns the times in ascending order.
func (w *Internet) RoundTrips(from Namespace, work func()) (all []time.Duration) {
	const every = 200 * time.Millisecond
	_, address := w.Server()
	var c net.Conn
	must(w.t, from.Inside(func() (err error) {
		c, err = net.Dial("ip4:icmp", address)
		return err
	}))
	var pinging sync.WaitGroup
	pinging.Go(func() {
		echoRequest := []byte{8, 0, 0xf7, 0xff, 0, 0, 0, 0}
		for range time.Tick(every) {
			sent := time.Now()
			_ = c.SetDeadline(sent.Add(5 * time.Second))
			if _, err := c.Write(echoRequest); err != nil {
				return
			}
			_, _ = c.Read(make([]byte, 64)) // a lost ping counts as a slow one
			took := time.Since(sent)
			all = append(all, slices.Repeat([]time.Duration{took}, max(1, int(took/every)))...) // also for the pings that it held up
		}
	})
	w.t.Cleanup(func() { _ = c.Close() }) // if work ends the test
	work()
	_ = c.Close()
	pinging.Wait()
	slices.Sort(all)
	return all
}
