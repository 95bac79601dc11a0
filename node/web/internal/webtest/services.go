package webtest

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"iter"
	"log/slog"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/caseworktest"
	"serasi/node/casework/table"
	"serasi/node/counter"
	"serasi/node/courier"
	"serasi/node/directory"
	"serasi/node/exchange"
	"serasi/node/internal/caselist"
	"serasi/node/letter"
	"serasi/node/outreach"
	"serasi/node/partner"
	"serasi/node/peer"
	"serasi/node/programme"
	"serasi/node/report"
	"serasi/node/request"
	"serasi/node/room"
	"serasi/node/search"
	"serasi/node/tracing"
	"serasi/node/waits"
	"serasi/node/workshop"
)

var CounterClerk = Actor(0xa4, "Loket", casework.FrontDesk)

func (r *Services) newCounter(requests *request.Service) *counter.Service {
	svc, err := counter.New(counter.Config{
		Base: room.Base{
			Guard: casework.Guard{Store: r.Store, Gate: r.Gate, Trail: noTrail{}},
			Zone:  WIB,
			Clock: r.Clock,
			Shred: func(context.Context, ...string) error { return nil },
		},
		Cases:    r.Cases,
		Requests: requests,
	})
	r.OK(err)
	return svc
}

func (w *World) NewOutreach() *outreach.Service {
	nobody := func() []casework.BalaiCode { return nil }
	post, err := courier.New(courier.Config{
		Self:    "SRK",
		Store:   w.Store,
		Members: nobody,
		Tell:    func(context.Context, casework.BalaiCode, []byte) error { return nil },
		NewID:   w.NewID,
		Clock:   w.Clock,
	})
	if err != nil {
		w.T.Fatal(err)
	}
	s, err := outreach.New(outreach.Config{
		Base: room.Base{
			Guard: casework.Guard{Store: w.Store, Gate: access.Gate{Clock: w.Clock}, Trail: access.Trail{Clock: w.Clock}},
			Balai: "SRK",
			Zone:  WIB,
			Clock: w.Clock,
			NewID: w.NewID,
			Shred: func(context.Context, ...string) error { return nil },
		},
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
		Base: room.Base{
			Guard: casework.Guard{Store: r.Store, Gate: r.Gate, Trail: access.Trail{Clock: r.Clock}},
			Balai: "SRK", Clock: r.Clock, Zone: WIB, NewID: r.NewID,
		},
		Cases:   r.Cases,
		Letters: r.Letters,
	})
	r.OK(err)
	return proposals
}

var (
	WIB = time.FixedZone("WIB", 7*3600)

	// ani signs in, unless a test says otherwise.
	Ani        = Actor(0xa1, "Ani", casework.Worker)
	Supervisor = Actor(0xa2, "Ratna", casework.Supervisor)
	Head       = Actor(0xa3, "Kepala", casework.Head)
)

func Actor(n int, name string, role casework.Role) casework.Actor {
	id := casework.UserID(fmt.Sprintf("%x%030d", n, 0))
	return casework.Actor{User: id, Name: name, Roles: []casework.Role{role}, Unit: "anak", StepUp: true}
}

// Services are the real use cases of a balai over a store in memory.
type Services struct {
	T     *testing.T
	Now   time.Time
	ids   atomic.Uint64
	Store *caseworktest.Store
	Gate  *gate

	Cases     *caseload.Cases
	Waits     *waits.Index
	people    *access.Privacy
	Letters   *letter.Service
	Lists     *caselist.Service
	Reports   *report.Service
	Directory *directory.Directory
	Partners  *partner.Register
}

func NewServices(t *testing.T) *Services {
	t.Helper()
	r := &Services{T: t, Now: Noon, Store: &caseworktest.Store{}, Gate: &gate{}}
	guard := casework.Guard{Store: r.Store, Gate: r.Gate, Trail: access.Trail{Clock: r.Clock}}
	r.openCases()
	r.openLetters(guard)
	r.Lists = caselist.New(caselist.Config{
		Base:  room.Base{Guard: guard, Clock: r.Clock, NewID: r.NewID, Balai: "SRK", Zone: WIB},
		Cases: r.Cases,
		Tasks: r.Waits,
	})
	var err error
	r.Reports, err = report.New(report.Config{
		Base: room.Base{
			Guard: guard,
			Clock: r.Clock, Balai: "SRK", Zone: WIB,
		},
		Spread:   exchange.WriteSheets,
		Calendar: caseload.CalendarOf,
	})
	r.OK(err)
	r.Partners, err = partner.Open(partner.Config{
		Base: room.Base{
			Guard: guard,
			Balai: "SRK",
			Zone:  WIB,
			Clock: r.Clock,
			NewID: r.NewID,
		},
		Cases:   r.Cases,
		Letters: r.Letters,
	})
	r.OK(err)
	places, err := courier.New(courier.Config{
		Self: "SRK", Store: r.Store, NewID: r.NewID, Clock: r.Clock,
		Members: func() []casework.BalaiCode { return []casework.BalaiCode{"SRK", "MGL", "GWA", "BKS"} },
		Tell:    func(context.Context, casework.BalaiCode, []byte) error { return nil },
	})
	r.OK(err)
	r.Directory, err = directory.Open(directory.Config{
		Base: room.Base{
			Guard: guard,
			Balai: "SRK", NewID: r.NewID, Clock: r.Clock, Zone: time.UTC, Log: slog.New(slog.DiscardHandler),
		},
		Files:   r.Cases,
		Gossip:  func() directory.Gossip { return nil },
		Members: func() []casework.BalaiCode { return []casework.BalaiCode{"SRK", "MGL", "GWA", "BKS"} },
		Older:   func(code casework.BalaiCode) bool { return code == "GWA" },
		Courier: places,
	})
	r.OK(err)
	account := casework.User{ID: Ani.User, Name: "Ani Pekerja", Roles: Ani.Roles}
	r.Put(table.Users, casework.NodeOwner, string(Ani.User), account)
	return r
}

func (r *Services) openCases() {
	accounts, err := access.New(access.Config{Store: r.Store, Clock: r.Clock})
	r.OK(err)
	r.people, err = access.NewPrivacy(access.PrivacyConfig{
		Accounts: accounts,
		Shred:    func(context.Context, ...string) error { return nil },
		Forget:   func(casework.CaseID) {},
		Zone:     WIB,
	})
	r.OK(err)
	r.Cases, err = caseload.New(caseload.Config{
		Base: room.Base{
			Guard: casework.Guard{Store: r.Store, Gate: r.Gate, Trail: noTrail{}},
			Clock: r.Clock, NewID: r.NewID, Balai: "SRK", Zone: WIB,
		},
		Index: finder{search.New()}, Blobs: Pile{}, Tell: accounts.TellLead, Lets: func(casework.Case) error { return r.Gate.Held },
	})
	r.OK(err)
	r.Waits = waits.Over(r.Cases)
	r.Store.Wrote = r.Waits.Wrote
	r.OK(r.Cases.Rebuild(r.T.Context(), nil))
}

func (r *Services) openLetters(guard casework.Guard) {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	var err error
	r.Letters, err = letter.New(letter.Config{
		Base:     room.Base{Balai: "SRK", Zone: WIB, Guard: guard, Clock: r.Clock, NewID: r.NewID},
		Handoffs: &FakeHandoffs{},
		Sign:     func(b []byte) []byte { return ed25519.Sign(key, b) },
		Keys: func(casework.BalaiCode) []ed25519.PublicKey {
			return []ed25519.PublicKey{key.Public().(ed25519.PublicKey)}
		},
		Name: func(code casework.BalaiCode, _ string) string { return "Sentra " + string(code) },
		Defaults: letter.Settings{
			Heads:      []letter.Letterhead{{Lines: []string{"SENTRA UJI"}, Place: "Surakarta"}},
			Numberings: []letter.Numbering{{Register: "surat", Kinds: letter.Kinds(), Pattern: "{urut}/SRK/{tahun}"}},
		},
	})
	r.OK(err)
}

func (r *Services) Clock() time.Time { return r.Now }

// NewID differs at both ends: rooms shorten ids from the front.
func (r *Services) NewID() string {
	n := r.ids.Add(1)
	return fmt.Sprintf("%08x%024x", n, n)
}

func (r *Services) OK(err error) {
	r.T.Helper()
	if err != nil {
		r.T.Fatal(err, casework.Faults(err))
	}
}

// Put writes a row that no use case of these rooms writes.
func (r *Services) Put(table table.Name, owner, id string, row any) {
	r.T.Helper()
	r.OK(r.Store.Update(r.T.Context(), func(tx casework.Tx) error { return tx.Put(table, owner, id, row) }))
}

// OpenCase opens a case that ani leads.
func (r *Services) OpenCase(urgency casework.Urgency, claims ...casework.Claim) casework.Case {
	r.T.Helper()
	in := casework.Intake{Claims: claims, Urgency: urgency, Basis: casework.ByPublicTask, Lead: Ani.User}
	c, _, _, err := r.Cases.Open(r.T.Context(), Ani, in)
	r.OK(err)
	return c
}

// Advance takes a case stage by stage to a later one.
func (r *Services) Advance(c casework.Case, to casework.Stage) casework.Case {
	r.T.Helper()
	for c.Stage < to {
		var err error
		c, err = r.Cases.MoveStage(r.T.Context(), Ani, c.ID, c.Version, c.Stage+1, "menyusul", "")
		r.OK(err)
	}
	return c
}

func Stated(kind casework.ClaimKind, value string) casework.Claim {
	return casework.Claim{Kind: kind, Value: value, Standing: casework.Stated}
}

func Named(name string) casework.Claim { return Stated(casework.ClaimName, name) }

// gate lets everybody do everything until a test says otherwise.
type gate struct {
	Real    bool                       // the permission table decides
	May     func(casework.Action) bool // nil: everything
	Hidden  casework.Secrecy           // the group that nobody has the grant for
	Failure error                      // the answer to every question
	Refuse  error                      // the answer to whoever adds to a case
	Held    error                      // of the ledger, which does not let this balai edit
}

func (g *gate) Check(tx casework.Tx, by casework.Actor, act casework.Action, c *casework.Case) error {
	switch {
	case g.Failure != nil:
		return g.Failure
	case g.Refuse != nil && act == casework.AddToCase:
		return g.Refuse
	case g.May != nil && !g.May(act):
		return casework.Forbidden.Because("your role may not do this")
	case g.Real:
		return access.Gate{}.Check(tx, by, act, c)
	}
	return nil
}

func (g *gate) MaySee(_ casework.Tx, _ casework.Actor, _ casework.Case, _ casework.Class, group casework.Secrecy) error {
	if group != "" && group == g.Hidden {
		return casework.Forbidden.Because("this part of the case needs a grant that you do not have")
	}
	return nil
}

// noTrail writes no rows, so that a test can count those of cases.
type noTrail struct{}

func (noTrail) Record(casework.Tx, casework.Line) error { return nil }
func (noTrail) OfCase(casework.CaseID, string, int) ([]casework.Line, string, error) {
	return nil, "", nil
}

// finder is the search index as caseload wants it.
type finder struct{ index *search.Index }

func (f finder) Put(e casework.Entry) error { return f.index.Add(search.Entry(e)) }

func (f finder) Load(entries iter.Seq[casework.Entry]) error {
	for e := range entries {
		if err := f.Put(e); err != nil {
			return err
		}
	}
	return nil
}

func (f finder) Find(q casework.Query) (ids []casework.CaseID) {
	for _, hit := range f.index.Find(search.Query{Text: q.Text, Limit: q.Limit}) {
		ids = append(ids, hit.ID)
	}
	return ids
}

func (f finder) List(q casework.Query) (ids []casework.CaseID, next string, err error) {
	refs, next, err := f.index.List(search.Filter{Stage: q.Stage, State: q.State, Lead: q.Lead}, q.Cursor, q.Limit)
	for _, r := range refs {
		ids = append(ids, r.ID)
	}
	return ids, next, err
}

func (f finder) Doubles(p casework.Person, limit int) (out []caseload.Match) {
	for _, d := range f.index.Doubles(search.CandidateOf(p), nil, limit) {
		out = append(out, caseload.Match{Case: d.ID, Strong: d.Band == search.Strong, Reasons: d.Reasons})
	}
	return out
}

// Pile keeps the contents of documents in a map.
type Pile map[string][]byte

func (p Pile) PutBlob(_ context.Context, owner string, r io.Reader) (string, int64, string, error) {
	content, err := io.ReadAll(r)
	if err != nil {
		return "", 0, "", err
	}
	name := fmt.Sprintf("blob%d", len(p))
	p[owner+name] = content
	sum := sha256.Sum256(content)
	return name, int64(len(content)), hex.EncodeToString(sum[:]), nil
}

func (p Pile) OpenBlob(owner, name string) (io.ReadCloser, error) {
	return io.NopCloser(bytes.NewReader(p[owner+name])), nil
}

func (p Pile) DropBlob(string) error { return nil }

// newTracing has one other balai, which never says anything.
func (r *Services) newTracing() *tracing.Service {
	both := func() []casework.BalaiCode { return []casework.BalaiCode{"SRK", "MGL"} }
	post, err := courier.New(courier.Config{
		Self: "SRK", Store: r.Store, Members: both, NewID: r.NewID, Clock: r.Clock,
		Tell: func(context.Context, casework.BalaiCode, []byte) error { return nil },
	})
	r.OK(err)
	s, err := tracing.New(tracing.Config{
		Base:  room.Base{Guard: casework.Guard{Store: r.Store, Gate: r.Gate, Trail: noTrail{}}, Balai: "SRK", Zone: WIB, Clock: r.Clock, NewID: r.NewID},
		Cases: r.Cases, Courier: post, Members: both, Peers: struct{ peer.Fetcher }{}, // no other balai answers
		Phone:  func(casework.BalaiCode) string { return "0271 000" },
		State:  func([]byte) error { return nil },
		Stated: func() map[casework.BalaiCode][]byte { return nil },
	})
	r.OK(err)
	return s
}

func (r *Services) newWorkshop() *workshop.Service {
	post, err := courier.New(courier.Config{
		Self:    "SRK",
		Store:   r.Store,
		Members: func() []casework.BalaiCode { return []casework.BalaiCode{"SRK", "MGL"} },
		Tell:    func(context.Context, casework.BalaiCode, []byte) error { return nil },
		NewID:   r.NewID,
		Clock:   r.Clock,
	})
	r.OK(err)
	s, err := workshop.New(workshop.Config{
		Base: room.Base{
			Guard: casework.Guard{Store: r.Store, Gate: r.Gate, Trail: access.Trail{Clock: r.Clock}},
			Balai: "SRK",
			Zone:  WIB,
			Clock: r.Clock,
			NewID: r.NewID,
			Shred: func(context.Context, ...string) error { return nil },
		},
		Cases:   r.Cases,
		Courier: post,
	})
	r.OK(err)
	others := r.Store.Wrote
	r.Store.Wrote = func(t table.Name, owner, id string) {
		others(t, owner, id)
		s.Wrote(t, owner, id)
	}
	r.Directory.AddSource(s.Describe)
	return s
}
