package integration_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"serasi/node/client"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest"
)

// A postman gives the courier work at all balai of a history: orders, passed requests, lines of a
// shared list and notes on handoffs. Late words come of the colleagues' notes, and Check finds them.
type postman struct {
	h    *history
	dice *rand.Rand
	trip string
	sent int
}

// newPostman prepares what must be in every backup.
func newPostman(h *history) *postman {
	h.t.Helper()
	plan := client.TripPlan{Kind: "natural", Place: "Selo", Day: time.Now().AddDate(0, 0, -5).Format(time.DateOnly)}
	for _, b := range h.Balai {
		plan.Invited = append(plan.Invited, b.Code)
		if _, err := b.As("head").SetPromises(h.t.Context(), 0, client.Promises{Items: []client.Promise{{Device: "kruk", Days: 9}}}); err != nil {
			h.t.Fatal(err)
		}
	}
	plan.Invited = plan.Invited[1:]
	trip, err := h.Balai[0].As("head").PlanTrip(h.t.Context(), plan)
	if err != nil {
		h.t.Fatal(err)
	}
	return &postman{h, rand.New(rand.NewPCG(h.seed, 100)), trip.ID, 0}
}

// work goes on until stop is closed. Each thing has words that no other has.
func (p *postman) work(stop <-chan struct{}) {
	for {
		p.sent++
		at, to := p.dice.IntN(len(p.h.Balai)), p.h.Balai[p.dice.IntN(len(p.h.Balai))]
		if who := p.h.people[at]; who.at != to {
			kind := []string{"order", "request", "note", "line"}[p.dice.IntN(4)]
			who.heard(p.send(who, kind, to.Code, fmt.Sprintf("%s %s %d", kind, who.at.Code, p.sent)))
		}
		select {
		case <-stop:
			return
		case <-time.After(time.Duration(5000+p.dice.IntN(15_000)) * time.Millisecond):
		}
	}
}

func (p *postman) send(who *colleague, kind, to, words string) error {
	ctx, head := p.h.t.Context(), who.at.As("head")
	switch kind {
	case "order":
		c, err := who.at.TryOpen(strings.ReplaceAll(words, " ", "-"), "Pemesan")
		if err != nil {
			return err
		}
		return errOf(who.at.As("worker").AskDevice(ctx, string(c.ID), client.DeviceRequest{Device: "kruk", Measures: words, To: to}))
	case "request":
		code, err := head.TakeDownPublicRequest(ctx, client.Submission{Need: words})
		if err != nil {
			return err
		}
		return errOf(head.PassPublicRequest(ctx, code.ID, 1, client.RequestPassing{To: to}))
	case "note":
		if open := who.handoffs(); len(open) > 0 {
			return errOf(head.AddHandoffNote(ctx, string(open[p.dice.IntN(len(open))].ID), client.NewHandoffNote{Kind: "differs", Text: words}))
		}
		words = strings.Replace(words, "note", "line", 1)
	}
	return errOf(head.MeetPerson(ctx, p.trip, client.Meeting{Need: "basic", Where: words}))
}

// A parcel is a thing that must be at a balai.
type parcel struct{ words, at string }

// look adds what a balai has open with others to sent, and counts what it has from others in got.
func (p *postman) look(b *nodetest.Balai, sent map[parcel]bool, got map[parcel]int) {
	ctx, head := p.h.t.Context(), b.As("head")
	must := func(err error) {
		if err != nil {
			sent[parcel{err.Error(), b.Code}] = true
		}
	}
	devices := client.All(func(cursor string) (client.Page[client.Device], error) {
		page, err := head.ListDevices(ctx, client.ListDevicesQuery{Cursor: cursor, Limit: new(100)})
		return client.Page[client.Device]{Items: page.Items, Next: page.Next}, err
	})
	for d, err := range devices {
		must(err)
		if d.For != "" {
			got[parcel{d.Measures, b.Code}]++
		} else if d.Order.State == "queued" || d.Order.State == "taken" {
			sent[parcel{d.Measures, d.Order.Balai}] = true
		}
	}
	requests := client.All(func(cursor string) (client.Page[client.PublicRequest], error) {
		page, err := head.ListPublicRequests(ctx, client.ListPublicRequestsQuery{Cursor: cursor, Limit: new(100)})
		return client.Page[client.PublicRequest]{Items: page.Items, Next: page.Next}, err
	})
	for r, err := range requests {
		must(err)
		if r.Recalled {
			sent[parcel{r.Said.Need + ", which nobody recalled,", b.Code}] = true
		} else if r.From != "" {
			got[parcel{r.Said.Need, b.Code}]++
		} else if r.To != "" {
			sent[parcel{r.Said.Need, r.To}] = true
		}
	}
	people := client.All(func(cursor string) (client.Page[client.PersonMet], error) {
		page, err := head.ListPeopleMet(ctx, p.trip, client.ListPeopleMetQuery{Cursor: cursor, Limit: new(100)})
		return client.Page[client.PersonMet]{Items: page.Items, Next: page.Next}, err
	})
	for line, err := range people {
		must(err)
		got[parcel{line.Where, b.Code}]++
		for _, other := range p.h.Balai {
			sent[parcel{line.Where, other.Code}] = sent[parcel{line.Where, other.Code}] || strings.HasPrefix(line.Number, b.Code)
		}
	}
	for _, x := range slices.Concat(b.Handoffs(referral.In, "unreconciled"), b.Handoffs(referral.Out, "unreconciled")) {
		for _, n := range b.Handoff(x.ID).Notes {
			other := map[referral.Box]string{referral.In: string(x.From), referral.Out: string(x.To)}[x.Box]
			if string(n.By) != b.Code {
				got[parcel{n.Text, b.Code}]++
			} else if n.Delivery != "refused" {
				sent[parcel{n.Text, other}] = true
			}
		}
	}
}

// undelivered lists what is open at one end, and not exactly once at the other.
func (p *postman) undelivered() (left []string) {
	if p == nil {
		return nil
	}
	sent, got := map[parcel]bool{}, map[parcel]int{}
	for _, b := range p.h.Balai {
		p.look(b, sent, got)
	}
	for x, open := range sent {
		if open && got[x] != 1 {
			left = append(left, fmt.Sprintf("%q, which is %d times at %s", x.words, got[x], x.at))
		}
	}
	return left
}
