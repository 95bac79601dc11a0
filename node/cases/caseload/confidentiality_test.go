package caseload_test

import (
	"errors"
	"slices"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
)

// desker is of the counter.
var desker = domain.Actor{User: "44444444444444444444444444444444", Roles: []domain.Role{domain.FrontDesk}, Via: "api"}

// secret is an intake of somebody with HIV, of whom nobody said that the case is secret.
func secret() domain.Intake {
	return domain.Intake{Urgency: domain.NotUrgent, Basis: domain.ByPublicTask, PPKS: []string{"11", "16"}}
}

// A category that is secret makes the case so, whichever way the person comes.
func TestASecretCategoryMakesTheCaseSecret(t *testing.T) {
	for name, channel := range map[string]func(*desk) (domain.Case, error){
		"opened": func(d *desk) (domain.Case, error) {
			c, _, _, err := d.Open(ctx, worker, secret())
			return c, err
		},
		"registered": func(d *desk) (domain.Case, error) {
			list, err := d.Forms().Register(ctx, worker, caseload.Registration{Intake: secret(), People: []caseload.Newcomer{{}, {}}})
			if err != nil {
				return domain.Case{}, err
			}
			return list[1].Case, nil
		},
		"from a table": func(d *desk) (domain.Case, error) {
			return d.try(func(tx domain.Tx) (domain.Case, error) {
				c, _, err := d.Enter(tx, worker, caseload.Legacy{Intake: secret()})
				return c, err
			})
		},
		"changed later": func(d *desk) (domain.Case, error) {
			c := opened(t, d)
			codes, none := []string{"16"}, []domain.ConfidentialityGroup{}
			return d.Edit(ctx, worker, c.ID, c.Version, domain.Patch{PPKS: &codes, Confidentiality: &none})
		},
		"assessed as a child": func(d *desk) (domain.Case, error) {
			c := opened(t, d, domain.IdentityDetail{Kind: domain.DetailBorn, Value: "2015"})
			library := d.Forms()
			s, err := library.Begin(ctx, worker, c.ID, forms.Assessment)
			ok(t, err)
			_, err = library.Save(ctx, worker, c.ID, s.ID, "anak", 0, forms.Values{"ampk": {"01", "07"}})
			ok(t, err)
			o, err := d.Get(ctx, worker, c.ID)
			return o.Case, err
		},
		"from another balai that did not say so": func(d *desk) (domain.Case, error) {
			mgl := newDesk(t, "MGL", wib)
			b := offered(t, mgl, opened(t, mgl).ID, h1, "SRK")
			b.Case.PPKS, b.Case.Confidentiality = []string{"16"}, nil
			return d.try(d.adopt(b, d.arrival(t, mgl, b, h1)))
		},
	} {
		t.Run(name, func(t *testing.T) {
			d := newDesk(t, "SRK", wib)
			c, err := channel(d)
			ok(t, err)
			o, err := d.Get(ctx, worker, c.ID)
			ok(t, err)
			if want := []domain.ConfidentialityGroup{domain.SecretHIV}; !slices.Equal(c.Confidentiality, want) ||
				!slices.Equal(o.Case.Confidentiality, want) {
				t.Errorf("it is in %v, and stored in %v", c.Confidentiality, o.Case.Confidentiality)
			}
		})
	}
}

// Whoever took a case out of the group of its category is not overruled by the next save, nor by
// the balai that the person goes to.
func TestWhatWasTakenOutStaysOut(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c, _, _, err := d.Open(ctx, worker, secret())
	ok(t, err)
	none, need, codes := []domain.ConfidentialityGroup{}, "kursi roda", []string{"11"}
	edit := func(p domain.Patch) {
		t.Helper()
		c, err = d.Edit(ctx, worker, c.ID, c.Version, p)
		ok(t, err)
	}
	edit(domain.Patch{Confidentiality: &none, Why: "hasil ulang: bukan kasus HIV"})
	with := c.PPKS
	edit(domain.Patch{Need: &need, PPKS: &with, Confidentiality: &none})
	if len(c.Confidentiality) != 0 {
		t.Errorf("the next save put it back into %v", c.Confidentiality)
	}
	page, err := d.History(ctx, worker, c.ID, "", "", 0)
	ok(t, err)
	if !slices.ContainsFunc(page.Items, func(m caseload.TimelineEntry) bool {
		return m.Step != nil && m.Step.Words == "hasil ulang: bukan kasus HIV"
	}) {
		t.Error("the reason is not in the history")
	}
	lines := d.trail.lines()
	if !slices.ContainsFunc(lines, func(l domain.AuditEntry) bool { return l.Act == string(domain.GrantSecrecy) && l.Case == c.ID }) {
		t.Error("the trail does not say who took it out")
	}
	b := offered(t, d, c.ID, h1, "MGL")
	mgl := newDesk(t, "MGL", wib)
	if there := mgl.apply(t, mgl.adopt(b, mgl.arrival(t, d, b, h1))); len(there.Confidentiality) != 0 {
		t.Errorf("the next balai put it back into %v", there.Confidentiality)
	}
	d.apply(t, d.thaw(c.ID, h1))
	o, err := d.Get(ctx, worker, c.ID)
	ok(t, err)
	c = o.Case
	edit(domain.Patch{PPKS: &codes})
	edit(domain.Patch{PPKS: &with}) // somebody says it anew
	if len(c.Confidentiality) != 1 {
		t.Errorf("a category that came back left it in %v", c.Confidentiality)
	}
}

// Cases from before categories made them secret stay as they are until the head has
// decided about each; nobody else is asked, and no other edit decides.
func TestTheHeadDecidesAboutOldCases(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	head := domain.Actor{User: id[domain.UserID]("3"), Roles: []domain.Role{domain.Head}}
	var old []domain.Case
	for range 3 {
		c := opened(t, d)
		c.PPKS = []string{"17"}
		ok(t, d.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(table.Cases, string(c.ID), string(c.ID), c) }))
		old = append(old, c)
	}
	var err error
	need := "kursi roda"
	old[0], err = d.Edit(ctx, worker, old[0].ID, old[0].Version, domain.Patch{Need: &need})
	ok(t, err)
	old[2], err = d.Close(ctx, worker, old[2].ID, old[2].Version, "lainnya", "")
	ok(t, err)
	waiting := func(by domain.Actor) (n int) {
		t.Helper()
		page, err := d.taskIndex.TaskItems(ctx, by, tasklist.TaskQuery{Kind: tasklist.ToClass})
		ok(t, err)
		for _, e := range page.Items {
			if !slices.Equal(e.Groups, []domain.ConfidentialityGroup{domain.SecretNAPZA}) {
				t.Errorf("to decide about is %+v", e)
			}
		}
		return len(page.Items)
	}
	d.allow(func(by domain.Actor, act domain.Action, _ *domain.Case) bool {
		return by.User == head.User && act != domain.WriteCase || by.User == worker.User && act != domain.GrantSecrecy
	})
	if len(old[0].Confidentiality) != 0 || waiting(head) != 3 || waiting(worker) != 0 {
		t.Fatalf("an edit decided: %v; %d wait for the head, %d for the worker", old[0].Confidentiality, waiting(head), waiting(worker))
	}
	page, err := d.taskIndex.TaskItems(ctx, head, tasklist.TaskQuery{})
	ok(t, err)
	if !slices.ContainsFunc(page.Items, func(e todo.TaskItem) bool { return e.Kind == tasklist.ToClass && e.Count == 3 }) {
		t.Errorf("the page of the head has %+v", page.Items)
	}
	none, napza := []domain.ConfidentialityGroup{}, []domain.ConfidentialityGroup{domain.SecretNAPZA}
	_, err = d.Edit(ctx, worker, old[0].ID, old[0].Version, domain.Patch{Confidentiality: &none, Why: "tidak perlu dirahasiakan"})
	kind(t, err, domain.Forbidden)
	_, err = d.Edit(ctx, head, old[0].ID, old[0].Version, domain.Patch{Confidentiality: &none})
	kind(t, err, domain.Invalid)
	_, err = d.Edit(ctx, head, old[0].ID, old[0].Version, domain.Patch{Confidentiality: &none, Why: "tidak perlu dirahasiakan"})
	ok(t, err)
	_, err = d.Edit(ctx, head, old[1].ID, old[1].Version, domain.Patch{Confidentiality: &napza, Need: &need})
	kind(t, err, domain.Forbidden)
	for _, c := range old[1:] {
		c, err = d.Edit(ctx, head, c.ID, c.Version, domain.Patch{Confidentiality: &napza})
		ok(t, err)
		if !slices.Equal(c.Confidentiality, napza) {
			t.Errorf("decided, and in %v", c.Confidentiality)
		}
	}
	if n := waiting(head); n != 0 {
		t.Errorf("%d wait when all is decided", n)
	}
}

// A case gets a worker from whoever is on duty once; the second hears of it.
func TestGiveWorker(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c, _, _, err := d.Open(ctx, desker, secret())
	ok(t, err)
	ok(t, d.store.Update(ctx, func(tx domain.Tx) error {
		for _, u := range []domain.User{{ID: worker.User, Roles: worker.Roles}, {ID: colleague.User, Roles: worker.Roles}, {ID: desker.User, Roles: desker.Roles}} {
			if err := tx.Put(table.Users, domain.NodeOwner, string(u.ID), u); err != nil {
				return err
			}
		}
		return nil
	}))
	d.allow(func(_ domain.Actor, act domain.Action, _ *domain.Case) bool { return act == domain.Entrust })
	for name, to := range map[string]domain.UserID{"nobody": "", "no account": id[domain.UserID]("9"), "the counter": desker.User} {
		if err := d.GiveWorker(ctx, desker, c.ID, to); !errors.Is(err, domain.Invalid) {
			t.Errorf("given to %s: %v", name, err)
		}
	}
	ok(t, d.GiveWorker(ctx, desker, c.ID, worker.User))
	ok(t, d.GiveWorker(ctx, desker, c.ID, worker.User)) // sent twice
	kind(t, d.GiveWorker(ctx, desker, c.ID, colleague.User), domain.Conflict)
	d.allow(func(domain.Actor, domain.Action, *domain.Case) bool { return true })
	o, err := d.Get(ctx, worker, c.ID)
	ok(t, err)
	if o.Case.Lead != worker.User {
		t.Errorf("%s leads it", o.Case.Lead)
	}
}

// What form F3 said of a child before such answers made a case secret counts like a
// category of that time: the head decides, and the next balai keeps the case secret.
func TestTheHeadDecidesAboutOldAssessments(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	head := domain.Actor{User: id[domain.UserID]("3"), Roles: []domain.Role{domain.Head}}
	assessed := func(versions ...string) domain.Case {
		c := opened(t, d)
		sheet, err := d.Forms().Begin(ctx, worker, c.ID, forms.Assessment)
		ok(t, err)
		for i, code := range versions {
			a := forms.SavedSection{Sheet: sheet.ID, Case: c.ID, Section: "anak", At: sheet.At, Balai: "SRK"}
			a.Version, a.Values = uint64(i+1), forms.Values{"ampk": {code}}
			ok(t, d.store.Update(ctx, func(tx domain.Tx) error {
				return tx.Put(table.FormAnswers, string(c.ID), a.RowID(), a)
			}))
		}
		return c
	}
	const emergency, livesWithHIV = "01", "07"
	kept, cleared, leaving := assessed(livesWithHIV), assessed(emergency, livesWithHIV), assessed(livesWithHIV)
	assessed(livesWithHIV, emergency) // a mistake that the worker corrected
	d.taskIndex.Stale()
	none, hiv, need := []domain.ConfidentialityGroup{}, []domain.ConfidentialityGroup{domain.SecretHIV}, "kursi roda"
	wantWaiting := func(n int) {
		t.Helper()
		page, err := d.taskIndex.TaskItems(ctx, head, tasklist.TaskQuery{Kind: tasklist.ToClass})
		if err != nil || len(page.Items) != n || !slices.Equal(page.Items[0].Groups, hiv) {
			t.Fatalf("the head is asked about %+v, %v; want %d cases", page.Items, err, n)
		}
	}
	edit := func(by domain.Actor, c *domain.Case, p domain.Patch) {
		t.Helper()
		var err error
		*c, err = d.Edit(ctx, by, c.ID, c.Version, p)
		ok(t, err)
	}
	edit(worker, &kept, domain.Patch{Need: &need})
	wantWaiting(3)
	o, err := d.Get(ctx, head, kept.ID)
	ok(t, err)
	groups := o.Case.Undecided()
	edit(head, &kept, domain.Patch{Confidentiality: &groups})
	edit(head, &cleared, domain.Patch{Confidentiality: &none, Why: "salah isi, sudah diperiksa ulang"})
	edit(worker, &cleared, domain.Patch{Need: &need})
	wantWaiting(1)
	if !slices.Equal(kept.Confidentiality, hiv) || len(cleared.Confidentiality) != 0 {
		t.Errorf("kept in %v, cleared and in %v", kept.Confidentiality, cleared.Confidentiality)
	}
	b, mgl := offered(t, d, leaving.ID, h1, "MGL"), newDesk(t, "MGL", wib)
	if groups := b.Summary(leaving.Opened).Groups(); !slices.Equal(groups, hiv) {
		t.Errorf("the offer is in %v", groups)
	}
	if there := mgl.apply(t, mgl.adopt(b, mgl.arrival(t, d, b, h1))); !slices.Equal(there.Confidentiality, hiv) {
		t.Errorf("the next balai keeps it in %v", there.Confidentiality)
	}
}
