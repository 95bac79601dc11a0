package bench

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"

	"serasi/federation/link"
	"serasi/federation/rpc"
	"serasi/node/cases/caseload"
	"serasi/node/cases/familytracing"
	"serasi/node/cases/search"
	"serasi/node/cluster/peer"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
	"serasi/replication/ledger"
)

// Tracing measures a question for a person to all other balai. Each has its own database, key, list, courier and
// port, with TLS on loopback. All have the same people, so each finds the person. There is no ledger, and
// statements pass through memory.
func (b Bench) Tracing(ctx context.Context, balai, people int) error {
	return b.inScratch(func(dir string) (err error) {
		ctx, stop := context.WithCancel(ctx)
		c := &country{by: newWorker(), stated: map[domain.BalaiCode][]byte{}, registry: link.NewRegistry()}
		c.by.Roles = []domain.Role{domain.Head}
		defer func() {
			stop()
			c.running.Wait()
			err = errors.Join(err, c.close())
		}()
		if err := c.fill(ctx, filepath.Join(dir, "first"), people); err != nil {
			return err
		}
		if err := c.start(ctx, dir, balai); err != nil {
			return err
		}
		if err := b.makeLists(ctx, c, people); err != nil {
			return err
		}
		return b.askAll(ctx, c)
	})
}

// A country is balai that run only what tracing needs.
type country struct {
	by       domain.Actor
	known    domain.CaseID // of somebody whom all balai have
	registry *link.Registry
	balai    []*tracer
	running  sync.WaitGroup
	matches  atomic.Int64
	ahead    atomic.Int64 // of all clocks

	mu     sync.Mutex // guards stated
	stated map[domain.BalaiCode][]byte
}

// A tracer is one of them. Of the calls between balai it answers only those of the courier and those that fetch by name.
type tracer struct {
	code     domain.BalaiCode
	folder   *datadir.Folder
	endpoint *link.Endpoint
	server   *rpc.Server
	client   atomic.Pointer[rpc.Client]
	courier  *peerqueue.Courier
	service  *familytracing.Service

	others map[peer.Call]peer.Handler // of further features, if it has any
}

func (t *tracer) handlers() []rpc.Handler {
	all := rpc.HandleCourier(func(ctx context.Context, caller rpc.Caller, envelope []byte) error {
		return t.courier.Hear(ctx, domain.BalaiCode(caller.Member), envelope)
	})
	all = append(all, member.Fetchable{Call: peer.TracingEvaluation, Give: t.service.Give}.Handler())
	for _, call := range []peer.Call{peer.Months, peer.Circulars} {
		give := func(ctx context.Context, from peer.Caller, name string) ([]byte, error) {
			return t.others[call](ctx, from, name)
		}
		all = append(all, member.Fetchable{Call: call, Give: give}.Handler())
	}
	return all
}

func (t *tracer) Fetch(ctx context.Context, from domain.BalaiCode, call peer.Call, name string, offset int64) ([]byte, error) {
	return t.client.Load().Fetch(ctx, string(from), rpc.Name(call), name, offset)
}

func (c *country) fill(ctx context.Context, dir string, n int) error {
	if err := os.Mkdir(dir, 0o700); err != nil {
		return err
	}
	cases, f, err := openCases(dir, search.New())
	if err != nil {
		return err
	}
	people := inventPeople(n)
	people[0].name = "Sutinah Contoh" // nobody else is
	err = inParallel(n, func(i int) error {
		opened, _, _, err := cases.Open(ctx, c.by, intakeOf(people[i]))
		if i == 0 {
			c.known = opened.ID
		}
		return err
	})
	return errors.Join(err, f.Close())
}

func (c *country) start(ctx context.Context, dir string, n int) error {
	var peers []link.Peer
	for i := range n {
		t := &tracer{code: domain.BalaiCode(fmt.Sprintf("B%02d", i))}
		c.balai = append(c.balai, t)
		id, err := member.NewIdentity(ledger.NodeID(t.code), "WIB", "127.0.0.1:1", time.Now())
		if err != nil {
			return err
		}
		self, err := id.TLSKey()
		if err != nil {
			return err
		}
		if t.endpoint, err = link.Listen(link.Config{Listen: "127.0.0.1:0", Identity: self, Registry: c.registry}); err != nil {
			return err
		}
		peers = append(
			peers, link.Peer{
				ID: string(t.code), Certs: [][]byte{self.Certificate()}, Addr: t.endpoint.Addr().String(), Active: true, RaftID: id.Raft.String(),
			},
		)
	}
	if err := c.registry.Set(peers); err != nil {
		return err
	}
	for _, t := range c.balai {
		own := filepath.Join(dir, string(t.code))
		if err := copyFolder(own, filepath.Join(dir, "first")); err != nil {
			return err
		}
		cases, f, err := openCases(own, search.New())
		if t.folder = f; err != nil {
			return err
		}
		if err := cases.Rebuild(ctx, nil); err != nil {
			return err
		}
		if err := c.wire(t, cases); err != nil {
			return err
		}
	}
	return nil
}

// makeLists measures what each balai does after its start, and then lets it run.
func (b Bench) makeLists(ctx context.Context, c *country, people int) error {
	var took []time.Duration
	began, cpu := time.Now(), processorTime()
	for _, t := range c.balai {
		one := time.Now()
		if err := t.service.Tidy(ctx); err != nil {
			return err
		}
		if err := t.service.Match(ctx); err != nil {
			return err
		}
		took = append(took, time.Since(one))
		c.running.Go(func() { t.courier.Run(ctx) })
		c.running.Go(func() { t.service.Run(ctx) })
	}
	f := figure("the list, after a start", 1, took, time.Since(began))
	f.Note = fmt.Sprintf("%d people with one key each; %.1f s of processor for each balai", people, (processorTime()-cpu)/float64(len(took)))
	b.Out(f)
	return nil
}

// copyFolder keeps the copy to its owner, as a node wants its keys.
func copyFolder(to, from string) error {
	if err := os.CopyFS(to, os.DirFS(from)); err != nil {
		return err
	}
	return filepath.WalkDir(to, func(path string, d os.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() {
			return os.Chmod(path, 0o700)
		}
		return os.Chmod(path, 0o600)
	})
}

func (c *country) statements() map[domain.BalaiCode][]byte {
	c.mu.Lock()
	defer c.mu.Unlock()
	return maps.Clone(c.stated)
}

func (c *country) members() (codes []domain.BalaiCode) {
	for _, t := range c.balai {
		codes = append(codes, t.code)
	}
	return codes
}

func (c *country) wire(t *tracer, cases *caseload.Cases) (err error) {
	base := t.folder.Base()
	base.Balai, base.Zone = t.code, time.UTC
	base.Clock = func() time.Time { return time.Now().Add(time.Duration(c.ahead.Load())) }
	t.client.Store(rpc.NewClient(t.endpoint, ""))
	t.courier, err = peerqueue.New(peerqueue.Config{
		Self: t.code, Store: t.folder.DB, Members: c.members, NewID: datadir.NewID, Clock: time.Now,
		Send: func(ctx context.Context, to domain.BalaiCode, text []byte) error {
			return t.client.Load().Tell(ctx, string(to), text)
		},
	})
	if err != nil {
		return err
	}
	t.service, err = familytracing.New(familytracing.Config{
		Base: base, Cases: cases, Courier: t.courier, Peers: t, Members: c.members, Statements: c.statements,
		PhoneOf: func(domain.BalaiCode) string { return "0271 000000" },
		PublishStatement: func(body []byte) error {
			c.mu.Lock()
			defer c.mu.Unlock()
			c.stated[t.code] = body
			return nil
		},
	})
	if err != nil {
		return err
	}
	t.folder.DB.Watch(t.service.Wrote)
	t.folder.DB.Watch(func(name table.Name, _, _ string) {
		if name == table.TracingContacts {
			c.matches.Add(1)
		}
	})
	t.server, err = rpc.Serve(rpc.ServerConfig{Endpoint: t.endpoint, Handlers: t.handlers()})
	return err
}

func (c *country) close() (err error) {
	for _, t := range c.balai {
		if client := t.client.Load(); client != nil {
			err = errors.Join(err, client.Close())
		}
		if t.server != nil {
			err = errors.Join(err, t.server.Close())
		}
		if t.endpoint != nil {
			err = errors.Join(err, t.endpoint.Close())
		}
		if t.folder != nil {
			err = errors.Join(err, t.folder.Close())
		}
	}
	return err
}

// hangUp closes all connections, as half an hour without a call does.
func (c *country) hangUp() (err error) {
	for _, t := range c.balai {
		err = errors.Join(err, t.client.Swap(rpc.NewClient(t.endpoint, "")).Close())
	}
	return err
}

// ask returns once every other balai has opened the question to a person, and no message is under way.
func (c *country) ask(ctx context.Context, t *tracer) (took time.Duration, err error) {
	began, want := time.Now(), c.matches.Load()+int64(len(c.balai)-1)
	if _, err := t.service.Ask(ctx, c.by, c.known, familytracing.Asking{Basis: domain.ByConsent}); err != nil {
		return 0, err
	}
	if err := until(ctx, "a match at each balai", func() bool { return c.matches.Load() >= want }); err != nil {
		return 0, err
	}
	took = time.Since(began)
	return took, until(ctx, "the couriers", func() bool {
		return !slices.ContainsFunc(c.balai, func(t *tracer) bool { waiting, _ := t.courier.Waiting(); return len(waiting) > 0 })
	})
}

// moved returns a function that says how many KiB t has sent and received since, with handshakes.
func (t *tracer) moved() func() (sent, received float64) {
	before := t.endpoint.Stats()
	return func() (sent, received float64) {
		now := t.endpoint.Stats()
		for kind := range now.Out {
			sent, received = sent+float64(now.Out[kind]-before.Out[kind])/1024, received+float64(now.In[kind]-before.In[kind])/1024
		}
		return sent, received
	}
}

// processorTime is that of all balai together. Unlike the clock, it does not count other work on the machine.
func processorTime() float64 {
	var use unix.Rusage
	_ = unix.Getrusage(unix.RUSAGE_SELF, &use) // it fails only for a bad argument
	return time.Duration(use.Utime.Nano() + use.Stime.Nano()).Seconds()
}

func (b Bench) askAll(ctx context.Context, c *country) (err error) {
	asker, others := c.balai[0], len(c.balai)-1
	for _, cold := range []bool{true, false} {
		const rounds = 5
		var took []time.Duration
		began, moved, cpu := time.Now(), asker.moved(), processorTime()
		for range rounds {
			if cold {
				err = c.hangUp()
			}
			one, failed := c.ask(ctx, asker)
			if took, err = append(took, one), cmp.Or(err, failed); err != nil {
				return err
			}
		}
		f := figure(map[bool]string{false: "a question, connections open", true: "a question, connections new"}[cold], 1, took, time.Since(began))
		sent, received := moved()
		f.Note = fmt.Sprintf("to %d balai; the asker sends %.0f KiB and receives %.0f; %.2f s of processor for all",
			others, sent/rounds, received/rounds, (processorTime()-cpu)/rounds)
		b.Out(f)
	}
	return b.beAsked(ctx, c)
}

// beAsked measures what a balai that never asks bears for those who do, and what it then states.
func (b Bench) beAsked(ctx context.Context, c *country) error {
	quiet, askers, began := c.balai[0], c.balai[1:], time.Now()
	moved := quiet.moved()
	var took []time.Duration
	if err := c.hangUp(); err != nil { // no two askers share a connection with it
		return err
	}
	for _, t := range askers {
		one, err := c.ask(ctx, t)
		if took = append(took, one); err != nil {
			return err
		}
	}
	sent, received := moved()
	c.ahead.Store(int64(25 * time.Hour)) // counts are stated once a day
	for _, kind := range []string{familytracing.Found, familytracing.Sought} {
		traits := familytracing.Traits{Kind: kind, Sex: "P", Age: "60-74", Province: "33", Month: "2020-01"}
		if _, err := quiet.service.Post(ctx, c.by, c.known, familytracing.Posting{Traits: traits}); err != nil {
			return err
		}
		if err := until(ctx, "a statement", func() bool { return bytes.Contains(c.statements()[quiet.code], []byte(kind)) }); err != nil {
			return err
		}
	}
	f, n := figure("being asked, connections new", 1, took, time.Since(began)), float64(len(askers))
	f.Note = fmt.Sprintf("each time it sends %.1f KiB and receives %.1f; with these counts and two notices it states %d bytes",
		sent/n, received/n, len(c.statements()[quiet.code]))
	b.Out(f)
	return nil
}
