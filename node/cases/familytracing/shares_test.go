package familytracing_test

import (
	"fmt"
	"testing"

	"serasi/node/cases/familytracing"
	"serasi/node/domain"
)

func (b *balai) holders(id domain.CaseID) (all []string) {
	b.is(b.store.View(func(tx domain.Tx) error {
		given, err := b.Hooks().Shares[0].Given(tx, domain.Case{ID: id})
		for _, h := range given {
			all = append(all, fmt.Sprint(h.Holder, " ", h.Way, " ", h.Recalls))
		}
		return err
	}), nil)
	return all
}

func TestWhomAColleagueHasToldIsAHolder(t *testing.T) {
	w := newWorld(t)
	here, there := w.srk.open(sutinah...), w.bks.open(sutinah...)
	w.srk.ask(here)
	w.equal(w.srk.holders(here), "[]")
	w.equal(w.bks.holders(there), "[]")
	w.bks.agree(there, "rambut putih")
	w.equal(w.bks.holders(there), "[SRK contact true]")
	w.srk.agree(here, "tahi lalat")
	w.equal(w.bks.contact(there, familytracing.Joined).Theirs.Marks, "tahi lalat")

	w.srk.restrict(here)
	w.settle()
	w.equal(w.srk.holders(here), "[BKS contact true]")
	w.equal(w.bks.holds("tahi lalat"), false)
}
