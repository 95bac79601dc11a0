package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/tests/nodetest/hosts"
	"serasi/node/tests/nodetest/release"
	"serasi/testdata/long"
)

// These tests run five voters with the shipped timings, on the kernel's TCP behind modems. With -v they print figures.

var goodModem = hosts.Quality{Delay: 12500 * time.Microsecond} // a round trip of 50 ms between two balai

func withGoodDelay(q hosts.Quality) hosts.Quality {
	q.Delay = goodModem.Delay
	return q
}

// newModemFederation has the relays SRK and BTR, and MGL, GWA and PLU behind NAT. All join at an MTU of 1,280.
// They then run the given program, or this one.
func newModemFederation(t *testing.T, program string) *internet {
	w := emptyInternet(t)
	server := func() site {
		m := w.network.ServerBehindModem(hosts.Quality{MTU: 1280})
		return site{host: m.Host, address: m.Address, modem: m}
	}
	w.found(server(), 7400)
	w.must(w.CreateAllAccounts(t.Context(), w.State.Nodes[0]))
	w.join("BTR", server(), "SRK", "direct")
	for _, code := range []string{"MGL", "GWA", "PLU"} {
		router := server()
		host, address := w.network.OfficeBehind(router.host, router.address, hosts.LetAllOut).Host()
		w.join(code, site{host: host, router: router.host, address: address, modem: router.modem}, "SRK", "carried")
	}
	w.must(w.WaitForVoters(t.Context()))
	for _, n := range w.State.Nodes {
		w.must(w.WaiveSecondFactor(t.Context(), n))
	}
	w.must(w.StopAll())
	w.Env = append(w.Env, "SERASI_PROFILE=wan", "SERASI_REHEARSAL=false")
	if program != "" {
		w.UseProgram(func(string) string { return program })
	}
	for _, n := range w.State.Nodes {
		w.sites[n.Code].modem.Set(goodModem)
		w.startAtSite(n)
	}
	w.relays()
	w.follow()
	return w
}

func (w *internet) startAtSite(n *demo.Node) {
	w.must(w.sites[n.Code].host.Inside(func() error { return w.Start(w.t.Context(), n) }))
}

func (w *internet) until(what string, yes func() bool) {
	w.t.Helper()
	late := fmt.Errorf("%s: %w", what, context.DeadlineExceeded)
	w.must(poll.Every(w.t.Context(), time.Second, 6*time.Minute, late, func() (bool, error) { return yes(), nil }))
}

func (w *internet) status(code string) client.Status {
	s, _ := w.As(code, demo.Admin).NodeStatus(w.t.Context()) // empty while the node reopens
	return s
}

// transfer moves a case with one document, and returns the time from its acceptance until all has arrived.
func (w *internet) transfer(what, from, to string, size int) time.Duration {
	w.t.Helper()
	ctx := w.t.Context()
	w.journeys++
	s, err := w.NewSending(ctx, from, to, w.journeys)
	w.must(err)
	_, err = w.AttachTo(ctx, s, size)
	w.must(err)
	began, term := time.Now(), w.status(to).Raft.Term
	h, err := w.SendOne(ctx, s)
	w.must(err)
	accepted, err := w.Act(ctx, to, h.ID, "accept")
	w.must(err)
	_, err = w.AwaitHandoff(ctx, to, h.ID, what, func(h client.Handoff) bool { return h.Packet == "here" })
	w.must(err)
	took := time.Since(accepted)
	_, err = w.Act(ctx, to, h.ID, "receive")
	w.must(err)
	w.await(to, h.ID, func(h client.Handoff) bool { return h.Stage == "received" })
	w.t.Logf("%s: %d kB in %.1f s, the whole transfer in %.1f s, %d elections",
		what, size/1000, took.Seconds(), time.Since(began).Seconds(), w.status(to).Raft.Term-term)
	return took
}

// awaitDoctor waits until doctor at a balai prints a finding with some words, and returns all that it prints.
func (w *internet) awaitDoctor(code, finding, words string) (screen string) {
	w.t.Helper()
	defer func() { w.t.Log(screen) }()
	w.until("doctor to say "+words, func() bool {
		<-time.After(4 * time.Second)
		cmd := exec.CommandContext(w.t.Context(), "serasi", "--dir", w.Folder(code), "--lang", "en", "doctor")
		cmd.Env = append(os.Environ(), "SERASI_TOKEN="+w.As(code, demo.Admin).Token)
		out, _ := cmd.CombinedOutput() // its exit code says that there is a finding
		screen = string(out)
		return strings.Contains(screen, finding) && strings.Contains(screen, words)
	})
	return screen
}

func (w *internet) renumber(code string) (address string) {
	address = w.network.NextAddress()
	w.network.Run(w.sites[code].modem.Host, "ip address flush dev wan; ip address add %s/24 dev wan", address)
	return address
}

func TestModemsOfPoorQuality(t *testing.T) {
	long.ProofOnly(t)
	w := newModemFederation(t, "")
	const satellite = 290 * time.Millisecond
	leader := w.status("SRK").Raft.Leader
	for _, c := range []struct {
		what, at string
		quality  hosts.Quality
	}{
		{"the leader at an MTU of 1,280", leader, withGoodDelay(hosts.Quality{MTU: 1280})},
		{"a satellite with 2 % loss", "MGL", hosts.Quality{Delay: satellite, Loss: 0.02}},
		{"a satellite with 10 % loss", "MGL", hosts.Quality{Delay: satellite, Loss: 0.1}},
		{"the leader on a satellite with 5 % loss", leader, hosts.Quality{Delay: satellite, Loss: 0.05}},
	} {
		w.sites[c.at].modem.Set(c.quality)
		w.transfer(c.what, c.at, "GWA", 200_000)
		w.sites[c.at].modem.Set(goodModem)
	}
	w.renumber("MGL")
	w.transfer("a new address behind NAT", "MGL", "GWA", 200_000)
	w.renumber("GWA")
	w.transfer("a new address at the destination", "MGL", "GWA", 200_000)
	w.sites["PLU"].modem.Set(withGoodDelay(hosts.Quality{MTU: 1000}))
	w.renumber("PLU") // ends its connections, on which small packets would still pass
	w.awaitDoctor("PLU", "wan.cut", "the handshake hung")
	w.sites["PLU"].modem.Set(goodModem)
	w.follow()
}

func TestModemsThatDropOut(t *testing.T) {
	long.ProofOnly(t)
	w := newModemFederation(t, "")
	for _, seconds := range []time.Duration{4, 4, 4, 5, 5, 5, 5, 6, 7, 8} {
		before := w.status("SRK").Raft
		modem := w.sites[before.Leader].modem
		modem.Set(hosts.Quality{Loss: 1})
		<-time.After(seconds * time.Second)
		modem.Set(goodModem)
		<-time.After(15 * time.Second)
		w.follow()
		elections := w.status("SRK").Raft.Term - before.Term
		t.Logf("a drop of %d s at the leader: %d elections", seconds, elections)
		if seconds <= 4 && elections > 0 {
			t.Error("that drop must cost none")
		}
	}
	w.transfer("after the drops", "MGL", "GWA", 200_000)
}

func TestModemsWithNewAddresses(t *testing.T) {
	long.ProofOnly(t)
	w := newModemFederation(t, "")
	w.must(w.Processes["PLU"].Stop())
	w.must(w.Processes["SRK"].Stop())
	w.Env = append(w.Env, "SERASI_LISTEN=0.0.0.0:7400") // it was founded on its first address
	w.startAtSite(w.State.Nodes[0])
	var address string
	for _, relay := range []string{"BTR", "SRK"} {
		w.transfer("before "+relay+" moves", "MGL", "GWA", 20_000)
		address = w.renumber(relay) + ":7400"
		w.until(relay+" to announce its address", func() bool {
			m, err := w.As(relay, demo.Admin).Membership(t.Context())
			return err == nil && m.Address == address
		})
	}
	w.startAtSite(w.State.Nodes[4])
	screen := w.awaitDoctor("PLU", "wan.cut", "SRK "+w.sites["SRK"].address+":7400: nothing answered")
	file := filepath.Join(w.Folder("PLU"), "addresses")
	if strings.Contains(screen, "majority") || !strings.Contains(screen, file) {
		t.Error("doctor blames the majority, or does not name the file")
	}
	w.must(os.WriteFile(file, []byte("SRK "+address+"\n"), 0o600))
	w.transfer("after one line in that file", "PLU", "GWA", 20_000)
}

func TestModemsBesideThePreviousRelease(t *testing.T) {
	long.ProofOnly(t)
	t.Parallel()
	for name, program := range map[string]string{"this": "", "previous": releases.Program(t, release.Previous(t))} {
		t.Run(name, func(t *testing.T) {
			w := newModemFederation(t, program)
			w.logIdleTraffic(5 * time.Minute)
			office := w.sites["MGL"]
			office.modem.Set(withGoodDelay(hosts.Quality{UpKbit: 512}))
			const size = 3_000_000
			var took time.Duration
			trips := w.network.RoundTrips(office.router, func() { took = w.transfer("512 kbit/s", "MGL", "GWA", size) })
			t.Logf("another computer's round trip: median %v, p95 %v; the document used %.0f %% of the bandwidth",
				trips[len(trips)/2], trips[len(trips)*95/100], 100*size/took.Seconds()/64_000)
			office.modem.Set(withGoodDelay(hosts.Quality{UpKbit: 20_000}))
			for range 3 {
				w.transfer("20 Mbit/s", "MGL", "GWA", 25_000_000)
			}
		})
	}
}

// logIdleTraffic counts IP packets in both directions.
func (w *internet) logIdleTraffic(window time.Duration) {
	w.transfer("before the idle time", "GWA", "MGL", 20_000) // a node that has worked holds more connections
	<-time.After(90 * time.Second)
	for _, s := range w.sites {
		s.modem.Sent.Store(0)
		s.modem.Received.Store(0)
	}
	<-time.After(window)
	perMonth := float64(30*24*time.Hour) / float64(window) / 1e9
	for _, n := range w.State.Nodes {
		m := w.sites[n.Code].modem
		w.t.Logf("idle, GB in 30 days: %s (%s) sends %.2f and receives %.2f",
			n.Code, w.status(n.Code).Raft.Role, float64(m.Sent.Load())*perMonth, float64(m.Received.Load())*perMonth)
	}
}
