package main

import (
	"slices"
	"strings"
	"testing"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// blockedByAMember has a reverted voter and one that is behind. The only voter with a member's offer never returns.
func blockedByAMember(t *testing.T) (*disaster, nodetest.RevertedVoter) {
	t.Helper()
	d := prepareDisaster(t, loss{members: 4})
	e := d.RevertAVoter()
	d.deskOf(e.Remembering).isLost = true
	for _, voter := range []*nodetest.Balai{e.Reverted, e.Behind} {
		d.WaitFor(voter.Code+" to be blocked", func() bool { return voter.Checkup().Has("ledger.outdated") })
	}
	return d, e
}

func (d *disaster) deskOf(b *nodetest.Balai) *desk {
	return d.desks[slices.IndexFunc(d.desks, func(k *desk) bool { return k.Code == b.Code })]
}

// expect types a command, checks how it ends, and starts the node if the command says so.
func (k *desk) expect(code int, words string, args ...string) {
	k.d.t.Helper()
	got := k.run(true, args...)
	if got != code || !strings.Contains(k.screen, words) {
		k.d.t.Fatalf("%s: %v ends with %d, want %d and %q", k.Code, args, got, code, words)
	}
	if strings.Contains(k.screen, "Start it: serasi") {
		k.Start()
	}
}

func TestRestoreRecoversFromAMemberThatRemembers(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		d, e := blockedByAMember(t)
		voter, member := d.deskOf(e.Behind), d.deskOf(e.Member)
		voter.expect(exit.Unhealthy, member.Code+" has ledger events that the running voters lack", "doctor")

		d.decisions = map[string]string{"recover the ledger from": "no", "decided to overrule": "no"}
		voter.expect(exit.NoQuorum, "Have all voters switched on", "restore", voter.settings())

		d.decisions = map[string]string{"recover the ledger from " + member.Code: "yes", "those servers are lost": "yes"}
		voter.expect(exit.NoQuorum, "Phone the IT admin of "+member.Code, "restore", voter.settings())
		member.restore() // which has the others run serasi restore too
		e.Behind.WaitStage(e.Offer.ID, "offered")
		d.Check()
	})
}

func TestRestoreOverrulesAMemberAtEachVoter(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		d, e := blockedByAMember(t)
		first, second, member := d.deskOf(e.Behind), d.deskOf(e.Reverted), d.deskOf(e.Member)
		first.Stop()
		first.expect(exit.Failed, "nothing to overrule", "recover", "--overrule="+second.Code, first.settings())
		first.expect(exit.Usage, "not together", "recover", "--overrule="+member.Code, "--dry-run", first.settings())
		first.Start()
		d.WaitFor("the voter to be blocked again", func() bool { return first.Checkup().Has("ledger.outdated") })

		d.decisions = map[string]string{"recover the ledger from": "no", "decided to overrule " + member.Code: "yes"}
		first.expect(exit.NoQuorum, "serasi restore must overrule it too", "restore", first.settings())
		second.expect(exit.OK, "Staff can work", "restore", second.settings())

		d.Kill(first.Code, second.Code)
		first.Start()
		second.Start()
		offer := first.Offer(first.Open("Sesudahnya", nil).ID, second.Code, nil)
		second.WaitStage(offer.ID, "offered")

		d.WaitFor("the member to notice its other history", func() bool { return member.Checkup().Has("ledger.diverged") })
		d.decisions = map[string]string{"the others' history counts": "yes"}
		member.restore()
		first.WaitStage(e.Offer.ID, "offered") // a rejoin submits again what was given up
	})
}
