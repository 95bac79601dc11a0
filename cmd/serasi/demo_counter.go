package main

import (
	"context"
	"strings"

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
	{"Hartono", "A", "Kaki palsunya longgar.", "called", 45},
	{"Nuraini", "A", "Menanyakan terapi wicara untuk anaknya.", "waiting", 33},
	{"Mbah Karto", "A", "Perlu alat bantu dengar.", "waiting", 81},
	{"Sugeng", "D", "Atap rumah bocor, lantai masih tanah.", "waiting", 56},
}

// fillQueue gives the first balai a queue, once on each day on which the demo starts.
func (d *demo) fillQueue(ctx context.Context) error {
	if d.program != nil { // an earlier release has no counter
		return nil
	}
	c := d.as(d.state.Nodes[0].Code, desk)
	if today, err := c.ListTickets(ctx, client.ListTicketsQuery{}); err != nil || len(today.Items) > 0 {
		return err
	}
	if err := endEarlierVisits(ctx, c); err != nil {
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

func endEarlierVisits(ctx context.Context, c *client.Client) error {
	errands, err := c.ListErrands(ctx, client.ListErrandsQuery{})
	for _, e := range errands.Items {
		if id, isVisit := strings.CutPrefix(e.Path, "/loket/nomor/"); isVisit && err == nil {
			_, err = c.EndTicket(ctx, id, client.TicketEnd{State: "left"})
		}
	}
	return err
}

func (d *demo) tellQueueAddress() {
	url := d.children[d.state.Nodes[0].Code].url
	d.tell(d.t("Antrean: %s/loket sebagai loket; layarnya, tanpa akun: %s/layar",
		"The queue: %s/loket as loket; its screen, without an account: %s/layar"), url, url)
}
