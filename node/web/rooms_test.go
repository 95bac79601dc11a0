package web_test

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
	"serasi/node/courier"
	"serasi/node/directory"
	"serasi/node/exchange"
	"serasi/node/letter"
	"serasi/node/partner"
	"serasi/node/report"
	"serasi/node/room"
	"serasi/node/search"
	"serasi/node/waits"
)

var (
	wib = time.FixedZone("WIB", 7*3600)

	// ani signs in, unless a test says otherwise.
	ani        = actor(0xa1, "Ani", casework.Worker)
	supervisor = actor(0xa2, "Ratna", casework.Supervisor)
	head       = actor(0xa3, "Kepala", casework.Head)
)

func actor(n int, name string, role casework.Role) casework.Actor {
	id := casework.UserID(fmt.Sprintf("%x%030d", n, 0))
	return casework.Actor{User: id, Name: name, Roles: []casework.Role{role}, Unit: "anak", StepUp: true}
}

// rooms are the real use cases of a balai over a store in memory.
type rooms struct {
	t     *testing.T
	now   time.Time
	ids   atomic.Uint64
	shelf *caseworktest.Store
	gate  *gate

	load      *caseload.Cases
	waits     *waits.Index
	people    *access.Privacy
	letters   *letter.Service
	reports   *report.Service
	directory *directory.Directory
	partners  *partner.Register
}

func newRooms(t *testing.T) *rooms {
	t.Helper()
	r := &rooms{t: t, now: noon, shelf: &caseworktest.Store{}, gate: &gate{}}
	guard := casework.Guard{Store: r.shelf, Gate: r.gate, Trail: access.Trail{Clock: r.clock}}
	r.openCases()
	r.openLetters(guard)
	var err error
	r.reports, err = report.New(report.Config{
		Base: room.Base{
			Guard: guard,
			Clock: r.clock, Balai: "SRK", Zone: wib,
		},
		Spread:   exchange.WriteSheets,
		Calendar: caseload.CalendarOf,
	})
	r.ok(err)
	r.partners, err = partner.Open(partner.Config{
		Base: room.Base{
			Guard: guard,
			Balai: "SRK",
			Zone:  wib,
			Clock: r.clock,
			NewID: r.newID,
		},
		Cases:   r.load,
		Letters: r.letters,
	})
	r.ok(err)
	places, err := courier.New(courier.Config{
		Self: "SRK", Store: r.shelf, NewID: r.newID, Clock: r.clock,
		Members: func() []casework.BalaiCode { return []casework.BalaiCode{"SRK", "MGL", "GWA", "BKS"} },
		Tell:    func(context.Context, casework.BalaiCode, []byte) error { return nil },
	})
	r.ok(err)
	r.directory, err = directory.Open(directory.Config{
		Base: room.Base{
			Guard: guard,
			Balai: "SRK", NewID: r.newID, Clock: r.clock, Zone: time.UTC, Log: slog.New(slog.DiscardHandler),
		},
		Files:   r.load,
		Gossip:  func() directory.Gossip { return nil },
		Members: func() []casework.BalaiCode { return []casework.BalaiCode{"SRK", "MGL", "GWA", "BKS"} },
		Older:   func(code casework.BalaiCode) bool { return code == "GWA" },
		Courier: places,
	})
	r.ok(err)
	account := casework.User{ID: ani.User, Name: "Ani Pekerja", Roles: ani.Roles}
	r.put(table.Users, casework.NodeOwner, string(ani.User), account)
	return r
}

func (r *rooms) openCases() {
	accounts, err := access.New(access.Config{Store: r.shelf, Clock: r.clock})
	r.ok(err)
	r.people, err = access.NewPrivacy(access.PrivacyConfig{
		Accounts: accounts,
		Shred:    func(context.Context, ...string) error { return nil },
		Forget:   func(casework.CaseID) {},
		Zone:     wib,
	})
	r.ok(err)
	r.load, err = caseload.New(caseload.Config{
		Base: room.Base{
			Guard: casework.Guard{Store: r.shelf, Gate: r.gate, Trail: noTrail{}},
			Clock: r.clock, NewID: r.newID, Balai: "SRK", Zone: wib,
		},
		Index: finder{search.New()}, Blobs: pile{}, Tell: accounts.TellLead, Lets: func(casework.Case) error { return r.gate.held },
	})
	r.ok(err)
	r.waits = waits.Over(r.load)
	r.shelf.Wrote = r.waits.Wrote
	r.ok(r.load.Rebuild(r.t.Context(), nil))
}

func (r *rooms) openLetters(guard casework.Guard) {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	var err error
	r.letters, err = letter.New(letter.Config{
		Base:     room.Base{Balai: "SRK", Zone: wib, Guard: guard, Clock: r.clock, NewID: r.newID},
		Handoffs: &tray{},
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
	r.ok(err)
}

func (r *rooms) clock() time.Time { return r.now }

// newID differs at both ends: rooms shorten ids from the front.
func (r *rooms) newID() string {
	n := r.ids.Add(1)
	return fmt.Sprintf("%08x%024x", n, n)
}

func (r *rooms) ok(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatal(err, casework.Faults(err))
	}
}

// put writes a row that no use case of these rooms writes.
func (r *rooms) put(table table.Name, owner, id string, row any) {
	r.t.Helper()
	r.ok(r.shelf.Update(r.t.Context(), func(tx casework.Tx) error { return tx.Put(table, owner, id, row) }))
}

// open opens a case that ani leads.
func (r *rooms) open(urgency casework.Urgency, claims ...casework.Claim) casework.Case {
	r.t.Helper()
	in := casework.Intake{Claims: claims, Urgency: urgency, Basis: casework.ByPublicTask, Lead: ani.User}
	c, _, _, err := r.load.Open(r.t.Context(), ani, in)
	r.ok(err)
	return c
}

// advance takes a case stage by stage to a later one.
func (r *rooms) advance(c casework.Case, to casework.Stage) casework.Case {
	r.t.Helper()
	for c.Stage < to {
		var err error
		c, err = r.load.MoveStage(r.t.Context(), ani, c.ID, c.Version, c.Stage+1, "menyusul", "")
		r.ok(err)
	}
	return c
}

func stated(kind casework.ClaimKind, value string) casework.Claim {
	return casework.Claim{Kind: kind, Value: value, Standing: casework.Stated}
}

func named(name string) casework.Claim { return stated(casework.ClaimName, name) }

// gate lets everybody do everything until a test says otherwise.
type gate struct {
	real    bool                       // the permission table decides
	may     func(casework.Action) bool // nil: everything
	hidden  casework.Secrecy           // the group that nobody has the grant for
	failure error                      // the answer to every question
	refuse  error                      // the answer to whoever adds to a case
	held    error                      // of the ledger, which does not let this balai edit
}

func (g *gate) Check(tx casework.Tx, by casework.Actor, act casework.Action, c *casework.Case) error {
	switch {
	case g.failure != nil:
		return g.failure
	case g.refuse != nil && act == casework.AddToCase:
		return g.refuse
	case g.may != nil && !g.may(act):
		return casework.Forbidden.Because("your role may not do this")
	case g.real:
		return access.Gate{}.Check(tx, by, act, c)
	}
	return nil
}

func (g *gate) MaySee(_ casework.Tx, _ casework.Actor, _ casework.Case, _ casework.Class, group casework.Secrecy) error {
	if group != "" && group == g.hidden {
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

// pile keeps the contents of documents in a map.
type pile map[string][]byte

func (p pile) PutBlob(_ context.Context, owner string, r io.Reader) (string, int64, string, error) {
	content, err := io.ReadAll(r)
	if err != nil {
		return "", 0, "", err
	}
	name := fmt.Sprintf("blob%d", len(p))
	p[owner+name] = content
	sum := sha256.Sum256(content)
	return name, int64(len(content)), hex.EncodeToString(sum[:]), nil
}

func (p pile) OpenBlob(owner, name string) (io.ReadCloser, error) {
	return io.NopCloser(bytes.NewReader(p[owner+name])), nil
}

func (p pile) DropBlob(string) error { return nil }
