package access_test

import (
	"slices"
	"testing"

	"serasi/node/access"
	"serasi/node/casework"
)

// The head and the supervisors say who is on duty. That opens no case: it lets somebody
// give a worker to one that nobody looks after, however secret it is.
func TestDuty(t *testing.T) {
	w := newWard(t, casework.SecretHIV)
	w.c.Lead = ""
	desk := w.as("loket", casework.FrontDesk)
	set := func(by casework.Actor, users ...casework.UserID) error {
		_, err := w.SetDuty(t.Context(), by, access.Duty{Users: users})
		return err
	}
	for name, by := range map[string]casework.Actor{"admin it": w.admin, "worker": w.psi, "ppdp": w.dpo, "counter": desk} {
		wants(t, "set by "+name, set(by, w.psi.User), casework.Forbidden)
	}
	for name, users := range map[string][]casework.UserID{
		"an admin it": {w.admin.User}, "the data protection officer": {w.dpo.User}, "twice": {w.psi.User, w.psi.User}, "nobody": {"x"},
	} {
		wants(t, name+" on duty", set(w.head, users...), casework.Invalid)
	}
	wants(t, "before", w.may(w.psi, casework.Entrust), casework.Forbidden)
	wants(t, "the head, always", w.may(w.head, casework.Entrust), "")
	wants(t, "set by the supervisor", set(w.supervisor, w.psi.User, desk.User), "")
	for name, by := range map[string]casework.Actor{"worker": w.psi, "counter": desk} {
		wants(t, name+" on duty gives a worker", w.may(by, casework.Entrust), "")
		wants(t, name+" on duty reads", w.may(by, casework.ReadCase), casework.Forbidden)
		wants(t, name+" on duty finds", w.may(by, casework.Find), casework.Forbidden)
	}
	wants(t, "the supervisor, who is not", w.may(w.supervisor, casework.Entrust), casework.Forbidden)
	if d, err := w.Duty(t.Context(), w.asing); err != nil || !slices.Equal(d.Users, []casework.UserID{w.psi.User, desk.User}) {
		t.Errorf("a colleague is told %v, %v", d.Users, err)
	}
	wants(t, "set by the head", set(w.head), "")
	wants(t, "after duty", w.may(w.psi, casework.Entrust), casework.Forbidden)
}

// Whoever opened a secret case reads it as their role lets them, until it has a worker.
func TestWhoTypedASecretCase(t *testing.T) {
	w := newWard(t, casework.SecretHIV)
	desk := w.as("loket", casework.FrontDesk)
	for name, tt := range map[string]struct {
		by   casework.Actor
		lead casework.UserID
		kind casework.Kind
	}{
		"a head":                    {w.head, "", ""},
		"a head, with a worker":     {w.head, w.budi.User, casework.Forbidden},
		"the counter":               {desk, "", casework.Forbidden},
		"a worker, for a colleague": {w.psi, w.budi.User, casework.Forbidden},
	} {
		w.c.By, w.c.Lead = tt.by.User, tt.lead
		wants(t, name+" finds it", w.may(tt.by, casework.Find), tt.kind)
		wants(t, name+" reads it", w.may(tt.by, casework.ReadCase), tt.kind)
	}
}
