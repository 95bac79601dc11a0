package browser_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// A day is work at three balai in a row, with script or without it. Everybody
// has one window at a balai, and stays signed in.
type day struct {
	*testing.T // of the story that is told

	c                   *nodetest.Cluster
	here, there, beyond *nodetest.Balai
	script              bool

	whole *testing.T
	tabs  map[string]*tab
}

// stories are what happens in a day. Each has cases of its own.
var stories = []struct {
	name string
	tell func(*day)
}{
	{"declined with a reason", (*day).declined},
	{"withdrawn against accepted", (*day).raced},
	{"a group of ten", (*day).tenAtOnce},
	{"onward and back", (*day).onwardAndBack},
	{"opened in an emergency", (*day).emergency},
	{"merged and taken apart", (*day).merged},
	{"erased by two", (*day).erased},
	{"front desk and supervisor", (*day).desk},
	{"data protection officer", (*day).officer},
	{"a copy for the person", (*day).copied},
	{"auditor", (*day).auditor},
	{"admin IT", (*day).administrator},
	{"who reads no case", (*day).blind},
	{"a partner through both doors", (*day).partnerThroughRESTAndPages},
}

// TestDaysOfEachRole tells every story with script from the first balai to the last,
// and without script the other way round, at the same time: under make proof each
// in both ways, else by turns.
func TestDaysOfEachRole(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := nodetest.Start(t, nil, "SRK", "MGL", "GWA")
	for _, b := range c.Balai {
		b.HireConfirmed("asing")
		b.Hire("auditor", domain.Auditor)
	}
	srk, mgl, gwa := c.Of("SRK"), c.Of("MGL"), c.Of("GWA")
	for name, d := range map[string]*day{
		"with script":    {here: srk, there: mgl, beyond: gwa, script: true},
		"without script": {here: gwa, there: mgl, beyond: srk},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			d.c, d.whole, d.tabs = c, t, map[string]*tab{}
			for i, s := range stories {
				t.Run(s.name, func(t *testing.T) {
					onlyFor(t, d.script == (i%2 == 0))
					d.T = t
					s.tell(d)
					for _, p := range d.tabs {
						p.in(t).quiet()
					}
				})
			}
		})
	}
}

// at is the window of one of the people of a balai.
func (d *day) at(b *nodetest.Balai, login string) *tab {
	d.Helper()
	p := d.tabs[b.Code+login]
	if p == nil {
		p = d.window(b)
		p.signIn(login)
		d.tabs[b.Code+login] = p
	}
	return p.in(d.T)
}

// window is an empty window at a balai.
func (d *day) window(b *nodetest.Balai) *tab {
	d.Helper()
	p := open(d.whole, b).in(d.T)
	if !d.script {
		p.withoutScript()
	}
	return p
}

// offer offers a case of here to there, and waits until it has arrived.
func (d *day) offer(name string) referral.Handoff {
	d.Helper()
	h := d.here.Offer(d.here.Open(name, nil).ID, d.there.Code, map[string]any{"residential": true})
	d.there.WaitStage(h.ID, "offered")
	return h
}
