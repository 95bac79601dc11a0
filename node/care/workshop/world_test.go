package workshop_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/care/workshop"
	"serasi/node/cases/caseload"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/staffing"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/referrals/directory"
	"serasi/node/tests/featuretest"
	"serasi/node/tests/tasktest"
)

var (
	worker    = actor("a", domain.Worker)
	therapist = actor("b", staffing.Therapist)
	teacher   = actor("c", staffing.Instructor)
	head      = actor("d", domain.Head)
)

func actor(digit string, role domain.Role) domain.Actor {
	return domain.Actor{User: domain.UserID(strings.Repeat(digit, 32)), Roles: []domain.Role{role}}
}

// A world is SRK, which makes wheelchairs in 30 days, and MGL. The node of OLD is of the
// last release.
type world struct {
	testing.TB
	ctx      context.Context
	now      time.Time
	ids      int
	srk, mgl *balai
	wire     string
	cutOff   bool
}

type balai struct {
	*world
	*workshop.Service
	cfg       workshop.Config
	store     domaintest.Store
	taskIndex *tasklist.Index
	facts     feature.Facts // reach no room until a test says so
}

type noIndex struct{ caseload.Index }

func (noIndex) Put(domain.Entry) error { return nil }

type trail struct{ domain.AuditTrail }

func (trail) Record(tx domain.Tx, line domain.AuditEntry) error {
	return access.AuditTrail{}.Record(tx, line)
}

// must is for steps that a test takes for granted.
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func newWorld(t testing.TB) *world {
	w := &world{TB: t, ctx: t.Context(), now: time.Date(2026, 3, 2, 8, 0, 0, 0, time.UTC)}
	w.srk, w.mgl = w.newBalai("SRK"), w.newBalai("MGL")
	must(w.srk.SetPromises(w.ctx, head, 0, workshop.Promises{Items: []workshop.Promise{{Device: "kursi_roda", Days: 30}}}))
	return w
}

func (w *world) clock() time.Time { return w.now }
func (w *world) pass(days int)    { w.now = w.now.AddDate(0, 0, days) }

func (w *world) newID() string {
	w.ids++
	return fmt.Sprintf("%032x", w.ids)
}

func (w *world) newBalai(self domain.BalaiCode) *balai {
	b, authorizer := &balai{world: w}, access.Authorizer{Clock: w.clock}
	b.cfg = workshop.Config{Base: featuretest.Base(self, &b.store, w.clock)}
	b.cfg.NewID, b.cfg.Zone, b.cfg.Shred = w.newID, time.UTC, b.shred
	store := domaintest.NoScans(&b.store, table.WorkOrders, table.Provisions)
	b.cfg.Guard = domain.Guard{Store: store, Authorizer: authorizer, Trail: trail{}}
	b.cfg.Cases = must(caseload.New(caseload.Config{
		Base: feature.Base{
			Guard: domain.Guard{Store: &b.store, Authorizer: authorizer, Trail: trail{}},
			Clock: w.clock, NewID: w.newID, Balai: self, Zone: time.UTC, Facts: &b.facts,
		},
		Index: noIndex{}, Blobs: struct{ caseload.Blobs }{},
	}))
	b.cfg.Courier = must(peerqueue.New(peerqueue.Config{
		Self:    self,
		Store:   store,
		Members: func() []domain.BalaiCode { return []domain.BalaiCode{"SRK", "MGL", "OLD"} },
		Send:    b.tell,
		Incarnations: func() map[domain.BalaiCode]string {
			return map[domain.BalaiCode]string{"SRK": "1", "MGL": "1", "OLD": "1"}
		},
		Running: func() time.Duration { return time.Duration(w.now.UnixNano()) },
		NewID:   w.newID,
		Clock:   w.clock,
	}))
	b.Service, b.taskIndex = must(workshop.New(b.cfg)), tasktest.IndexOver(b.cfg.Cases)
	b.store.KeepHistory()
	for _, a := range []domain.Actor{worker, therapist, head} {
		b.put(table.Users, "", string(a.User), map[string]any{"id": a.User, "roles": a.Roles, "password": "set"})
	}
	return b
}

func (b *balai) tell(ctx context.Context, to domain.BalaiCode, text []byte) error {
	if b.cutOff {
		return domain.Unavailable
	}
	b.wire += string(text)
	there := map[domain.BalaiCode]*balai{"SRK": b.srk, "MGL": b.mgl}[to]
	if there == nil {
		return domain.Invalid
	}
	return there.cfg.Courier.Hear(ctx, b.cfg.Balai, text)
}

func (b *balai) shred(_ context.Context, owners ...string) error {
	b.store.Drop(func(k domaintest.Key) bool { return slices.Contains(owners, k.Owner) })
	return nil
}

// settle does what both nodes do by themselves.
func (w *world) settle() {
	for _, b := range []*balai{w.mgl, w.srk} {
		must(0, errors.Join(b.Tidy(w.ctx), feature.TableHooksOf(b).Sweep(w.ctx), b.cfg.Courier.Deliver(w.ctx)))
	}
}

func (b *balai) put(t table.Name, owner domain.CaseID, id string, row any) {
	must(0, b.store.Update(b.ctx, func(tx domain.Tx) error { return tx.Put(t, string(owner), id, row) }))
}

// open returns a case that worker leads.
func (b *balai) open(name string, confidentiality ...domain.ConfidentialityGroup) domain.Case {
	in := domain.Intake{Urgency: domain.NotUrgent, Basis: "consent", Confidentiality: confidentiality}
	for kind, value := range map[domain.DetailKind]string{domain.DetailName: name, domain.DetailSex: "L", "born": "2016-05-17"} {
		in.Claims = append(in.Claims, domain.IdentityDetail{Kind: kind, Value: value, Standing: "stated"})
	}
	c, _, _, err := b.cfg.Cases.Open(b.ctx, worker, in)
	return must(c, err)
}

func (b *balai) setState(c domain.Case, state domain.State) {
	c.State = state
	b.put(table.Cases, c.ID, string(c.ID), c)
}

func (b *balai) ask(c domain.Case, to domain.BalaiCode) care.ID {
	return must(b.Ask(b.ctx, worker, c.ID, workshop.DeviceRequest{Device: "kursi_roda", Measures: "32 cm", To: to})).ID
}

func (b *balai) get(id care.ID) workshop.Device { return must(b.Device(b.ctx, worker, id)) }

func (b *balai) change(id care.ID, in workshop.DeviceChange) (workshop.Device, error) {
	return b.Change(b.ctx, worker, id, b.get(id).Version, in)
}

func (b *balai) step(id care.ID, step string) workshop.Device {
	return must(b.change(id, workshop.DeviceChange{Step: step, Note: new("dicatat")}))
}

func (b *balai) list(by domain.Actor) workshop.DeviceList {
	return must(b.List(b.ctx, by, workshop.Query{}))
}

func (b *balai) described() (r directory.Registers) {
	must(0, b.Describe(&r))
	return r
}

// tasks returns what of this feature waits for by, as "name: kind".
func (b *balai) tasks(by domain.Actor) (list []string) {
	for _, e := range must(b.taskIndex.TaskItems(b.ctx, by, tasklist.TaskQuery{})).Items {
		if family, _, _ := strings.Cut(e.Kind, " "); slices.Contains([]string{"device", "course", "site"}, family) {
			list = append(list, e.Name+": "+e.Kind)
		}
	}
	return list
}

// want compares values as they are printed, with a blank between them.
func (w *world) want(text string, got ...any) {
	w.Helper()
	if printed := strings.TrimSpace(fmt.Sprintln(got...)); printed != text {
		w.Errorf("got %q, want %q", printed, text)
	}
}

// refusal returns the kind of an error and its fields.
func refusal(_ any, err error) string {
	if err == nil {
		return "done"
	}
	kind, _ := domain.Explain(err)
	for _, f := range domain.FieldErrors(err) {
		kind += domain.ErrorKind(" " + f.Field)
	}
	return string(kind)
}
