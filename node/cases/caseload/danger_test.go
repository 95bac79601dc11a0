package caseload_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/forms"
	"serasi/node/domain/staffing"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/tests/tasktest"
)

// ward is one case with its worker, supervisor, nurse and whoever is on duty, behind the real permission table.
type ward struct {
	*desk
	t                                     *testing.T
	taskIndex                             *tasklist.Index
	c                                     domain.Case
	lead, chief, nurse, duty, other, head domain.Actor
}

func newWard(t *testing.T, code domain.BalaiCode) *ward {
	w := &ward{desk: newDesk(t, code, wib), t: t}
	w.conf.Authorizer, w.conf.Trail = access.Authorizer{Clock: w.now}, access.AuditTrail{Clock: w.now}
	w.Cases = surely(caseload.New(w.conf))
	w.taskIndex = tasktest.IndexOver(w.Cases)
	w.store.KeepHistory()
	hire := func(digit string, role domain.Role, unit string) domain.Actor {
		a := domain.Actor{User: id[domain.UserID](digit), Name: "Staf " + digit, Roles: []domain.Role{role}, Unit: unit}
		w.put(table.Users, "", string(a.User), map[string]any{"id": a.User, "name": a.Name, "roles": a.Roles, "unit": unit, "password": "x"})
		return a
	}
	w.lead, w.chief, w.nurse = hire("1", domain.Worker, "satu"), hire("2", domain.Supervisor, "satu"), hire("3", staffing.Nurse, "")
	w.duty, w.other, w.head = hire("4", domain.Worker, "dua"), hire("5", domain.Worker, "satu"), hire("6", domain.Head, "")
	ok(t, w.store.Update(ctx, access.Duty{Users: []domain.UserID{w.duty.User}}.Put))
	w.c = w.open(w.lead, domain.Intake{Claims: []domain.IdentityDetail{named("Siti Aminah")}})
	w.put(table.Teams, w.c.ID, string(w.nurse.User), access.TeamMember{User: w.nurse.User, As: "perawat", Narrow: true})
	return w
}

func (w *ward) put(t table.Name, owner domain.CaseID, row string, v any) {
	ok(w.t, w.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(t, string(owner), row, v) }))
}

func (w *ward) open(by domain.Actor, in domain.Intake) domain.Case {
	in.Urgency, in.Basis, in.Unit = domain.NotUrgent, domain.ByPublicTask, "satu"
	c, _, _, err := w.Open(ctx, by, in)
	ok(w.t, err)
	return c
}

func (w *ward) edit(id domain.CaseID, change func(*domain.Case)) {
	var c domain.Case
	ok(w.t, w.store.View(func(tx domain.Tx) (err error) { c, err = domain.CaseOf(tx, id); return err }))
	change(&c)
	w.put(table.Cases, id, string(id), c)
}

// answer saves one section of a form a minute later. Pairs are keys and values.
func (w *ward) answer(code, section string, pairs ...string) forms.FormInstance {
	w.at(w.now().Add(time.Minute))
	s := surely(w.Forms().Begin(ctx, w.lead, w.c.ID, code))
	view := surely(w.Forms().Sheet(ctx, w.lead, w.c.ID, s.ID))
	part, _ := view.Form.Section(section)
	values, version := filledIn(part, view.Form), uint64(0)
	for pair := range slices.Chunk(pairs, 2) {
		values[pair[0]] = pair[1:]
	}
	if was, _ := domain.First(view.Sections, func(v forms.SectionView) bool { return v.Key == section }); was.Answer != nil {
		version = was.Answer.Version
	}
	surely(w.Forms().Save(ctx, w.lead, w.c.ID, s.ID, section, version, values))
	return s
}

// assess signs a rapid assessment with one answer about suicide.
func (w *ward) assess(suicide string) {
	w.answer(forms.Rapid, "keselamatan", "bunuh_diri", suicide)
	w.answer(forms.Rapid, "kesehatan")
	s := w.answer(forms.Rapid, "kesimpulan")
	surely(w.Forms().Sign(ctx, w.lead, w.c.ID, s.ID, forms.Signature{Profession: forms.SocialWorker}))
}

func (w *ward) mark(by domain.Actor) danger.Mark {
	v, _ := w.Danger(ctx, by, w.c.ID, domain.English)
	return v.Mark
}

func (w *ward) fears(by domain.Actor, want ...danger.Kind) {
	w.t.Helper()
	if got := w.mark(by).Kinds(); !slices.Equal(got, want) {
		w.t.Errorf("%s sees %v, want %v", by.Name, got, want)
	}
}

func (w *ward) signs(by domain.Actor) (ids []string) {
	for _, s := range w.mark(by).Signs {
		ids = append(ids, s.ID)
	}
	return ids
}

func (w *ward) lower(by domain.Actor, reason string) error {
	_, err := w.LowerDanger(ctx, by, w.c.ID, danger.Lowering{Signs: w.signs(by), Reason: reason, Words: "sudah diperiksa lagi"})
	return err
}

// asked holds the tasks about danger of lead, supervisor, nurse, duty, another worker and the head against want.
func (w *ward) asked(want string) {
	w.t.Helper()
	var all []string
	for _, by := range []domain.Actor{w.lead, w.chief, w.nurse, w.duty, w.other, w.head} {
		var kinds []string
		below := false
		for _, e := range surely(w.taskIndex.TaskItems(ctx, by, tasklist.TaskQuery{})).Items {
			ordinary := e.Dangers == nil && e.Kind != tasklist.IncidentOpen
			if below = below || ordinary; ordinary || e.Case != w.c.ID {
				continue
			}
			if kinds = append(kinds, e.Kind); e.Kind != tasklist.ToReassess && (below || e.Urgency != domain.Within24h) {
				w.t.Errorf("%s of %s is not an emergency on top", e.Kind, by.Name)
			}
		}
		all = append(all, strings.Join(kinds, "+"))
	}
	if got := strings.Join(all, "|"); got != want {
		w.t.Errorf("asked: %q, want %q", got, want)
	}
}

func (w *ward) listed(by domain.Actor) int {
	list := surely(w.taskIndex.Worklist(ctx, by, tasklist.WorklistQuery{Filter: "danger"}))
	if len(list.Items) != list.Total || slices.ContainsFunc(list.Items, func(l tasklist.CaseLine) bool { return l.Dangers == nil }) {
		w.t.Errorf("the filter gives %s %+v", by.Name, list)
	}
	return list.Total
}

const nobodyAsked, allAsked = "|||||", "safety|safety|danger|danger||danger"

func TestADangerousAnswerReachesThoseWhoMustAct(t *testing.T) {
	w := newWard(t, "SRK")
	w.answer(forms.Rapid, "keselamatan", "bunuh_diri", "tidak")
	w.asked(nobodyAsked)
	_, err := w.Danger(ctx, w.duty, w.c.ID, domain.English)
	kind(t, err, domain.NotFound)

	w.answer(forms.Rapid, "keselamatan", "bunuh_diri", "rencana")
	w.asked(allAsked)
	w.fears(w.nurse, danger.SuicidePlan)
	w.fears(w.other)
	if v := surely(w.Danger(ctx, w.duty, w.c.ID, domain.English)); v.Name != "S. A." || !v.Mark.Unread || v.Mark.Signs[0].Sheet != "" {
		t.Errorf("whoever is on duty gets %+v", v)
	}
	if w.listed(w.chief) != 1 || w.listed(w.other) != 0 {
		t.Error("the list does not show the mark to those who read the case, and to them alone")
	}
	called := surely(w.taskIndex.UrgentMarks(ctx, w.duty))

	ok(t, w.KnowDanger(ctx, w.duty, w.c.ID, w.signs(w.duty)))
	ok(t, w.KnowDanger(ctx, w.head, w.c.ID, w.signs(w.head)))
	kind(t, w.KnowDanger(ctx, w.other, w.c.ID, w.signs(w.head)), domain.Forbidden)
	w.asked("safety|safety|danger|||")
	var told []string
	for _, one := range w.mark(w.lead).Told {
		told = append(told, fmt.Sprint(one.As, " ", !one.Knows.IsZero()))
	}
	if got := strings.Join(told, ", "); got != "pekerja sosial true, supervisor false, duty true, kepala balai true, perawat false" {
		t.Errorf("told: %s", got)
	}

	w.answer(forms.SafetyPlan, "rencana", "teman", "Joko")
	w.asked("|danger|danger|||")
	if plan := surely(w.Danger(ctx, w.nurse, w.c.ID, domain.English)).Plan; len(plan) == 0 || plan[len(plan)-1].Value != "Joko" {
		t.Errorf("the nurse reads the plan %v", plan)
	}
	ok(t, w.KnowDanger(ctx, w.chief, w.c.ID, w.signs(w.chief)))
	w.at(w.now().Add(8 * 24 * time.Hour))
	w.asked("|danger review|danger|||danger review")

	w.answer(forms.Rapid, "keselamatan", "bunuh_diri", "rencana", "ancaman", "yes")
	w.asked(allAsked)
	if again := surely(w.taskIndex.UrgentMarks(ctx, w.duty)); len(called) != 1 || len(again) != 1 || again[0] == called[0] {
		t.Errorf("a new sign must call anew: %v, then %v", called, again)
	}
	surely(w.ReportIncident(ctx, w.nurse, w.c.ID, caseload.IncidentReport{Event: "sakit", Account: "Sesak"}))
	w.edit(w.c.ID, func(c *domain.Case) { c.Died = "2026-03-09" })
	w.asked(nobodyAsked)
	w.edit(w.c.ID, func(c *domain.Case) { c.Died, c.State = "", domain.Closed })
	w.asked("|danger closed||||danger closed")
}

func TestOnlyASupervisorLowersAMarkAndSaysWhy(t *testing.T) {
	w := newWard(t, "SRK")
	w.assess("rencana")
	kind(t, w.lower(w.lead, danger.Slip), domain.Forbidden)
	kind(t, w.lower(w.chief, ""), domain.Invalid)
	kind(t, w.lower(w.chief, danger.Reassessed), domain.Invalid)
	w.assess("tidak")
	w.fears(w.lead, danger.SuicidePlan)
	seen := danger.Lowering{Signs: w.signs(w.chief), Reason: danger.Reassessed, Words: "sudah dinilai lagi"}
	w.answer(forms.Rapid, "keselamatan", "kekerasan", "yes")
	surely(w.LowerDanger(ctx, w.chief, w.c.ID, seen))
	w.fears(w.lead, danger.Violence)
	_, err := w.LowerDanger(ctx, w.head, w.c.ID, seen)
	kind(t, err, domain.Conflict)
	ok(t, w.lower(w.head, danger.Slip))
	w.asked(nobodyAsked)
	if past := surely(w.Danger(ctx, w.lead, w.c.ID, domain.English)).Lowered; len(past) != 2 || past[0].By != w.head.User {
		t.Errorf("lowered: %+v", past)
	}
	w.answer(forms.Rapid, "keselamatan", "kekerasan", "no")
	w.answer(forms.Rapid, "keselamatan", "kekerasan", "yes")
	w.fears(w.lead, danger.Violence)
}

func TestACarriedAnswerCountsOnceSomebodyStandsByIt(t *testing.T) {
	w := newWard(t, "SRK")
	w.assess("rencana")
	ok(t, w.lower(w.chief, danger.Slip))
	s := surely(w.Forms().Begin(ctx, w.lead, w.c.ID, forms.Rapid))
	w.fears(w.lead)
	surely(w.Forms().Sign(ctx, w.lead, w.c.ID, s.ID, forms.Signature{Profession: forms.SocialWorker}))
	w.fears(w.lead, danger.SuicidePlan)
}

func TestATypedAnswerRaisesTheMarkOnce(t *testing.T) {
	w := newWard(t, "SRK")
	name := caseload.SectionDraft(forms.Rapid, "keselamatan") // no sheet is begun yet
	typed := func(field, value string) {
		ok(t, w.Drafts().Save(ctx, w.lead, name, w.c.ID, map[string][]string{field: {value}}))
	}
	typed("bunuh_diri", "tidak")
	w.asked(nobodyAsked)
	typed("bunuh_diri", "rencana")
	typed("bunuh_diri", "rencana")
	ok(t, w.Drafts().Drop(ctx, w.lead, name, w.c.ID))
	w.asked(allAsked)
	ok(t, w.KnowDanger(ctx, w.duty, w.c.ID, w.signs(w.duty)))
	w.answer(forms.Rapid, "keselamatan", "bunuh_diri", "rencana")
	if m := w.mark(w.duty); len(m.Signs) != 1 || m.Signs[0].Draft || m.Unread {
		t.Errorf("typed and then saved: %+v", m)
	}
	ok(t, w.lower(w.chief, danger.Slip))
	w.fears(w.lead)

	name = caseload.SectionDraft(string(surely(w.Forms().Begin(ctx, w.lead, w.c.ID, forms.Rapid)).ID), "keselamatan")
	typed("ancaman", "yes")
	ok(t, w.lower(w.chief, danger.Slip))
	w.answer(forms.Rapid, "keselamatan", "ancaman", "yes") // it was no slip after all
	w.fears(w.lead, danger.Threat)
}

func TestTheMarkIsOnThePersonAndKeepsSecrets(t *testing.T) {
	w := newWard(t, "SRK")
	first := w.c
	w.answer(forms.Rapid, "keselamatan", "bunuh_diri", "rencana")
	w.edit(first.ID, func(c *domain.Case) { c.State = domain.Closed })
	w.c = w.open(w.chief, domain.Intake{Again: first.ID})
	w.edit(w.c.ID, func(c *domain.Case) { c.Lead = w.other.User })
	w.asked("|safety||danger|safety|danger")
	if s := w.mark(w.other).Signs; len(s) != 1 || !s[0].Episode || s[0].Sheet != "" {
		t.Errorf("the worker of the new case, who does not read the old one, sees %+v", s)
	}

	w.edit(first.ID, func(c *domain.Case) { c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretHIV} })
	w.asked(nobodyAsked)
	w.fears(w.other)
	if w.listed(w.chief) != 0 || len(w.travelling()) != 0 {
		t.Error("the sign of a secret episode is in a list, or travels")
	}
	w.chief.Grants = []domain.ConfidentialityGroup{domain.SecretHIV}
	w.asked("|safety||||")
	ok(t, w.lower(w.chief, danger.Slip))
	w.asked(nobodyAsked)
	if past := surely(w.Danger(ctx, w.other, w.c.ID, domain.English)).Lowered; past != nil {
		t.Errorf("the ordinary case tells of %+v", past)
	}
}

func TestJoinedRecordsShareTheirMark(t *testing.T) {
	w := newWard(t, "SRK")
	first := w.c
	w.answer(forms.Rapid, "keselamatan", "bunuh_diri", "rencana")
	w.c = w.open(w.other, domain.Intake{Claims: []domain.IdentityDetail{named("Siti Aminah")}})
	w.asked(nobodyAsked)
	surely(w.Judge(ctx, w.chief, w.c.ID, first.ID, domain.Judgement{Verdict: domain.SameOne, Why: "dikenali keluarganya"}))
	w.fears(w.other, danger.SuicidePlan)
	w.asked("|safety||danger|safety|danger")
}

func TestASecretCaseOrSectionTellsNobodyElseOfItsDanger(t *testing.T) {
	w := newWard(t, "SRK")
	label := domain.Label{ID: "x", EN: "x"}
	question := forms.Field{Key: "q", Label: label, Kind: forms.FieldYesNo, Danger: []forms.DangerRule{{Kind: danger.Threat, Is: []string{forms.Yes}}}}
	section := forms.Section{Key: "s", Title: label, Class: domain.Secret, Confidentiality: domain.SecretTPPO, Fields: []forms.Field{question}}
	surely(w.Forms().PutForm(ctx, w.head, forms.Form{Code: "X", From: "2020-01-01", Title: label, Sections: []forms.Section{section}}))
	w.answer("X", "s", "q", forms.Yes)
	w.asked("safety|||||")
	if len(w.mark(w.lead).Told) != 1 || len(w.travelling()) != 0 {
		t.Error("others are told of a secret section")
	}
	w.answer(forms.Rapid, "keselamatan", "bunuh_diri", "rencana")
	w.fears(w.chief, danger.SuicidePlan)
	w.fears(w.lead, danger.SuicidePlan, danger.Threat)

	w.edit(w.c.ID, func(c *domain.Case) { c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretTPPO} })
	w.asked("safety|||||")
	for _, by := range []domain.Actor{w.duty, w.head} {
		_, err := w.Danger(ctx, by, w.c.ID, domain.English)
		kind(t, err, domain.NotFound)
		if marks := surely(w.taskIndex.UrgentMarks(ctx, by)); marks != nil {
			t.Errorf("%s is called", by.Name)
		}
	}
}

func (w *ward) travelling() (signs []danger.Sign) {
	ok(w.t, w.store.View(func(tx domain.Tx) error {
		file, err := caseload.DangersOf(tx, surely(domain.CaseOf(tx, w.c.ID)), "SRK")
		signs = file.Travelling()
		return err
	}))
	return signs
}

func TestTheMarkArrivesAlsoThroughAnOlderNode(t *testing.T) {
	from := newWard(t, "SRK")
	from.answer(forms.Rapid, "keselamatan", "bunuh_diri", "rencana")
	from.answer(forms.SafetyPlan, "rencana")
	var b caseload.Bundle
	ok(t, from.store.View(func(tx domain.Tx) (err error) {
		b, err = from.Export(tx, domaintest.Release(tx, from.c.ID))
		return err
	}))
	b = surely(b.WithSigns(from.travelling())).InWords()
	if history := string(surely(json.Marshal(b.Steps))); !strings.Contains(history, "BAHAYA: punya rencana bunuh diri. Jangan ditinggal sendiri.") {
		t.Errorf("an older node reads %s", history)
	}
	if len(b.Filled.Forms) != 1 || b.Filled.Forms[0].Code != forms.SafetyPlan {
		t.Error("an older node would lack the questions of the safety plan")
	}
	older := b
	older.Care.More = nil
	for _, b := range []caseload.Bundle{b, older} {
		to := newWard(t, "MGL")
		ok(t, to.store.Update(ctx, func(tx domain.Tx) (err error) {
			to.c, err = to.Adopt(tx, b, caseload.Arrival{Case: id[domain.CaseID]("e"), Handoff: id[domain.HandoffID]("f"), From: "SRK", Epoch: 1})
			return err
		}))
		to.asked("|danger||danger||danger") // it is in no unit yet
		ok(t, to.KnowDanger(ctx, to.chief, to.c.ID, to.signs(to.chief)))
		to.asked("|||danger||danger")
		to.edit(to.c.ID, func(c *domain.Case) { c.Lead, c.Unit, c.State = to.other.User, "satu", domain.Open })
		to.asked("|safety||danger|safety|danger") // a new place needs a plan of its own
		if got := to.signs(to.head); !slices.Equal(got, from.signs(from.head)) {
			t.Errorf("the signs there are %v", got)
		}
		ok(t, to.lower(to.chief, danger.Slip))
		to.asked(nobodyAsked)
	}
}

func TestAnIncidentIsOneThingWhoeverWritesIt(t *testing.T) {
	for name, write := range map[string]func(w *ward) error{
		"the form": func(w *ward) error {
			_, err := w.ReportIncident(ctx, w.nurse, w.c.ID, caseload.IncidentReport{Event: "kecelakaan", Account: "Jatuh"})
			return err
		},
		"a colleague's note": func(w *ward) error {
			note := surely(w.Assistance().AddNote(ctx, w.nurse, w.c.ID, caseload.OwnNote{Kind: "incident", Text: "Jtauh"}))
			_, err := w.Assistance().AddNote(ctx, w.nurse, w.c.ID, caseload.OwnNote{Kind: "incident", Text: "Jatuh", Corrects: note.ID})
			return err
		},
		"a note": func(w *ward) error {
			_, err := w.AddNote(ctx, w.lead, w.c.ID, domain.Note{Kind: "incident", Text: "Jatuh"})
			return err
		},
		"the register": func(w *ward) error {
			_, err := w.Care().Incidents.Add(ctx, w.lead, w.c.ID, care.Incident{Day: "2020-01-02", Kind: "lainnya", Account: "Jatuh"})
			return err
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWard(t, "SRK")
			ok(t, write(w))
			w.asked("incident|incident||||")
			list := surely(w.Incidents(ctx, w.lead, w.c.ID))
			if len(list) != 1 || list[0].Account != "Jatuh" || !list[0].Waits {
				t.Fatalf("incidents: %+v", list)
			}
			handling := caseload.IncidentHandling{Done: "Diperiksa dokter", Next: "Pasang pegangan"}
			i := surely(w.HandleIncident(ctx, w.chief, w.c.ID, list[0].ID, handling))
			w.asked(nobodyAsked)
			_, err := w.HandleIncident(ctx, w.lead, w.c.ID, i.ID, handling)
			kind(t, err, domain.Conflict)
			surely(w.Care().FinishTask(ctx, w.lead, w.c.ID, i.Handling.Task, ""))
			if !i.IsOpen() || surely(w.Incidents(ctx, w.lead, w.c.ID))[0].IsOpen() {
				t.Error("an incident must be open until what follows from it is done")
			}
		})
	}
}

func TestASeriousIncidentMarksThePerson(t *testing.T) {
	w := newWard(t, "SRK")
	old := domain.Note{ID: id[domain.NoteID]("a"), Case: w.c.ID, Kind: "incident", Text: "Dulu", At: start.AddDate(-1, 0, 0), Balai: "SRK"}
	w.put(table.Notes, w.c.ID, string(old.ID), old)
	w.asked(nobodyAsked)
	report := caseload.IncidentReport{Event: "kecelakaan", Account: "Kepalanya terbentur, muntah", Serious: true}
	_, err := w.ReportIncident(ctx, w.other, w.c.ID, report)
	kind(t, err, domain.Forbidden)
	i := surely(w.ReportIncident(ctx, w.nurse, w.c.ID, report))
	w.asked("incident|incident||danger||danger")
	if list := surely(w.Incidents(ctx, w.lead, w.c.ID)); len(list) != 2 || !list[0].Serious || list[1].Account != "Dulu" {
		t.Errorf("incidents: %+v", list)
	}
	surely(w.HandleIncident(ctx, w.lead, w.c.ID, i.ID, caseload.IncidentHandling{Done: "Dibawa ke RSUD"}))
	w.asked("safety|safety||danger||danger")
	if w.mark(w.lead).Unread {
		t.Error("whoever has seen to the incident is said not to know of it")
	}
}
