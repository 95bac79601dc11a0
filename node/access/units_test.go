package access_test

import (
	"testing"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/table"
)

// newWardWithoutUnits has a case and a supervisor who have no unit.
func newWardWithoutUnits(t *testing.T) (*ward, casework.Actor) {
	t.Helper()
	w := newWard(t)
	w.c.Unit = ""
	in := access.NewUser{Login: "tuti", Name: "Tuti", Roles: []casework.Role{casework.Supervisor}}
	_, err := w.Create(t.Context(), w.admin, in)
	wants(t, "create a supervisor alone", err, casework.Forbidden)
	code := w.confirm()
	wants(t, "claim the account", w.claim(must(w.Create(t.Context(), w.admin, in)).ID, code), "")
	return w, w.signIn("tuti", goodPassword)
}

func TestWithoutUnitsANewBalaiIsOneUnit(t *testing.T) {
	w, tuti := newWardWithoutUnits(t)
	wants(t, "a supervisor without a unit", w.may(tuti, casework.ReadCase), "")
	wants(t, "the same, as a colleague", w.may(casework.Actor{User: tuti.User, Roles: tuti.Roles}, casework.ReadCase), "")
	wants(t, "the same, without a transaction", access.Gate{}.Check(nil, tuti, casework.Assign, &w.c), "")
	wants(t, "a supervisor of a unit", w.may(w.supervisor, casework.ReadCase), casework.Forbidden)
	w.asing.Unit = ""
	wants(t, "another worker without a unit", w.may(w.asing, casework.ReadCase), casework.Forbidden)
	w.c.Unit = "anak"
	wants(t, "a case of a unit", w.may(tuti, casework.ReadCase), casework.Forbidden)
	w.c.Unit, w.c.Secrecy = "", []casework.Secrecy{casework.SecretHIV}
	wants(t, "a confidential case", w.may(tuti, casework.ReadCase), casework.Forbidden)
}

func TestTheFirstLinkAlsoMakesOneUnit(t *testing.T) {
	h := &house{t: t, store: newMemory(), clock: newHouse(t).clock}
	h.restart()
	link := must(h.FirstLink(t.Context()))
	by, _, err := h.ClaimLink(t.Context(), access.LinkClaim{Code: link.Code, Login: "sari", Name: "Sari", Password: goodPassword})
	if err != nil || !by.OneUnit {
		t.Errorf("one unit: %v, %v", by.OneUnit, err)
	}
}

func TestAnOlderBalaiIsOneUnitOnceItsHeadConfirms(t *testing.T) {
	w, _ := newWardWithoutUnits(t)
	wants(t, "remove the setting", w.store.Update(t.Context(), func(tx casework.Tx) error {
		return tx.Delete(table.Settings, casework.NodeOwner, access.OneUnitRow)
	}), "")
	w.add("baru", casework.Worker)
	tuti := w.signIn("tuti", goodPassword)
	unproved := w.head
	unproved.StepUp = false
	for name, by := range map[string]casework.Actor{"supervisor": tuti, "admin": w.admin, "officer": w.dpo, "head without proof": unproved} {
		wants(t, "confirmed by the "+name, errorOf(w.ConfirmOneUnit(t.Context(), by)), casework.Forbidden)
	}
	wants(t, "before the head confirms", w.may(tuti, casework.ReadCase), casework.Forbidden)
	if rule := must(w.UnitRule(t.Context(), w.head)); rule.OneUnit || len(rule.Supervisors) != 1 || rule.Supervisors[0].Name != "Tuti" {
		t.Errorf("the head is told %+v", rule)
	}
	for range 2 {
		wants(t, "confirmed by the head", errorOf(w.ConfirmOneUnit(t.Context(), w.head)), "")
	}
	wants(t, "afterwards", w.may(tuti, casework.ReadCase), "")
}
