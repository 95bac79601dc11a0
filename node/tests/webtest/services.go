package webtest

import (
	"context"
	"crypto/ed25519"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/care/outreach"
	"serasi/node/care/workshop"
	"serasi/node/cases/caseload"
	"serasi/node/cases/familytracing"
	"serasi/node/cases/letter"
	"serasi/node/cases/privacy"
	"serasi/node/cluster/peer"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/caselist"
	"serasi/node/office/frontdesk"
	"serasi/node/office/importexport"
	"serasi/node/office/publicrequest"
	"serasi/node/office/registers"
	"serasi/node/office/report"
	"serasi/node/office/tasklist"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/programme"
	"serasi/node/tests/featuretest"
	"serasi/node/tests/tasktest"
)

var CounterClerk = Actor(0xa4, "Loket", domain.FrontDesk)

func (r *Services) newCounter(requests *publicrequest.Service) *frontdesk.Service {
	svc, err := frontdesk.New(frontdesk.Config{
		Base:     r.Base,
		Cases:    r.Cases,
		Requests: requests,
	})
	r.OK(err)
	return svc
}

func (w *World) NewOutreach() *outreach.Service {
	nobody := func() []domain.BalaiCode { return nil }
	post, err := peerqueue.New(peerqueue.Config{
		Self:    "SRK",
		Store:   w.Store,
		Members: nobody,
		Send:    func(context.Context, domain.BalaiCode, []byte) error { return nil },
		NewID:   w.NewID,
		Clock:   w.Clock,
	})
	if err != nil {
		w.T.Fatal(err)
	}
	s, err := outreach.New(outreach.Config{
		Base:    w.Base,
		Cases:   w.Cases,
		Courier: post,
		Members: nobody,
	})
	if err != nil {
		w.T.Fatal(err)
	}
	return s
}

func (r *Services) newProposals() *programme.Service {
	proposals, err := programme.New(programme.Config{
		Base:    r.Base,
		Cases:   r.Cases,
		Letters: r.Letters,
	})
	r.OK(err)
	return proposals
}

var (
	WIB = time.FixedZone("WIB", 7*3600)

	// ani signs in, unless a test says otherwise.
	Ani        = Actor(0xa1, "Ani", domain.Worker)
	Supervisor = Actor(0xa2, "Ratna", domain.Supervisor)
	Head       = Actor(0xa3, "Kepala", domain.Head)
)

func Actor(n int, name string, role domain.Role) domain.Actor {
	id := domain.UserID(fmt.Sprintf("%x%030d", n, 0))
	return domain.Actor{User: id, Name: name, Roles: []domain.Role{role}, Unit: "anak", StepUp: true}
}

// Services are the real use cases of a balai over a store in memory.
type Services struct {
	*featuretest.Balai
	T   *testing.T
	Now time.Time
	ids atomic.Uint64

	Held error // of the ledger, which does not let this balai edit

	Releases map[domain.BalaiCode]peer.Support // of the members that are not supported

	TaskIndex *tasklist.Index
	Privacy   *privacy.Service
	Letters   *letter.Service
	Lists     *caselist.Service
	Reports   *report.Service
	Registers *registers.Service
	Directory *directory.Directory
	Partners  *partner.Register
}

func NewServices(t *testing.T) *Services {
	t.Helper()
	r := &Services{T: t, Now: Noon}
	r.openCases()
	r.openLetters()
	r.Lists = caselist.New(caselist.Config{
		Base:  r.Base,
		Cases: r.Cases,
		Tasks: r.TaskIndex,
	})
	r.Registers = registers.New(r.Base)
	var err error
	r.Reports, err = report.New(report.Config{
		Base:     r.Base,
		Spread:   importexport.WriteSheets,
		Calendar: caseload.CalendarOf,
	})
	r.OK(err)
	r.Partners, err = partner.Open(partner.Config{
		Base:    r.Base,
		Blobs:   r.Blobs,
		Cases:   r.Cases,
		Letters: r.Letters,
	})
	r.OK(err)
	places, err := peerqueue.New(peerqueue.Config{
		Self: "SRK", Store: r.Store, NewID: r.NewID, Clock: r.Clock,
		Members: func() []domain.BalaiCode { return []domain.BalaiCode{"SRK", "MGL", "GWA", "BKS"} },
		Send:    func(context.Context, domain.BalaiCode, []byte) error { return nil },
	})
	r.OK(err)
	r.Directory, err = directory.Open(directory.Config{
		Base:     r.Base,
		Files:    r.Cases,
		Gossip:   func() directory.Gossip { return nil },
		Members:  func() []domain.BalaiCode { return []domain.BalaiCode{"SRK", "MGL", "GWA", "BKS"} },
		Releases: func(code domain.BalaiCode) peer.Support { return r.Releases[code] },
		Courier:  places,
	})
	r.OK(err)
	account := domain.User{ID: Ani.User, Name: "Ani Pekerja", Roles: Ani.Roles}
	r.Put(table.Users, domain.NodeOwner, string(Ani.User), account)
	return r
}

func (r *Services) openCases() {
	r.Balai = featuretest.New(r.T, "SRK", r.Clock, func(c *caseload.Config) {
		c.NewID, c.Zone = r.NewID, WIB
		c.CheckEditable = func(domain.Case) error { return r.Held }
	})
	var err error
	r.Privacy, err = privacy.New(privacy.Config{
		Accounts:        r.Accounts,
		Shred:           r.Base.Shred,
		RemoveFromIndex: func(domain.CaseID) {},
		Zone:            WIB,
	})
	r.OK(err)
	r.TaskIndex = tasktest.IndexOver(r.Cases)
	r.Store.KeepHistory()
}

func (r *Services) openLetters() {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	var err error
	r.Letters, err = letter.New(letter.Config{
		Base:     r.Base,
		Handoffs: &FakeHandoffs{},
		Sign:     func(b []byte) []byte { return ed25519.Sign(key, b) },
		Keys: func(domain.BalaiCode) []ed25519.PublicKey {
			return []ed25519.PublicKey{key.Public().(ed25519.PublicKey)}
		},
		Name: func(code domain.BalaiCode, _ string) string { return "Sentra " + string(code) },
		Defaults: letter.Settings{
			Heads:      []letter.Letterhead{{Lines: []string{"SENTRA UJI"}, Place: "Surakarta"}},
			Numberings: []letter.Numbering{{Register: "surat", Kinds: letter.Kinds(), Pattern: "{urut}/SRK/{tahun}"}},
		},
	})
	r.OK(err)
}

func (r *Services) Clock() time.Time { return r.Now }

// NewID differs at both ends: features shorten ids from the front.
func (r *Services) NewID() string {
	n := r.ids.Add(1)
	return fmt.Sprintf("%08x%024x", n, n)
}

func (r *Services) OK(err error) {
	r.T.Helper()
	if err != nil {
		r.T.Fatal(err, domain.FieldErrors(err))
	}
}

// Put writes a row that no use case of these features writes.
func (r *Services) Put(table table.Name, owner, id string, row any) {
	r.T.Helper()
	r.OK(r.Store.Update(r.T.Context(), func(tx domain.Tx) error { return tx.Put(table, owner, id, row) }))
}

// OpenCase opens a case that ani leads.
func (r *Services) OpenCase(urgency domain.Urgency, claims ...domain.IdentityDetail) domain.Case {
	r.T.Helper()
	in := domain.Intake{Claims: claims, Urgency: urgency, Basis: domain.ByPublicTask, Lead: Ani.User}
	c, _, _, err := r.Cases.Open(r.T.Context(), Ani, in)
	r.OK(err)
	return c
}

// Advance takes a case stage by stage to a later one.
func (r *Services) Advance(c domain.Case, to domain.Stage) domain.Case {
	r.T.Helper()
	for c.Stage < to {
		var err error
		c, err = r.Cases.MoveStage(r.T.Context(), Ani, c.ID, c.Version, c.Stage+1, "menyusul", "")
		r.OK(err)
	}
	return c
}

func Stated(kind domain.DetailKind, value string) domain.IdentityDetail {
	return domain.IdentityDetail{Kind: kind, Value: value, Standing: domain.Stated}
}

func Named(name string) domain.IdentityDetail { return Stated(domain.DetailName, name) }

// newTracing has one other balai, which never says anything.
func (r *Services) newTracing() *familytracing.Service {
	both := func() []domain.BalaiCode { return []domain.BalaiCode{"SRK", "MGL"} }
	post, err := peerqueue.New(peerqueue.Config{
		Self: "SRK", Store: r.Store, Members: both, NewID: r.NewID, Clock: r.Clock,
		Send: func(context.Context, domain.BalaiCode, []byte) error { return nil },
	})
	r.OK(err)
	s, err := familytracing.New(familytracing.Config{
		Base:  r.Base,
		Cases: r.Cases, Courier: post, Members: both, Peers: struct{ peer.Fetcher }{}, // no other balai answers
		PhoneOf:          func(domain.BalaiCode) string { return "0271 000" },
		PublishStatement: func([]byte) error { return nil },
		Statements:       func() map[domain.BalaiCode][]byte { return nil },
	})
	r.OK(err)
	return s
}

func (r *Services) newWorkshop() *workshop.Service {
	post, err := peerqueue.New(peerqueue.Config{
		Self:    "SRK",
		Store:   r.Store,
		Members: func() []domain.BalaiCode { return []domain.BalaiCode{"SRK", "MGL"} },
		Send:    func(context.Context, domain.BalaiCode, []byte) error { return nil },
		NewID:   r.NewID,
		Clock:   r.Clock,
	})
	r.OK(err)
	s, err := workshop.New(workshop.Config{
		Base:    r.Base,
		Cases:   r.Cases,
		Courier: post,
	})
	r.OK(err)
	r.Directory.AddSource(s.Describe)
	return s
}

// Fail answers every question to the access check with err, or only those about some actions. nil ends that.
func (r *Services) Fail(err error, only ...domain.Action) {
	r.Authorizer.Refuse = func(_ domain.Actor, act domain.Action, _ *domain.Case) error {
		if len(only) > 0 && !slices.Contains(only, act) {
			return nil
		}
		return err
	}
}

// NewImports returns a service that does no work in the background.
func (r *Services) NewImports() *importexport.Service {
	imports, err := importexport.New(importexport.Config{
		Base:            r.Base,
		Cases:           r.Cases,
		Files:           r.Blobs,
		FindDuplicates:  func(domain.Person, int) []caseload.Match { return nil },
		RemoveFromIndex: func(domain.CaseID) {},
		ExportCase:      r.Cases.Export,
		Report:          r.Reports.Get,
		ServedCases:     r.Reports.Served,
	})
	r.OK(err)
	return imports
}
