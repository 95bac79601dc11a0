package nodetest

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/cases/caseload"
	"serasi/node/client"
	"serasi/node/cluster/health"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/platform/loop"
	"serasi/node/platform/store"
	"serasi/node/server/datadir"
)

// Balai is one node under test, as one test sees it.
type Balai struct {
	c *Cluster
	*balaiState
}

// balaiState is what all views of one node have in common.
type balaiState struct {
	Code string
	Dir  string
	Way  string // how it is reached, as it was told when it joined

	config datadir.Config
	first  string               // code for the first account
	review bool                 // the next Start passes the review
	node   *process             // nil while it is stopped
	life   atomic.Pointer[life] // the last one
	ghost  atomic.Bool          // killed, and still to be taken out of this process

	isReverted    bool        // it has the Raft id of an image, so a voter may remember a later state of it
	reviewsRevert atomic.Bool // see PutBack
	reviewing     loop.Mutex  // held during reviewRevert

	cancel context.CancelFunc
	ended  chan error
	http   http.Client
	tokens sync.Map // role or login -> bearer

	clockOffset atomic.Int64 // a time.Duration

	moments map[string]func() // point -> what happens there; guarded by Cluster.trapMu
}

const password = "kata sandi untuk uji"

// people are the accounts of each balai under test, by short role. The head comes last:
// from then on some accounts take two people.
var people = []struct {
	login  string
	role   domain.Role
	scopes []string
}{
	{"worker", domain.Worker, []string{"read", "write", "handoff"}},
	{"desk", domain.FrontDesk, []string{"read", "write"}},
	{"dpo", domain.DPO, []string{"read"}},
	{"supervisor", domain.Supervisor, []string{"read", "write", "handoff"}},
	{"head", domain.Head, []string{"read", "write", "handoff", "stepup"}},
}

// makePeople claims the first account and makes one for each role.
func (b *Balai) makePeople() {
	b.c.T.Helper()
	_, err := b.As("").ClaimFirst(background, client.ClaimFirstInput{Code: b.first, Login: "admin", Password: password})
	b.require("claim the first account", err)
	b.tokens.Store("admin", b.token("admin", []string{"read", "node"}))
	for _, p := range people {
		b.Hire(p.login, p.role, p.scopes...)
	}
}

func (b *Balai) token(login string, scopes []string) string {
	b.c.T.Helper()
	in := client.CreateTokenInput{Login: login, Password: password, Label: "uji", Scopes: scopes}
	out, err := b.As("").CreateToken(background, in)
	b.require("make a token for "+login, err)
	return out.Token
}

// Status is the node's own view of itself.
func (b *Balai) Status() (s staffapi.Status, err error) {
	s, err = convert[staffapi.Status](b.As("admin").NodeStatus(background))
	if _, known := b.tokens.Load("admin"); err != nil && !known { // before there are accounts
		node, release := b.node.hold()
		defer release()
		return node.Status(context.Background())
	}
	return s, err
}

// Checkup returns the node's health checks, without a REST call.
func (b *Balai) Checkup() health.Checkup {
	node, release := b.node.hold()
	defer release()
	return node.Checkup(context.Background())
}

// StoreStats returns what the store of the running node has done.
func (b *Balai) StoreStats() store.Stats {
	node, release := b.node.hold()
	defer release()
	return node.StoreStats()
}

// Adjust changes the settings of a balai that has stopped.
func (b *Balai) Adjust(f func(*datadir.Config)) { f(&b.config) }

// StopCarrying makes a running balai pass nothing on, so that a line which is cut stays so.
func (b *Balai) StopCarrying() {
	b.c.T.Helper()
	b.config.NoCarry = true
	b.require("stop carrying", b.applyConfig())
}

// SetDiskFull makes a running balai behave as on a nearly full disk, or gives it room again.
func (b *Balai) SetDiskFull(isFull bool) {
	b.c.T.Helper()
	b.config.Tuning.MinFree = 1
	if isFull {
		b.config.Tuning.MinFree = 1 << 62
	}
	b.require("change the limit of the disk", b.applyConfig())
}

func (b *Balai) applyConfig() error {
	node, release := b.node.hold()
	defer release()
	cfg := b.config
	cfg.Point = b.node.config.Point
	b.node.config = cfg
	return node.Adjust(cfg)
}

func (b *Balai) members() (all []membership.Member) {
	if out, err := convert[client.Page[membership.Member]](b.As("admin").ListMembers(background)); err == nil {
		return out.Items
	}
	node, release := b.node.hold()
	defer release()
	list, err := node.Members(context.Background())
	if err != nil {
		return nil
	}
	return list
}

// Member is what this balai knows of a member; a zero one if nothing.
func (b *Balai) Member(code string) (m membership.Member) {
	for _, one := range b.members() {
		if string(one.Code) == code {
			return one
		}
	}
	return m
}

func (b *Balai) activeMembers() (n int) {
	for _, m := range b.members() {
		if m.Standing == "active" {
			n++
		}
	}
	return n
}

// seated reports whether so many vote, by the ledger and by raft, which follows a moment later.
func (b *Balai) seated(seats int) bool {
	var voters []*Balai
	for _, m := range b.members() {
		if m.Voter {
			voters = append(voters, b.c.Of(string(m.Code)))
		}
	}
	return len(voters) == seats && !slices.ContainsFunc(voters, func(v *Balai) bool {
		s, err := v.Status()
		return err != nil || s.Raft.Voters != seats
	})
}

func usualIntake(name string) client.IntakeInput {
	return client.IntakeInput{
		Urgency: "normal",
		Basis:   "vital interest",
		Claims:  []client.ClaimInput{{Kind: "name", Value: name, Standing: "stated"}},
	}
}

// Open opens a case and returns it. more is nil, or says what differs from a usual case:
// as a client.IntakeInput, or as a map.
func (b *Balai) Open(name string, more any) domain.Case {
	b.c.T.Helper()
	in := b.merge(usualIntake(name), more)
	var out struct{ Case domain.Case }
	b.Must("worker", http.MethodPost, "/cases", in, &out)
	b.c.keep(paper{of: out.Case.Handle, at: b.Code, opened: out.Case.ID})
	return out.Case
}

// Case reads a case as the head.
func (b *Balai) Case(id domain.CaseID) (caseload.Overview, error) {
	return convert[caseload.Overview](b.As("head").GetCase(background, string(id)))
}

// Offer offers a case to another balai. more is nil, a client.Terms or a map, as for Open.
func (b *Balai) Offer(id domain.CaseID, to string, more any) referral.Handoff {
	b.c.T.Helper()
	var h referral.Handoff
	var err error
	b.c.WaitFor("a file that stays as it was packed", func() bool { // letters and late words follow a case that has just come
		h, err = b.TryOffer(id, to, more)
		if err == nil {
			return true
		}
		isToldToRepeat := strings.Contains(err.Error(), "offer it again") || strings.Contains(err.Error(), "does not know all members yet")
		return !isToldToRepeat
	})
	if err != nil {
		b.c.T.Fatalf("%s offers to %s: %v", b.Code, to, err)
	}
	return h
}

// TryOffer is Offer that may fail.
func (b *Balai) TryOffer(id domain.CaseID, to string, more any) (h referral.Handoff, err error) {
	if err = b.Do("head", http.MethodPost, "/cases/"+string(id)+"/transfers", b.merge(usualTerms(to), more), &h); err == nil {
		b.c.keep(paper{at: b.Code, offer: h.ID})
	}
	return h, err
}

// OfferGroup offers several cases under one letter; the handoffs come back in
// the order of the cases.
func (b *Balai) OfferGroup(ids []domain.CaseID, to string, more any) []referral.Handoff {
	b.c.T.Helper()
	in := b.merge(usualTerms(to), more)
	in["kind"], in["cases"] = referral.Transfer, ids
	var out struct{ Handoffs []referral.Handoff }
	b.Must("head", http.MethodPost, "/groups", in, &out)
	for _, h := range out.Handoffs {
		b.c.keep(paper{at: b.Code, offer: h.ID})
	}
	return out.Handoffs
}

func usualTerms(to string) client.Terms {
	return client.Terms{To: to, Reason: "uji", Wanted: "fisioterapi", Basis: "vital interest", BasisWhy: "darurat"}
}

// Act takes a step of a handoff as the head. in is nil, a client.Said or a map.
func (b *Balai) Act(id domain.HandoffID, act string, in any) {
	b.c.T.Helper()
	var err error
	b.c.WaitFor("the answer to the step before", func() bool {
		err = b.TryAct(id, act, in)
		return err == nil || !strings.Contains(err.Error(), "wait for its answer")
	})
	if err != nil {
		b.c.T.Fatalf("%s: %s: %v", b.Code, act, err)
	}
}

// TryAct is Act that may fail.
func (b *Balai) TryAct(id domain.HandoffID, act string, in any) error {
	return b.Do("head", http.MethodPost, "/handoffs/"+string(id)+"/"+act, b.merge(in), nil)
}

// Handoff reads a handoff as the head; a zero one if it is not known here.
func (b *Balai) Handoff(id domain.HandoffID) (h referral.Handoff) {
	h, _ = convert[referral.Handoff](b.As("head").GetHandoff(background, string(id)))
	return h
}

// WaitStage waits until a handoff stands at a stage here.
func (b *Balai) WaitStage(id domain.HandoffID, stage string) {
	b.c.T.Helper()
	b.c.WaitFor(fmt.Sprintf("%s to see the handoff %s", b.Code, stage), func() bool { return b.Handoff(id).Stage == stage })
}

// WaitPacket waits until the whole file of a handoff is here.
func (b *Balai) WaitPacket(id domain.HandoffID) {
	b.c.T.Helper()
	b.c.WaitFor(b.Code+" to have the file", func() bool { return b.Handoff(id).Packet == "here" })
}

// SetClock moves the node's wall clock.
func (b *Balai) SetClock(by time.Duration) {
	b.clockOffset.Store(int64(by))
}
