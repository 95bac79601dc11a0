package outreach_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/care/outreach"
	"serasi/node/cases/caseload"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/staffing"
	"serasi/node/tests/featuretest"
)

type code = domain.BalaiCode

func actor(digit string, role domain.Role) domain.Actor {
	return domain.Actor{User: domain.UserID(strings.Repeat(digit, 32)), Roles: []domain.Role{role}}
}

var (
	head  = actor("1", domain.Head)
	codes = []code{"SRK", "MGL", "GWA", "BKS"}
)

// A disaster is one list that SRK shares with MGL and GWA.
type disaster struct {
	testing.TB
	outreach.Trip
	at   map[code]*balai
	now  time.Time
	cut  code
	old  code   // knows only the first kind of message
	wire string // all that has travelled
	ids  atomic.Int64
	mu   sync.Mutex // one message at a time
}

type balai struct {
	*outreach.Service
	store   domaintest.Store
	courier *peerqueue.Courier
}

func newDisaster(t testing.TB) *disaster {
	d := &disaster{TB: t, at: map[code]*balai{}, now: time.Date(2026, 3, 2, 8, 0, 0, 0, time.UTC)}
	for _, self := range codes {
		d.at[self] = d.newBalai(self)
	}
	var err error
	plan := outreach.TripPlan{Kind: "natural", Place: "Selo", Day: "2026-02-28", Invited: codes[1:3]}
	d.Trip, err = d.at["SRK"].Plan(t.Context(), head, plan)
	d.is(err, nil)
	d.deliver()
	return d
}

func (d *disaster) newID() string { return fmt.Sprintf("%032x", d.ids.Add(1)) }

func (d *disaster) newBalai(self code) *balai {
	b, clock, members := &balai{}, func() time.Time { return d.now }, func() []code { return codes }
	tell := func(ctx context.Context, to code, text []byte) error {
		d.mu.Lock()
		defer d.mu.Unlock()
		if strings.Contains(string(text), "Karto") || strings.Contains(string(text), string(head.User)) {
			d.Errorf("a name or an account travels: %s", text)
		}
		if d.cut == self || d.cut == to {
			return errors.New("no line")
		}
		if d.wire += string(text); d.old == to && !strings.Contains(string(text), `"kind":"disaster list"`) {
			return domain.Invalid
		}
		return d.at[to].courier.Hear(ctx, self, text)
	}
	var err error
	b.courier, err = peerqueue.New(peerqueue.Config{
		Self: self, Store: &b.store, Members: members, Send: tell, NewID: d.newID, Clock: clock,
		Incarnations: func() map[code]string { return map[code]string{"SRK": "1", "MGL": "1"} },
	})
	d.is(err, nil)
	base := featuretest.Base(self, &b.store, clock)
	base.Zone, base.NewID = time.UTC, d.newID
	b.Service, err = outreach.New(outreach.Config{Base: base, Cases: &caseload.Cases{}, Courier: b.courier, Members: members})
	d.is(err, nil)
	return b
}

func (d *disaster) is(err, want error) {
	d.Helper()
	if !errors.Is(err, want) {
		d.Fatalf("%v %v, want %v", err, domain.FieldErrors(err), want)
	}
}

// deliver lets the host come last, so that lines overtake its invitation.
func (d *disaster) deliver() {
	for range 4 {
		for _, self := range slices.Backward(codes) {
			d.is(d.at[self].courier.Deliver(d.Context()), nil)
		}
	}
}

func (d *disaster) meet(at code) {
	d.Helper()
	m := outreach.Meeting{Name: "Karto", Note: "Pak Karto", SharedFacts: outreach.SharedFacts{Need: "device"}}
	_, err := d.at[at].Meet(d.Context(), head, d.ID, m)
	d.is(err, nil)
}

func (d *disaster) wantList(at code, want string) {
	d.Helper()
	list, err := d.at[at].People(d.Context(), head, d.ID, outreach.Query{})
	d.is(err, nil)
	var lines []string
	for _, p := range list.Items {
		lines = append(lines, fmt.Sprintf("%s %s%s%v", p.Number, p.Initials, p.Name, p.TakenBy))
	}
	if got := strings.Join(lines, ", "); got != want {
		d.Fatalf("%s has %q, want %q", at, got, want)
	}
}

func TestOneListGoesOnWithoutItsHost(t *testing.T) {
	d := newDisaster(t)
	d.meet("SRK")
	d.deliver()
	d.cut = "SRK"
	d.meet("MGL")
	d.deliver()
	for _, number := range []string{"SRK-001", "MGL-001"} {
		d.is(d.at["GWA"].SetHelped(t.Context(), head, d.ID, number, true), nil)
	}
	d.is(d.at["SRK"].SetHelped(t.Context(), head, d.ID, "SRK-001", true), nil)
	d.deliver()
	d.is(d.at["MGL"].SetHelped(t.Context(), head, d.ID, "SRK-001", true), domain.Conflict)
	d.cut, d.Invited = "", codes[1:]
	_, err := d.at["SRK"].Replan(t.Context(), head, d.ID, d.Version, d.TripPlan)
	d.is(err, nil)
	d.deliver()
	for _, at := range codes {
		d.wantList(at, "MGL-001 K.[GWA], SRK-001 K.[GWA SRK]")
	}
	d.is(d.at["GWA"].SetHelped(t.Context(), head, d.ID, "MGL-001", false), nil)
	d.deliver()
	d.wantList("MGL", "MGL-001 K.Karto[], SRK-001 K.[GWA SRK]")
}

func TestALongListWaitsAsOneMessage(t *testing.T) {
	d := newDisaster(t)
	for range 205 {
		d.meet("SRK")
	}
	d.is(d.at["SRK"].SetHelped(t.Context(), head, d.ID, "SRK-002", true), nil) // its facts are due before its mark
	d.is(d.at["SRK"].SetHelped(t.Context(), head, d.ID, "SRK-002", false), nil)
	if n := d.at["SRK"].store.Count(table.CourierQueue); n != 2 {
		t.Errorf("%d messages wait for two balai", n)
	}
	d.deliver()
	first, err := d.at["MGL"].People(t.Context(), head, d.ID, outreach.Query{View: "waiting", Limit: 200})
	d.is(err, nil)
	list, err := d.at["MGL"].People(t.Context(), head, d.ID, outreach.Query{View: "waiting", Cursor: first.Next, Limit: 4})
	if err != nil || list.Counts["waiting"] != 205 || len(list.Items) != 4 || list.Next == "" || list.Items[0].Number != "SRK-201" {
		t.Error(list, err)
	}
}

func TestAListIsClosedAndErased(t *testing.T) {
	d, ctx := newDisaster(t), t.Context()
	srk, report := d.at["SRK"], outreach.TripReport{Report: "Selesai."}
	d.meet("SRK")
	d.meet("MGL")
	d.deliver()
	_, err := srk.People(ctx, actor("2", domain.Worker), d.ID, outreach.Query{})
	d.is(err, domain.Forbidden)
	_, err = srk.Replan(ctx, actor("2", staffing.Companion), d.ID, d.Version, d.TripPlan)
	d.is(err, domain.Forbidden)
	_, err = srk.Close(ctx, head, d.ID, report)
	d.is(err, domain.Conflict)
	d.is(srk.SetHelped(ctx, head, d.ID, "SRK-001", true), nil)
	_, err = srk.Close(ctx, head, d.ID, report)
	d.is(err, nil)
	if srk.store.Holds(table.TripPeople, "Karto") {
		t.Error("the name is still stored")
	}
	d.now = d.now.AddDate(0, 0, outreach.KeepDays-1)
	d.is(srk.Sweep(ctx), nil)
	d.wantList("SRK", "MGL-001 K.[], SRK-001 K.[SRK]")
	d.now = d.now.AddDate(0, 0, 1)
	d.is(srk.Sweep(ctx), nil)
	d.meet("MGL")
	d.deliver()
	if trip, err := srk.Trip(ctx, head, d.ID); err != nil || trip.Met != 2 || srk.store.Count(table.TripPeople) != 0 {
		t.Errorf("after its time: %+v, %v, %d rows", trip, err, srk.store.Count(table.TripPeople))
	}
}

func TestAWrongMarkLosesNoName(t *testing.T) {
	d := newDisaster(t)
	d.meet("SRK")
	d.is(d.at["SRK"].SetHelped(t.Context(), head, d.ID, "SRK-001", true), nil)
	d.wantList("SRK", "SRK-001 K.[SRK]")
	d.is(d.at["SRK"].SetHelped(t.Context(), head, d.ID, "SRK-001", false), nil)
	d.wantList("SRK", "SRK-001 K.Karto[]")
}

func TestAnInvitedBalaiMayBeADayBehindItsHost(t *testing.T) {
	d := newDisaster(t)
	d.now = d.Day.In(time.UTC).Add(-time.Hour)
	d.meet("MGL")
	_, err := d.at["SRK"].Meet(t.Context(), head, d.ID, outreach.Meeting{SharedFacts: outreach.SharedFacts{Need: "basic"}})
	d.is(err, domain.Conflict)
}

// Whatever another balai sends, the host's plan and lines stay its own.
func FuzzListUpdate(f *testing.F) {
	f.Add(`"lines":[{"number":"MGL-001","initials":"A.","facts":{"need":"basic"},"taken":true}]`)
	f.Add(`"lines":[{"number":"BKS-001","initials":"A.","facts":{"need":"basic"}}]`)
	f.Add(`"lines":[{"number":"SRK-001","where":"Tenda 9"},{"number":"SRK-001","bare":true}]`)
	f.Add(`"lines":[{"number":"SRK-001","initials":"A.","facts":{"need":"basic"}}]`)
	f.Add(`"plan":{"kind":"social","place":"Lain","day":"2026-01-01","invited":["SRK","GWA"]}`)
	f.Fuzz(func(t *testing.T, fields string) {
		d := newDisaster(t)
		d.meet("SRK")
		send := func(from code) {
			text := fmt.Appendf(nil, `{"courier":%q,"kind":"disaster list","body":{"trip":%q,%s}}`, d.newID(), d.ID, fields)
			_ = d.at["SRK"].courier.Hear(t.Context(), from, text) // most are refused
		}
		send("BKS") // not invited
		d.wantList("SRK", "SRK-001 K.Karto[]")
		send("MGL")
		trip, p, err := d.at["SRK"].Person(t.Context(), head, d.ID, "SRK-001")
		if err != nil || trip.Place != "Selo" || p.Initials != "K." || p.Need != "device" {
			t.Error(trip, p, err)
		}
	})
}
