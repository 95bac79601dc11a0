package member

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"
	"sync"
	"time"

	"serasi/federation"
	"serasi/federation/link"
	"serasi/node/cluster/health"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/platform/loop"
	"serasi/node/server/datadir"
	"serasi/replication/ledger"
)

// Relocate tells the federation a new address, after another balai has dialled it.
// That also works while the others have a wrong one, because this node dials them.
func (m *Member) Relocate(ctx context.Context, by domain.Actor, address string) (membership.Membership, error) {
	var out membership.Membership
	if err := m.folder.Allow(ctx, by, domain.ManageNode); err != nil {
		return out, err
	}
	if err := link.CheckAddr(address); err != nil {
		return out, domain.JoinFieldErrors(domain.FieldError{
			Field: "address",
			Words: "is not host:port that other balai can dial",
		})
	}
	c, err := m.connected()
	if err != nil {
		return out, err
	}
	out = c.membershipSoFar()
	if out.Address == address && c.endpoint.Advertised() == address {
		return out, domain.Conflict.Because("the federation has this address already")
	}
	if err := c.checkAddress(ctx, address); err != nil {
		return out, err
	}
	if err := m.record(ctx, by, "relocate"); err != nil {
		return out, err
	}
	before := c.endpoint.Advertised()
	if !c.useAddress(address, func(id *datadir.Identity) { id.Given, id.Overruled = "", c.cfg.Advertise }) {
		return out, domain.Unavailable.Because("the address could not be kept on this node")
	}
	if _, err = c.tellAddress(ctx); err != nil && !errors.Is(err, domain.Unavailable) { // the ledger will never take it
		c.useAddress(before, func(*datadir.Identity) {})
		return out, err
	}
	c.reopen("others dial it at another address now") // stayReachable then tells the ledger, if need be
	return c.membershipSoFar(), nil
}

// membershipSoFar is membership that also serves a node which has not got the ledger, as one
// at a wrong address has not.
func (rt *FederationRuntime) membershipSoFar() membership.Membership {
	out, err := rt.membership()
	if err != nil {
		return membership.Membership{Code: rt.id.Balai(), Standing: ledger.Active.String(), Advertise: rt.endpoint.Advertised()}
	}
	return out
}

// checkAddress asks other balai whether an address leads to this node, before it counts.
func (rt *FederationRuntime) checkAddress(ctx context.Context, address string) error {
	gossip := rt.gossip.Load()
	if gossip == nil {
		return domain.Unavailable.Because("this node is not ready yet")
	}
	switch t := gossip.Try(ctx, address); {
	case len(t.Found) > 0 || t.Members == 0:
		return nil
	case len(t.Lost) > 0:
		slices.Sort(t.Lost)
		return domain.JoinFieldErrors(domain.FieldError{
			Field: "address",
			Words: fmt.Sprintf("does not lead here: %s dialled it and did not find this node; the old address stays", strings.Join(t.Lost, ", ")),
		})
	case t.Silent > 0:
		rt.log.Warn("no other balai could try the new address of this node: their programs are older, or they are told to dial elsewhere", "address", address)
		return nil
	default:
		return domain.Unavailable.Because("no other balai can be reached from here to try the address; the old one stays")
	}
}

// addressState is what other balai found when they dialled this node as a trial.
type addressState struct {
	telling  loop.Mutex  // held by tellAddress, so that an older address cannot overtake a newer one
	stranded func() bool // nobody can dial the node, and no relay holds it

	mu      sync.Mutex // guards what follows
	lost    []string   // balai that did not find the node at its current address
	refused string     // address of the settings that does not count, because nobody found the node there
}

func (a *addressState) note(lost []string) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.lost = lost
}

func (a *addressState) refuse(addr string) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.refused = addr
}

func (a *addressState) facts(at string) *health.Address {
	a.mu.Lock()
	defer a.mu.Unlock()
	facts := &health.Address{At: at, Refused: a.refused}
	if a.stranded != nil && a.stranded() {
		facts.Lost = len(a.lost)
	}
	return facts
}

// stayReachable makes sure that other balai find this node while it runs. An address
// counts once another balai has reached the node there. If that fails, the machine has
// moved or somebody mistyped, and the node tries the addresses it seems to have now.
func (rt *FederationRuntime) stayReachable() {
	for unsure := 0; ; {
		sure := rt.settleAddress()
		told, err := rt.tellAddress(rt.done)
		if err != nil && rt.done.Err() == nil {
			rt.log.Info("the ledger does not have the address of this node yet", "err", err)
		}
		if rt.reopening.Load() {
			return
		}
		wait := 720 * rt.retryInterval() // an hour
		if unsure++; sure && told {
			unsure = 0
		}
		switch {
		case unsure > 0: // less and less often: on a line that is too full, trials only make it worse
			wait = min(time.Duration(unsure), 6) * rt.retryInterval()
		case rt.ledger.Status().Leader == "":
			wait = 6 * rt.retryInterval()
		case rt.way.partly && !rt.closed(): // each dial tries the direct way, so a closed node notices when it is no longer
			wait = 120 * rt.retryInterval()
		}
		if !rt.awaitNextTrial(wait) {
			return
		}
	}
}

// awaitNextTrial waits, but ends early if the node loses its leader, there are other members to ask, or
// something speaks against the last trial. It returns false when the connection ends.
func (rt *FederationRuntime) awaitNextTrial(wait time.Duration) bool {
	members, gossip := len(rt.endpoint.Registry().Peers()), rt.gossip.Load()
	for round, end := 1, time.Now().Add(wait); ; round++ {
		select {
		case <-rt.done.Done():
			return false
		case <-rt.endpoint.Moved():
			return true
		case <-time.After(min(wait, 2*rt.retryInterval())):
		}
		doubt := rt.doubtsItsWay(gossip)
		changed := round%3 == 0 &&
			(rt.ledger.Status().Leader == "" || members <= federation.Surveyed && len(rt.endpoint.Registry().Peers()) != members)
		if doubt || changed || !time.Now().Before(end) {
			return true
		}
	}
}

// settleAddress tries the address that the operator wants, then the current one, then
// guesses. It reports whether the node is reached: at one of them, or through a relay.
func (rt *FederationRuntime) settleAddress() bool {
	gossip := rt.gossip.Load()
	id, err := rt.folder.Identity()
	if err != nil || gossip == nil {
		return false
	}
	now := rt.endpoint.Advertised()
	setting := rt.cfg.Advertise
	if setting == id.Overruled {
		setting = ""
	}
	rt.address.refuse("")
	for _, want := range []string{setting, id.Given} {
		if want == "" || want == now {
			continue
		}
		t := gossip.Try(rt.done, want)
		isUnproven := len(t.Found)+len(t.Lost) == 0 && t.Silent > 0
		switch {
		case isUnproven && want == id.Given:
			// The node has left that address because it failed. Relayed members can never say that it still does.
		case reachesUs(t):
			return rt.useAddress(want, func(id *datadir.Identity) {
				if id.Given = ""; want == setting {
					id.Overruled = ""
				}
			})
		case len(t.Lost) == 0:
			return false // nobody could be asked; if the old address passed next, this one would wait an hour
		case want == setting:
			rt.address.refuse(want)
		}
	}
	t := gossip.Survey(rt.done, now)
	if rt.done.Err() != nil {
		return false
	}
	rt.noteSurvey(t)
	rt.address.note(t.Lost)
	if len(t.Lost) == 0 && !reachesUs(t) {
		return false // nobody could be asked: it is the line, and not the router
	}
	if !rt.way.failed || len(t.Lost) == 0 {
		return true
	}
	for _, guess := range guesses(rt.cfg, now, MachineAddress(), t.Seen) {
		if len(gossip.Try(rt.done, guess).Found) > len(t.Found) {
			rt.log.Warn("nobody found this node at its address, so it has another one now", "before", now, "now", guess)
			rt.useAddress(guess, rememberGiven(now))
			return false // the next survey ends the search for relays
		}
	}
	return rt.closed() && len(rt.endpoint.Relays()) > 0
}

// rememberGiven returns the change that notes addr as the address which the node was given, unless one is noted.
func rememberGiven(addr string) func(*datadir.Identity) {
	return func(id *datadir.Identity) {
		if id.Given == "" {
			id.Given = addr
		}
	}
}

// reachesUs reports whether a trial speaks for an address. If no other balai exists or
// can tell, the node believes the operator: older programs do not know the question.
func reachesUs(t federation.Trial) bool {
	return len(t.Found) > 0 || t.Members == 0 || len(t.Lost) == 0 && t.Silent > 0
}

// maxSeenGuesses bounds the trials, because each member may report another address.
const maxSeenGuesses = 4

// guesses are the addresses under which this machine might be found: the configured one, those that others see it
// call from, and last its own in the office. Behind a router, the trial of that one only waits for its time-out.
func guesses(cfg datadir.Config, now, machine string, seen []string) []string {
	_, listen, _ := net.SplitHostPort(cfg.Listen)
	_, before, _ := net.SplitHostPort(now)
	var all []string
	add := func(addr string) {
		if addr != "" && addr != now && !slices.Contains(all, addr) {
			all = append(all, addr)
		}
	}
	add(cfg.Advertise)
	limit := len(all) + maxSeenGuesses
	for _, host := range seen {
		add(net.JoinHostPort(host, listen))
		add(net.JoinHostPort(host, before)) // a router may lead another port here
	}
	all = all[:min(len(all), limit)]
	if cfg.Advertise == "" && !listensEverywhere(cfg) {
		add(cfg.Listen)
	}
	add(net.JoinHostPort(machine, listen))
	return all
}

// useAddress makes an address the one in force. The others hear it at once from this node
// itself; the ledger follows.
func (rt *FederationRuntime) useAddress(addr string, change func(*datadir.Identity)) bool {
	err := rt.folder.ChangeIdentity(context.WithoutCancel(rt.done), func(id *datadir.Identity) { change(id); id.Advertise = addr })
	if err == nil {
		err = rt.endpoint.Advertise(addr)
	}
	if err != nil {
		rt.log.Error("the new address of this node does not count yet", "err", err)
		return false
	}
	rt.address.note(nil)
	rt.address.refuse("")
	if gossip := rt.gossip.Load(); gossip != nil {
		gossip.Speak()
	}
	return true
}

// tellAddress brings the address of this node into the ledger if it has another, and
// reports whether it is there.
func (rt *FederationRuntime) tellAddress(ctx context.Context) (told bool, err error) {
	rt.address.telling.Lock()
	defer rt.address.telling.Unlock()
	at, known := rt.endpoint.Advertised(), false
	err = rt.ledger.View(func(v ledger.View) error {
		m, ok := v.Member(rt.id.Code)
		known = ok && m.Raft == rt.id.Raft && m.Standing == ledger.Active
		told = known && m.Addr == at
		return nil
	})
	if !known || told || err != nil || rt.reopening.Load() {
		return told, err
	}
	err = rt.announce(ctx, rt.id.Code, ledger.Relocate, &ledger.RelocateBody{Addr: at})
	return err == nil, err
}

// applyAddress takes the address from the settings, unless the operator has overruled
// exactly that one with Relocate.
func applyAddress(id *datadir.Identity, setting string) {
	if setting != "" && setting != id.Overruled {
		id.Advertise, id.Overruled = setting, ""
	}
}

// advertised is the address the node tells others.
func advertised(cfg datadir.Config) string {
	if cfg.Advertise != "" {
		return cfg.Advertise
	}
	if !listensEverywhere(cfg) {
		return cfg.Listen
	}
	_, port, _ := net.SplitHostPort(cfg.Listen)
	return net.JoinHostPort(MachineAddress(), port)
}

func listensEverywhere(cfg datadir.Config) bool {
	host, _, err := net.SplitHostPort(cfg.Listen)
	return err == nil && (host == "" || net.ParseIP(host).IsUnspecified())
}

// MachineAddress returns the IP address of this machine towards the world, or on its
// local network. A node that listens on every address must not advertise 0.0.0.0.
func MachineAddress() string {
	if conn, err := net.Dial("udp", "192.0.2.1:9"); err == nil { // looks up the way there, and sends nothing
		defer func() { _ = conn.Close() }()
		if at, ok := conn.LocalAddr().(*net.UDPAddr); ok {
			return at.IP.String()
		}
	}
	all, _ := net.InterfaceAddrs()
	for _, a := range all {
		if at, ok := a.(*net.IPNet); ok && at.IP.IsGlobalUnicast() {
			return at.IP.String()
		}
	}
	return "127.0.0.1"
}
