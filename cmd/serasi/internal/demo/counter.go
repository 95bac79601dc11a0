package demo

import (
	"context"
	"strings"
	"time"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

// demoVisitors come to the first balai. reached is the state that each visit is taken to.
var demoVisitors = []struct {
	name, desk, need, reached string
	age                       int
}{
	{"Darmi", "A", "Karet tongkat aus, minta diganti.", "served", 74},
	{"Yusuf", "C", "Kapan kursus servis ponsel dibuka?", "informed", 23},
	{"Warsiti", "E", "Kartu BPJS tidak aktif lagi.", "informed", 51},
	{"Sumini", "A", "Menanyakan kursi roda untuk ibunya.", "left", 48},
	{"Hartono", "A", "Kaki palsunya longgar.", "called", 45},
	{"Nuraini", "A", "Menanyakan terapi wicara untuk anaknya.", "waiting", 33},
	{"Mbah Karto", "A", "Perlu alat bantu dengar.", "waiting", 81},
	{"Sugeng", "D", "Atap rumah bocor, lantai masih tanah.", "waiting", 56},
}

// queueRound is how often a running demo calls keepUp.
const queueRound = 5 * time.Minute

// fillQueue gives the first balai a queue once a day, and later keeps that queue from becoming overdue.
func (d *Cluster) fillQueue(ctx context.Context) error {
	if d.program != nil {
		return nil
	}
	c := d.As(d.State.Nodes[0].Code, desk)
	today, err := c.ListTickets(ctx, client.ListTicketsQuery{})
	if err != nil {
		return err
	}
	if len(today.Items) > 0 {
		return d.renewVisits(ctx, c, today.Items)
	}
	if err := d.endEarlierVisits(ctx, c); err != nil {
		return err
	}
	for _, v := range demoVisitors {
		t, err := c.GiveTicket(ctx, client.Arrival{Name: v.name, Age: &v.age, Desk: v.desk, Need: v.need})
		if err == nil && t.State != v.reached {
			t, err = c.CallTicket(ctx, t.ID)
		}
		if err == nil && t.State != v.reached {
			_, err = c.EndTicket(ctx, t.ID, client.TicketEnd{State: v.reached})
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// renewVisits restarts the wait of invented visitors before it reaches Hari ini. Visitors whom the
// user has entered become overdue as usual.
func (d *Cluster) renewVisits(ctx context.Context, c *client.Client, today []client.TicketFile) error {
	for _, t := range today {
		if !t.Ended.IsZero() || !isDemoVisitor(t.Visitor) {
			continue
		}
		called, due := t.State == "called", t.Due
		if called {
			due = t.Called.Add(time.Hour)
		}
		if due.After(d.now().Add(queueRound + time.Minute)) {
			continue
		}
		_, err := c.MoveTicket(ctx, t.ID, client.DeskChoice{Desk: t.Desk})
		if err == nil && called {
			_, err = c.CallTicket(ctx, t.ID)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func isDemoVisitor(who *client.Visitor) bool {
	for _, v := range demoVisitors {
		if who != nil && who.Name == v.name && who.Need == v.need {
			return true
		}
	}
	return false
}

// endEarlierVisits also reads yesterday's list, because just after midnight those visits are not overdue yet.
func (d *Cluster) endEarlierVisits(ctx context.Context, c *client.Client) error {
	isOpen := map[string]bool{}
	for _, kind := range []string{"visitor", "visit unended"} {
		tasks, err := c.ListErrands(ctx, client.ListErrandsQuery{Kind: kind})
		if err != nil {
			return err
		}
		for _, e := range tasks.Items {
			isOpen[strings.TrimPrefix(e.Path, "/loket/nomor/")] = true
		}
	}
	yesterday, err := c.ListTickets(ctx, client.ListTicketsQuery{Day: d.now().In(format.WIB).AddDate(0, 0, -1).Format(time.DateOnly)})
	for _, t := range yesterday.Items {
		isOpen[t.ID] = t.Ended.IsZero()
	}
	for id, open := range isOpen {
		if open && err == nil {
			_, err = c.EndTicket(ctx, id, client.TicketEnd{State: "left"})
		}
	}
	return err
}
