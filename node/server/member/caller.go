package member

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"serasi/federation/link"
	"serasi/federation/rpc"
	"serasi/node/domain"
	"serasi/node/server/datadir"
)

// A Caller connects a machine that is being restored to the members.
type Caller struct {
	Members []domain.BalaiCode
	// Hindered, if set, is told when the officers cannot approve for lack of a majority.
	Hindered func(error)

	cfg      datadir.Config
	endpoint *link.Endpoint
	client   *rpc.Client
}

// Call opens a Caller with the keys of id, for the members that id was introduced to. Nobody can dial it.
func Call(cfg datadir.Config, id datadir.Identity) (*Caller, error) {
	f := datadir.Unopened(cfg)
	f.Config.Listen = "127.0.0.1:0"
	endpoint, err := listen(f, id, link.NewRegistry())
	if err != nil {
		return nil, err
	}
	return newCaller(cfg, endpoint, id.Introduced)
}

// Call opens a Caller with the keys of the applicant. That of a stand-in listens at cfg.Listen, and relays
// between the members until it is closed.
func (a Applicant) Call(cfg datadir.Config) (*Caller, error) {
	standIn := a.invitation().StandIn
	if standIn == nil {
		return Call(cfg, a.ID)
	}
	registry, err := link.PinnedRegistry(standIn.Members)
	if err != nil {
		return nil, err
	}
	conf, err := portConfig(datadir.Unopened(cfg), a.ID, registry)
	if err != nil {
		return nil, err
	}
	conf.StandIn = true
	endpoint, err := link.Listen(conf)
	if err != nil {
		return nil, fmt.Errorf("open the port between balai: %w", err)
	}
	endpoint.SetOffer(link.Offer{Calls: true, ControlConns: true, PerDay: carryPerDay})
	return newCaller(cfg, endpoint, a.ID.Introduced)
}

func newCaller(cfg datadir.Config, endpoint *link.Endpoint, members []datadir.Peer) (*Caller, error) {
	c := &Caller{cfg: cfg, endpoint: endpoint, client: rpc.NewClient(endpoint, "")}
	if len(members) == 0 {
		return c, nil
	}
	if err := c.introduce(members); err != nil {
		return nil, errors.Join(err, c.Close())
	}
	return c, nil
}

// introduce replaces the members.
func (c *Caller) introduce(members []datadir.Peer) error {
	var others anyRelay
	c.Members = nil
	for _, p := range members {
		if p.Code != c.endpoint.Self() {
			c.Members = append(c.Members, domain.BalaiCode(p.Code))
			others = append(others, p.Code)
		}
	}
	c.endpoint.SetReachabilitySource(others)
	return c.endpoint.Registry().Set(linkPeers(members))
}

func (c *Caller) standInState(s *rpc.StandIn) StandInState {
	state := StandInState{Address: s.Addr, Listen: c.cfg.Listen}
	for _, m := range s.Members {
		if c.endpoint.RelaysFor(m.ID) {
			state.Connected = append(state.Connected, m.ID)
		} else {
			state.Missing = append(state.Missing, m.ID)
		}
	}
	return state
}

// anyRelay leads to a member directly, or else through any other: without gossip nobody says who carries whom.
type anyRelay []string

func (g anyRelay) ReachabilityTo(string) link.Reachability {
	return link.Reachability{Relays: slices.Clone(g)}
}
func (anyRelay) Relays() []string       { return nil }
func (anyRelay) NoteUnreachable(string) {}

// AskBackupPeer is that of a Member.
func (c *Caller) AskBackupPeer(ctx context.Context, peer domain.BalaiCode, request []byte) ([]byte, error) {
	answer, err := c.client.AskBackupPeer(ctx, string(peer), request)
	return answer, fromPeer(err)
}

// Ping asks all members at once how far their ledger goes.
func (c *Caller) Ping(ctx context.Context) []Survivor {
	ctx, cancel := context.WithTimeout(ctx, 8*time.Second)
	defer cancel()
	all := make([]Survivor, len(c.Members))
	var asking sync.WaitGroup
	for i, code := range c.Members {
		asking.Go(func() {
			at, err := c.client.Ping(ctx, string(code))
			all[i] = Survivor{Code: string(code), Answers: err == nil, Event: at.Event}
		})
	}
	asking.Wait()
	return all
}

// Refused reports whether a member ended the last connection because it does not accept the caller's key.
func (c *Caller) Refused() bool {
	return slices.ContainsFunc(c.Members, func(code domain.BalaiCode) bool { return c.endpoint.RejectsOurKey(string(code)) })
}

// Close ends all calls.
func (c *Caller) Close() error { return errors.Join(c.client.Close(), c.endpoint.Close()) }
