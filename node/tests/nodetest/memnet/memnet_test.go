package memnet_test

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"serasi/node/tests/nodetest/memnet"
)

func twoHosts(t *testing.T, test func(t *testing.T, a, b *memnet.Host)) {
	synctest.Test(t, func(t *testing.T) {
		n := memnet.New()
		test(t, n.Host("a"), n.Host("b"))
	})
}

func connect(t *testing.T, from, to *memnet.Host) (near, far net.Conn) {
	t.Helper()
	ln, err := to.Listen("tcp", ":0")
	wantError(t, err, nil)
	defer ln.Close()
	near, err = from.DialContext(t.Context(), "tcp", ln.Addr().String())
	wantError(t, err, nil)
	far, err = ln.Accept()
	wantError(t, err, nil)
	return near, far
}

func wantError(t *testing.T, got, want error) {
	t.Helper()
	if !errors.Is(got, want) {
		t.Fatalf("got %v, want %v", got, want)
	}
}

func readByte(c net.Conn) error {
	_, err := c.Read(make([]byte, 1))
	return err
}

func TestConnectionsShareTheBandwidthByTurns(t *testing.T) {
	twoHosts(t, func(t *testing.T, a, b *memnet.Host) {
		a.Shape(b, time.Second, 1000)
		file, fileEnd := connect(t, a, b)
		pingEnd, ping := connect(t, b, a)
		begun := time.Now()
		file.Write(make([]byte, 9999))
		file.Close()
		ping.Write([]byte{1})
		wantError(t, readByte(pingEnd), nil)
		if took := time.Since(begun); took != 2401*time.Millisecond {
			t.Errorf("one byte behind one packet took %v", took)
		}
		got, err := io.ReadAll(fileEnd)
		if took := time.Since(begun); err != nil || len(got) != 9999 || took != 11*time.Second || a.Carried(b) != 10_000 {
			t.Errorf("%d bytes took %v: %v", len(got), took, err)
		}
	})
}

func TestAConnectionOutlivesOnlyAShortSilence(t *testing.T) {
	twoHosts(t, func(t *testing.T, a, b *memnet.Host) {
		near, far := connect(t, a, b)
		a.Set(b, memnet.Silent)
		near.Write([]byte{1})
		far.SetDeadline(time.Now().Add(time.Minute))
		wantError(t, readByte(far), os.ErrDeadlineExceeded)
		far.SetDeadline(time.Time{})
		time.AfterFunc(time.Second, func() { a.Set(b, memnet.Up) })
		wantError(t, readByte(far), nil)
		a.Set(b, memnet.Silent)
		wantError(t, readByte(far), syscall.ETIMEDOUT)
	})
}

func TestARouterStopsOnlyWhatIsDialledFromOutside(t *testing.T) {
	for state, want := range map[memnet.State]error{
		memnet.Up: syscall.ECONNREFUSED, memnet.Down: syscall.EHOSTUNREACH, memnet.Silent: context.DeadlineExceeded,
	} {
		twoHosts(t, func(t *testing.T, outside, inside *memnet.Host) {
			outside.Set(inside, state)
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			_, err := outside.DialContext(ctx, "tcp", inside.Addr(1))
			wantError(t, err, want)
			near, far := connect(t, inside, outside)
			far.Write([]byte{1})
			wantError(t, readByte(near), nil)
		})
	}
}

func TestACutLosesWhatIsOnItsWay(t *testing.T) {
	twoHosts(t, func(t *testing.T, a, b *memnet.Host) {
		near, far := connect(t, a, b)
		near.Write([]byte{1})
		before := a.Open(b)
		a.Set(b, memnet.Down)
		a.Set(b, memnet.Up)
		wantError(t, readByte(far), syscall.ECONNRESET)
		if before != 1 || a.Open(b) != 0 {
			t.Errorf("%d were open, and %d are", before, a.Open(b))
		}
	})
}
