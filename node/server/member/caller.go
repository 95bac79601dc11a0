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

	cfg    datadir.Config
	port   *link.Port
	client *rpc.Client
}

// Call opens a Caller with the keys of id, for the members that id was introduced to. Nobody can dial it.
func Call(cfg datadir.Config, id datadir.Identity) (*Caller, error) {
	f := datadir.Unopened(cfg)
	f.Config.Listen = "127.0.0.1:0"
	port, err := listen(f, id, link.NewRegistry())
	if err != nil {
		return nil, err
	}
	return newCaller(cfg, port, id.Introduced)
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
	port, err := link.Listen(conf)
	if err != nil {
		return nil, fmt.Errorf("open the port between balai: %w", err)
	}
	port.SetOffer(link.Offer{Calls: true, Lines: true, PerDay: carryPerDay})
	return newCaller(cfg, port, a.ID.Introduced)
}

func newCaller(cfg datadir.Config, port *link.Port, members []datadir.Peer) (*Caller, error) {
	c := &Caller{cfg: cfg, port: port, client: rpc.NewClient(port, "")}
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
	var others anyCarrier
	c.Members = nil
	for _, p := range members {
		if p.Code != c.port.Self() {
			c.Members = append(c.Members, domain.BalaiCode(p.Code))
			others = append(others, p.Code)
		}
	}
	c.port.SetGuide(others)
	return c.port.Registry().Set(linkPeers(members))
}

func (c *Caller) standInState(s *rpc.StandIn) StandInState {
	state := StandInState{Address: s.Addr, Listen: c.cfg.Listen}
	for _, m := range s.Members {
		if c.port.RelaysFor(m.ID) {
			state.Connected = append(state.Connected, m.ID)
		} else {
			state.Missing = append(state.Missing, m.ID)
		}
	}
	return state
}

// anyCarrier leads to a member directly, or else through any other: without gossip nobody says who carries whom.
type anyCarrier []string

func (g anyCarrier) WayTo(string) link.Way { return link.Way{Carriers: slices.Clone(g)} }
func (anyCarrier) Carriers() []string      { return nil }
func (anyCarrier) Missed(string)           {}

// AskKeeper is that of a Member.
func (c *Caller) AskKeeper(ctx context.Context, keeper domain.BalaiCode, request []byte) ([]byte, error) {
	answer, err := c.client.AskKeeper(ctx, string(keeper), request)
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
	return slices.ContainsFunc(c.Members, func(code domain.BalaiCode) bool { return c.port.Refuses(string(code)) })
}

// Close ends all calls.
func (c *Caller) Close() error { return errors.Join(c.client.Close(), c.port.Close()) }
