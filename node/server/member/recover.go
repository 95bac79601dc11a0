package member

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"serasi/federation"
	"serasi/federation/link"
	"serasi/federation/rpc"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/platform/loop"
	"serasi/node/server/datadir"
	"serasi/replication"
	"serasi/replication/ledger"
)

// A Recovery describes what Recover would do when most voters are lost: how far the
// ledger reaches here, who else answers, and which open handoffs may have gone further
// at the lost balai.
type Recovery struct {
	membership.Motion
	Term     uint64     `json:"term"`  // of the last entry of the log here
	Last     uint64     `json:"last"`  // the last entry; of all survivors the highest term, then the highest entry, goes first
	Event    uint64     `json:"event"` // the last event here
	Unheard  uint64     `json:"unheard,omitempty"`
	Future   uint64     `json:"future,omitempty"` // entries that are left out, because this clock says that their time has not come
	Time     time.Time  `json:"time"`             // of that event
	Members  []Survivor `json:"members"`
	Handoffs []Affected `json:"handoffs"`
}

// A Survivor is another member, and whether its node answers.
type Survivor struct {
	Code    string `json:"code"`
	Voter   bool   `json:"voter"`
	Answers bool   `json:"answers"`
	Event   uint64 `json:"event,omitempty"` // the last it has
	Term    uint64 `json:"term,omitempty"`  // of the last entry in its log
	Entry   uint64 `json:"entry,omitempty"` // that entry
	Address string `json:"address"`

	// Abstains says that it answers, and gives no vote: it was restored, or may have forgotten.
	Abstains bool `json:"abstains,omitempty"`
}

// Affected is a handoff that is not over.
type Affected struct {
	ID    string `json:"id"`
	Kind  string `json:"kind"`
	From  string `json:"from"`
	To    string `json:"to"`
	Stage string `json:"stage"`
}

func affected(h ledger.Handoff) Affected {
	return Affected{
		ID:    h.ID.String(),
		Kind:  h.Kind.String(),
		From:  string(h.From),
		To:    string(h.To),
		Stage: h.Stage.String(),
	}
}

// Recover begins a new group of voters with the stopped node in cfg.Dir alone, once k officers have signed its motion.
// Every other node, also one that was only cut off, returns as a new incarnation, mostly by itself. Without signatures it only
// asks the other members whether they are there, describes the recovery and changes nothing. The error is Conflict if
// the federation needs no recovery, or not at this node, and Forbidden if too few officers signed.
func Recover(ctx context.Context, cfg datadir.Config, signatures []membership.Signature) (Recovery, error) {
	var all []ledger.Approval
	for _, s := range signatures {
		a, err := approvalOf(s)
		if err != nil {
			return Recovery{}, err
		}
		all = append(all, a)
	}
	slices.SortFunc(all, func(a, b ledger.Approval) int { return slices.Compare(a.Officer[:], b.Officer[:]) })
	return datadir.Use(cfg, func(f *datadir.Folder) (Recovery, error) { return recoverLedger(ctx, f, all) })
}

func recoverLedger(ctx context.Context, f *datadir.Folder, approvals []ledger.Approval) (r Recovery, err error) {
	err = replication.Recover(ledgerConfig(f, f.ID), func(at replication.Remains, v ledger.View) (*ledger.Signed, error) {
		var body *ledger.RecoverBody
		if r, body, err = survey(ctx, f, at, v); err != nil || approvals == nil {
			return nil, err
		}
		body.Approvals = approvals
		subject := ledger.FederationSubject()
		signed, err := f.ID.SignCommand(ledger.Command{
			Act:     ledger.Recover,
			Subject: subject,
			Prev:    v.HeadFor(ledger.Recover, subject),
			Body:    body,
			Minute:  f.Clock().Unix() / 60,
		})
		return &signed, err
	})
	if err != nil && approvals != nil && r.Need > 0 && errors.Is(err, replication.ErrRefused) {
		err = errors.Join(domain.Forbidden.Because("the signatures are not those of %d officers on this recovery", r.Need), err)
	}
	if err == nil && approvals != nil {
		err = recordOffline(ctx, f, "recover")
	}
	return r, err
}

// Overrule makes the stopped node in cfg.Dir vote without the events that a member has shown it. Those events are lost
// once most voters do so. The error is Conflict if the member has shown none.
func Overrule(ctx context.Context, cfg datadir.Config, code domain.BalaiCode) error {
	_, err := datadir.Use(cfg, func(f *datadir.Folder) (struct{}, error) { return struct{}{}, overrule(ctx, f, code) })
	return err
}

func overrule(ctx context.Context, f *datadir.Folder, code domain.BalaiCode) error {
	err := replication.Overrule(ledgerConfig(f, f.ID), ledger.NodeID(code))
	if errors.Is(err, replication.ErrNoClaim) {
		return domain.Conflict.Because("%s has shown this node no events that it lacks, so there is nothing to overrule", code)
	}
	if err != nil {
		return err
	}
	return recordOffline(ctx, f, "overrule the ledger of "+string(code))
}

// survey describes what is left, and refuses what must not be recovered.
func survey(
	ctx context.Context, f *datadir.Folder, at replication.Remains, v ledger.View,
) (r Recovery, body *ledger.RecoverBody, err error) {
	state, founded := v.Realm()
	self, member := v.Member(f.ID.Code)
	if !founded || !member || self.Raft != f.ID.Raft || self.Standing != ledger.Active {
		return r, nil, domain.Conflict.Because("this node is no member in its present instance: recover at another one")
	}
	body = &ledger.RecoverBody{Survivor: f.ID.Code, Base: at.Event, BaseHash: at.Head}
	motion := v.MotionFor(ledger.Recover, ledger.FederationSubject(), ledger.ContentOf(body))
	r = Recovery{
		Motion: membership.Motion{
			Act:     ledger.Recover.String(),
			Code:    f.ID.Balai(),
			Content: motion.Content.String(),
			Hash:    motion.Hash().String(),
			Bytes:   motion.Bytes(),
			Need:    int(state.K),
			Terms:   &membership.MotionTerms{Event: at.Event, EventHash: at.Head.String()},
		},
		Term:     at.Term,
		Last:     at.Last,
		Event:    at.Event,
		Unheard:  at.Tail,
		Future:   at.Future,
		Time:     at.Time.Time(),
		Handoffs: []Affected{},
	}
	v.Handoffs(ledger.ID{}, func(h ledger.Handoff) bool {
		if !h.Stage.Ended() {
			r.Handoffs = append(r.Handoffs, affected(h))
		}
		return true
	})
	if r.Members, err = pingMembers(ctx, f, v.Members(), at.Voters); err != nil {
		return r, nil, err
	}
	return r, body, checkRecovery(r, len(at.Voters), slices.Contains(at.Voters, f.ID.Code) && !at.Abstains)
}

// checkRecovery refuses a recovery that is not needed, or not here. voters is how many Raft counts, which may
// include a member that has left or was revoked. givesVote is about this node.
func checkRecovery(r Recovery, voters int, givesVote bool) error {
	there := 0
	if givesVote {
		there++
	}
	var others []string
	for _, m := range r.Members {
		if m.Voter && m.Answers && !m.Abstains {
			there++
		}
		if m.Voter && m.Answers {
			others = append(others, m.Code)
		}
		if m.Answers && m.aheadOf(r) {
			return domain.Conflict.Because("%s has event %d, entry %d of term %d, and this node %d, %d of %d: recover there, with serasi restore",
				m.Code, m.Event, m.Entry, m.Term, r.Event, r.Last, r.Term)
		}
	}
	// A voter of release 1.1 refuses a candidate that its own configuration lacks. If it has missed a change of voters, a majority
	// may answer and still elect nobody. Stopping the others loses nothing, because none of them is ahead.
	if 2*there > voters && len(others) > 0 {
		return domain.Conflict.Because("%d of %d voters are there, which is a majority: start this node, nothing needs to be recovered. If it has run and they still elect no leader, have the nodes of %s stopped, run serasi restore here, and treat them as lost",
			there, voters, strings.Join(others, ", "))
	}
	if 2*there > voters {
		return domain.Conflict.Because("%d of %d voters are there, which is a majority: start this node, nothing needs to be recovered", there, voters)
	}
	return nil
}

// aheadOf reports whether a survivor may know a decision that this node lacks. The
// raft log counts: one more event may be one that nobody ever decided.
func (m Survivor) aheadOf(r Recovery) bool {
	if m.Term == 0 { // it names no place in Raft's log, so only its ledger counts
		return m.Event > r.Event
	}
	return m.Term > r.Term || m.Term == r.Term && m.Entry > r.Last
}

// pingMembers asks every other member where it stands, all at once.
func pingMembers(ctx context.Context, f *datadir.Folder, members []ledger.Member, voters []ledger.NodeID) (all []Survivor, err error) {
	registry := link.NewRegistry()
	var peers []link.Peer
	for _, m := range members {
		if p, known := peerOf(m); known {
			peers = append(peers, p)
		}
		votes := slices.Contains(voters, m.Code)
		isSurvivor := m.Standing == ledger.Active || m.Standing == ledger.Suspended || m.Standing == ledger.Merged && votes
		if m.Code != f.ID.Code && isSurvivor {
			all = append(all, Survivor{Code: string(m.Code), Voter: votes, Address: m.Addr})
		}
	}
	if err := registry.Set(peers); err != nil {
		return nil, fmt.Errorf("the members: %w", err)
	}
	endpoint, err := listen(f, f.ID, registry)
	if err != nil {
		return nil, err
	}
	ways := survivorsGuide{closed: map[string]bool{}, registry: registry}
	for _, e := range keptStatements(f)[federation.WayTopic] {
		way, _ := federation.ParseWay(e.Body)
		ways.closed[e.Owner] = way.Closed
	}
	endpoint.SetReachabilitySource(ways)
	endpoint.SetOffer(offerOf(f.Config)) // this may be the only survivor that they can dial
	client := rpc.NewClient(endpoint, "")
	ctx, cancel := context.WithTimeout(ctx, 8*time.Second)
	defer cancel()
	var asking sync.WaitGroup
	for i := range all {
		asking.Go(func() {
			at, err := client.Ping(ctx, all[i].Code)
			for err != nil && ways.closed[all[i].Code] && loop.Pause(ctx, time.Second/2, nil) { // it may be looking for a relay
				at, err = client.Ping(ctx, all[i].Code)
			}
			if err == nil {
				all[i].Answers, all[i].Event, all[i].Term, all[i].Entry = true, at.Event, at.Term, at.Entry
				all[i].Abstains = at.Abstains
			}
		})
	}
	asking.Wait()
	return all, errors.Join(client.Close(), endpoint.Close())
}

// survivorsGuide leads a stopped node to members that nobody can dial. Their relays may be
// among the lost, so any other member is asked.
type survivorsGuide struct {
	closed   map[string]bool
	registry *link.Registry
}

func (g survivorsGuide) ReachabilityTo(id string) (way link.Reachability) {
	way.Closed = g.closed[id]
	for _, p := range g.registry.Peers() {
		if way.Closed && !g.closed[p.ID] {
			way.Relays = append(way.Relays, p.ID)
		}
	}
	return way
}

func (survivorsGuide) Relays() []string       { return nil }
func (survivorsGuide) NoteUnreachable(string) {}
