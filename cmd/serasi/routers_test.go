package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/cmd/serasi/internal/bench"
	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/cluster/officer"
	"serasi/node/server/member"
	"serasi/node/tests/nodetest/hosts"
	"serasi/node/tests/nodetest/wait"
	"serasi/testdata/long"
)

// Two balai whose routers forward no port join with no setting, and work with each other.
func TestRoutersNeedNoSetting(t *testing.T) {
	w := newInternet(t, 7400)
	w.join("MGL", w.office(hosts.LetAllOut), "SRK", "carried")
	w.join("GWA", w.office(hosts.LetAllOut), "MGL", "carried") // a carried balai invites
	w.workTogether("MGL", "GWA")
	<-time.After(hosts.RouterForgets + 10*time.Second) // whatever was silent meanwhile leads nowhere now
	w.workTogether("MGL", "GWA")
}

// One office lets only port 443 out, and the other nothing but what its proxy fetches.
func TestRoutersThatLetLittleOut(t *testing.T) {
	w := newInternet(t, 443, "tinyproxy")
	w.join("MGL", w.office("tcp dport 443 accept"), "SRK", "carried")
	strict := w.office("drop")
	strict.proxy = w.startProxy(strict.router)
	w.join("GWA", strict, "SRK", "carried")
	w.workTogether("MGL", "GWA")
}

// The largest document arrives although the receiver's router gets another address and the
// relay loses its power. Neither is announced: connections just fall silent.
func TestRoutersAndRelaysFail(t *testing.T) {
	const size, underWay = 25 << 20, 512 << 10
	w := newInternet(t, 7400, "tc")
	ctx := t.Context()
	w.join("BTR", w.server(), "SRK", "direct")
	w.join("MGL", w.office(hosts.LetAllOut), "SRK", "carried")
	w.join("GWA", w.office(hosts.LetAllOut), "SRK", "carried")
	w.must(w.WaitForVoters(ctx))
	wait.For(t, "two carriers each", func() bool {
		all, err := w.RelayedMembers(ctx)
		return err == nil && !slices.ContainsFunc(all, func(m client.Member) bool { return len(m.Carriers) != 2 })
	})
	w.network.Run(w.sites["MGL"].router, "tc qdisc add dev wan root tbf rate 16mbit burst 64k latency 100ms")

	s, err := w.NewSending(ctx, "MGL", "GWA", 0)
	w.must(err)
	sent, err := w.AttachTo(ctx, s, size)
	w.must(err)
	h, err := w.SendOne(ctx, s)
	w.must(err)
	before := w.cameOverGRPC("GWA")
	_, err = w.Act(ctx, "GWA", h.ID, "accept")
	w.must(err)
	reach := func(got int64) {
		h = w.await("GWA", h.ID, func(h client.Handoff) bool { return h.Got >= got || h.Packet == "here" })
		if h.Packet == "here" {
			t.Fatal("the packet came before anything failed")
		}
		t.Logf("%d bytes after %v", h.Got, time.Since(h.Created).Round(time.Second))
	}

	reach(size / 5)
	w.network.Run(w.sites["GWA"].router, "ip address flush dev wan; ip address add %s/24 dev wan", w.network.NextAddress())
	reach(h.Got + size/5)
	passedOn := func(code string) float64 {
		n, err := w.RelayedBytes(ctx, code)
		w.must(err)
		return n
	}
	srk, btr := passedOn("SRK"), passedOn("BTR")
	reach(h.Got + size/10)
	relay := "SRK"
	if passedOn("BTR")-btr > passedOn("SRK")-srk {
		relay = "BTR"
	}
	w.network.Run(w.sites[relay].host, "ip link set wan down")
	w.must(w.Processes[relay].Cmd.Process.Kill())

	h = w.await("GWA", h.ID, func(h client.Handoff) bool { return h.Packet == "here" })
	came := w.cameOverGRPC("GWA") - before
	t.Logf("%.0f bytes more than the document came, in %v; %s died", came-size, time.Since(h.Created).Round(time.Second), relay)
	if came < size || came > size+2*underWay {
		t.Errorf("%.0f bytes came for a document of %d", came, size)
	}
	_, err = w.Act(ctx, "GWA", h.ID, "receive")
	w.must(err)
	w.await("MGL", h.ID, func(h client.Handoff) bool { return h.Stage == "received" })
	h = w.await("GWA", h.ID, func(h client.Handoff) bool { return h.Stage == "received" && h.Case != "" })
	documents, err := w.As("GWA", demo.Head).ListDocuments(ctx, h.Case, client.ListDocumentsQuery{})
	w.must(err)
	if !slices.ContainsFunc(documents.Items, func(d client.Document) bool { return d.Digest == sent.Digest && d.Size == size }) {
		t.Errorf("the document is not among %+v", documents.Items)
	}
}

// internet is network namespaces that are joined by a bridge and lead nowhere else, with a
// federation on them. Its first balai is SRK, which can be dialled.
type internet struct {
	*bench.Load
	t        *testing.T
	network  *hosts.Internet
	journeys int // that were begun
	sites    map[string]site
	officer  officer.Key
}

// A site is where a node stands.
type site struct {
	host, router   hosts.Namespace // no router: it can be dialled
	address, proxy string
	modem          *hosts.Modem // nil: its connection is perfect
}

func newInternet(t *testing.T, port int, tools ...string) *internet {
	t.Helper()
	w := emptyInternet(t, tools...)
	w.found(w.server(), port)
	return w
}

func emptyInternet(t *testing.T, tools ...string) *internet {
	t.Helper()
	long.Test(t)
	hosts.Need(t, tools...)
	parallelFederation(t)
	d := &demo.Cluster{App: cli.Silent(), Dir: t.TempDir(), Processes: map[string]*demo.Process{}}
	d.State = &demo.State{Password: demo.NewPassword()}
	w := &internet{Load: &bench.Load{Fleet: &bench.Fleet{Cluster: d, Seats: 5}}, t: t, sites: map[string]site{}}
	w.network = hosts.NewInternet(t)
	t.Cleanup(w.end)
	return w
}

// found starts SRK at a site.
func (w *internet) found(s site, port int) {
	t := w.t
	officers, kept, err := w.NewOfficers()
	w.must(err)
	w.must(kept())
	w.officer = officers[0]
	srk := w.place("SRK", s)
	srk.Listen = fmt.Sprintf("%s:%d", w.sites["SRK"].address, port)
	cfg, err := w.Prepare(srk)
	w.must(err)
	w.must(w.sites["SRK"].host.Inside(func() error {
		made, err := member.Init(t.Context(), cfg, member.Founding{Code: "SRK", Zone: "WIB", K: 1, Officers: [][]byte{w.officer.Public()}})
		if err != nil {
			return err
		}
		return w.StartWithAdmin(t.Context(), srk, made)
	}))
}

// end stops the nodes, and shows the end of their logs if the test has failed.
func (w *internet) end() {
	if err := w.StopAll(); err != nil {
		w.t.Error(err)
	}
	for _, n := range w.State.Nodes {
		if log, err := os.ReadFile(w.Folder(n.Code) + ".log"); err == nil && w.t.Failed() {
			w.t.Logf("%s:\n%s", n.Code, log[max(0, len(log)-6000):])
		}
	}
}

func (w *internet) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

// server is a machine with an address of its own on the internet.
func (w *internet) server() site {
	host, address := w.network.Server()
	return site{host: host, address: address}
}

// office is a machine behind a router that lets nobody in, and lets out what the rule says.
func (w *internet) office(rule string) site {
	office := w.network.Office(rule)
	host, address := office.Host()
	return site{host: host, router: office.Router, address: address}
}

// startProxy runs a web proxy on a router, which connects to port 443 only.
func (w *internet) startProxy(router hosts.Namespace) (url string) {
	const address = "192.168.1.1:8888"
	conf := filepath.Join(w.Dir, "tinyproxy.conf")
	w.must(os.WriteFile(conf, []byte("Listen 192.168.1.1\nPort 8888\nConnectPort 443\nTimeout 60\nMaxClients 100\n"), 0o600))
	proxy := exec.CommandContext(w.t.Context(), "tinyproxy", "-d", "-c", conf)
	w.must(router.Inside(proxy.Start))
	w.t.Cleanup(func() { _ = proxy.Wait() }) // killed by its context
	wait.For(w.t, "the proxy", func() bool {
		c, err := router.Dial(address)
		return err == nil && c.Close() == nil
	})
	return "http://" + address
}

// place puts a balai at a site, where the next process starts. The test reaches its port
// for people as if it sat there.
func (w *internet) place(code string, s site) *demo.Node {
	n := &demo.Node{Code: code, Zone: "WIB", People: s.host.Expose(w.t), Closed: s.router != ""}
	w.sites[code], w.State.Nodes = s, append(w.State.Nodes, n)
	w.Env = []string{"HTTPS_PROXY=" + s.proxy, "https_proxy=", "NO_PROXY=", "no_proxy="}
	return n
}

// join types serasi join at a site, with no word about the network, and expects to be told the way.
func (w *internet) join(code string, s site, host, way string) {
	w.t.Helper()
	ctx, c := w.t.Context(), w.As(host, demo.Admin)
	invitation, err := demo.RetryUnavailable(ctx, func() (client.Invitation, error) {
		return c.Invite(ctx, client.InviteInput{Code: code, Hours: 24})
	})
	w.must(err)
	n := w.place(code, s)
	cmd := exec.CommandContext(ctx, "serasi", "--dir", w.Folder(code), "--lang", "en", "-o", "json", "join", invitation.Text,
		"--zone", "WIB", "--rehearsal", "--profile", "lan", "--people", n.People, "--insecure-http")
	var out, said strings.Builder
	cmd.Env, cmd.Stdout, cmd.Stderr = append(os.Environ(), w.Env...), &out, &said
	var made struct{ Fingerprint, FirstCode, Way string }
	if err := errors.Join(s.host.Inside(cmd.Run), json.Unmarshal([]byte(out.String()), &made)); err != nil || made.Way != way {
		w.t.Fatalf("%s joins, and should be %s: %v\n%s%s", code, way, err, &out, &said)
	}
	w.must(w.Approve(ctx, c, n, member.SetupResult{Fingerprint: made.Fingerprint}, w.officer))
	w.must(s.host.Inside(func() error { return w.StartWithAdmin(ctx, n, member.SetupResult{FirstCode: made.FirstCode}) }))
	w.must(w.CreateAllAccounts(ctx, n))
	_, err = w.RelayedMembers(ctx)
	w.must(err)
	w.follow()
}

// follow waits until all have the same ledger and leader, and hear each other.
func (w *internet) follow() {
	w.t.Helper()
	ctx, cancel := context.WithTimeout(w.t.Context(), 2*wait.Minute())
	defer cancel()
	_, err := w.Agree(ctx)
	w.must(err)
}

func (w *internet) await(balai, id string, yes func(client.Handoff) bool) client.Handoff {
	w.t.Helper()
	ctx, cancel := context.WithTimeout(w.t.Context(), 2*wait.Minute())
	defer cancel()
	var last client.Handoff
	if _, err := w.AwaitHandoff(ctx, balai, id, "the handoff", func(h client.Handoff) bool { last = h; return yes(h) }); err != nil {
		w.t.Fatalf("%s: %v: %s, packet %s, %d of %d, trouble %q", balai, err, last.Stage, last.Packet, last.Got, last.Of, last.Trouble)
	}
	return last
}

func (w *internet) cameOverGRPC(balai string) float64 {
	m, err := w.Scrape(w.t.Context(), balai)
	w.must(err)
	return m[`serasi_port_bytes_total{direction="in",protocol="h2"}`]
}

// workTogether has each of two balai hand a case to the other, and pass it a request.
func (w *internet) workTogether(one, other string) {
	w.t.Helper()
	ctx, cancel := context.WithTimeout(w.t.Context(), 3*wait.Minute())
	defer cancel()
	for _, way := range [][2]string{{one, other}, {other, one}} {
		from, to := way[0], way[1]
		w.journeys++
		s, err := w.NewSending(ctx, from, to, w.journeys)
		w.must(err)
		_, err = w.Journey(ctx, s)
		w.must(err)

		need := fmt.Sprint("kursi roda ", w.journeys)
		request, err := w.As(from, demo.Head).TakeDownPublicRequest(ctx, client.Submission{Need: need})
		w.must(err)
		_, err = w.As(from, demo.Head).PassPublicRequest(ctx, request.ID, 1, client.RequestPassing{To: to})
		w.must(err)
		wait.For(w.t, "the request at "+to, func() bool {
			all, err := w.As(to, demo.Head).ListPublicRequests(ctx, client.ListPublicRequestsQuery{})
			return err == nil && slices.ContainsFunc(all.Items, func(r client.PublicRequest) bool { return r.Said.Need == need })
		})
	}
	w.follow()
}
