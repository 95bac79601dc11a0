package caseload_test

import (
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/cases/caseload/caseforms"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/domain/staffing"
)

func (w *careTeam) assessment() forms.InstanceID {
	return surely(w.Forms().Begin(ctx, w.staff[domain.Worker], w.c.ID, "F3")).ID
}

func (w *careTeam) ask(sheet forms.InstanceID, section string, of domain.Actor) (forms.Request, error) {
	return w.Forms().AskForSection(ctx, w.staff[domain.Worker], w.c.ID, sheet, caseforms.NewSectionRequest{Section: section, To: of.User})
}

func TestAColleagueSeesHerSectionUntilSheHasSigned(t *testing.T) {
	w := newCareTeam(t)
	lead, her, fs, sheet := w.staff[domain.Worker], w.hire("maya", staffing.Psychologist, ""), w.Forms(), w.assessment()
	r := surely(w.ask(sheet, "psikologis", her))
	if again := surely(w.ask(sheet, "psikologis", her)); again.ID != r.ID {
		t.Error("she is asked twice")
	}
	same(t, w.tasks(her, "section")+"/"+w.tasks(lead, "section"), "section asked/")
	same(t, w.marksFor(her), "#need #psikologis")
	asked := surely(fs.AskedSection(ctx, her, w.c.ID, r.ID))
	if len(asked.Form.Sections) != 1 || asked.Section.Answer.Values.One("trauma") != "#psikologis" {
		t.Errorf("she gets %+v", asked)
	}
	_, err := fs.Sheet(ctx, her, w.c.ID, sheet)
	kind(t, err, domain.Forbidden)
	_, err = fs.AskedSection(ctx, w.staff[staffing.Psychologist], w.c.ID, r.ID)
	kind(t, err, domain.NotFound)
	_, err = fs.SignAsked(ctx, her, w.c.ID, r.ID, 1)
	kind(t, err, domain.Invalid)

	values := forms.Values{}
	for _, f := range asked.Form.Sections[0].Fields {
		values[f.Key] = []string{domain.NotYet}
	}
	saved := surely(fs.SaveAsked(ctx, her, w.c.ID, r.ID, 1, values))
	_, err = fs.SignAsked(ctx, her, w.c.ID, r.ID, 1)
	kind(t, err, domain.Conflict)
	surely(fs.SignAsked(ctx, her, w.c.ID, r.ID, saved.Version))
	same(t, w.tasks(her, "section")+"/"+w.tasks(lead, "section"), "/section signed")
	if g := surely(fs.Sheet(ctx, lead, w.c.ID, sheet)).Sheet.Signatures[0]; g.Signer != "Uji maya" || g.TypedBy != "" || g.Section != "psikologis" {
		t.Errorf("her signature is %+v", g)
	}
	_, err = w.Assistance().Brief(ctx, her, w.c.ID, domain.English, "")
	kind(t, err, domain.Forbidden)
}

func TestARequestIsNeverLeftWithNobody(t *testing.T) {
	w := newCareTeam(t)
	lead, her, fs, sheet := w.staff[domain.Worker], w.staff[staffing.Psychologist], w.Forms(), w.assessment()
	for section, of := range map[string]domain.Actor{"hiv": her, "biologis": w.staff[staffing.Instructor],
		"sosial": w.staff[domain.AdminIT], "none": her} {
		_, err := w.ask(sheet, section, of)
		kind(t, err, domain.Invalid)
	}
	r := surely(w.ask(sheet, "psikologis", her))
	ok(t, fs.DeclineAsked(ctx, her, w.c.ID, r.ID, "Sedang cuti"))
	same(t, w.tasks(lead, "section"), "section declined")
	surely(w.Assistance().Brief(ctx, her, w.c.ID, domain.English, "")) // she was in the team before

	r = surely(w.ask(sheet, "psikologis", her))
	same(t, w.tasks(lead, "section"), "")
	w.clock(9, 8, 0)
	same(t, w.tasks(her, "section")+"/"+w.tasks(lead, "section"), "section asked/section stuck")
	w.clock(0, 9, 0)
	ok(t, w.accounts.DropMember(ctx, teamHead, w.c.ID, her.User))
	same(t, w.tasks(her, "section")+"/"+w.tasks(lead, "section"), "/section stuck")
	ok(t, fs.WithdrawRequest(ctx, lead, w.c.ID, r.ID))
	same(t, w.tasks(lead, "section"), "")

	w.c = surely(w.Get(ctx, lead, w.c.ID)).Case
	w.change(t, func(c *domain.Case) { c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretHIV} })
	_, err := w.ask(sheet, "psikologis", her)
	kind(t, err, domain.Invalid)
	if people := surely(w.Assistance().People(ctx, her)); len(people) > 0 {
		t.Errorf("a refused request let her in: %+v", people)
	}
}

func TestASignedAssessmentIsContinuedForAColleague(t *testing.T) {
	w := newCareTeam(t)
	lead, sheet := w.staff[domain.Worker], w.assessment()
	old := surely(w.Forms().Sheet(ctx, lead, w.c.ID, sheet)).Sheet
	old.Signatures = []forms.Signature{ // as earlier releases kept them
		{By: lead.User, Name: "Siapa Saja", Profession: "psikolog", At: start, Balai: "SRK"},
		{By: id[domain.UserID]("e"), Name: "Ns. Wulan", Profession: "perawat", At: start, Balai: "MGL"},
		{By: lead.User, Profession: forms.SocialWorker, At: start, Balai: "SRK"},
	}
	ok(t, w.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(table.FormSheets, string(w.c.ID), string(sheet), old) }))
	said := ""
	for _, g := range surely(w.Forms().Sheet(ctx, lead, w.c.ID, sheet)).Sheet.Signatures {
		said += g.Signer + "/" + g.TypedBy + " "
	}
	same(t, said, "/Uji /MGL Uji/ ")

	w.clock(0, 9, 0)
	carer := w.staff[staffing.Carer]
	r := surely(w.ask(sheet, "sosial", carer))
	asked := surely(w.Forms().AskedSection(ctx, carer, w.c.ID, r.ID))
	if r.Sheet == sheet || asked.Section.Answer.Values.One("ekonomi") != "#sosial" {
		t.Errorf("she is asked for %+v", asked)
	}
	if g := forms.SignatureOf(staffing.Carer); g.Role != staffing.Carer ||
		len(forms.Signature{Profession: g.Profession, By: carer.User}.Check()) > 0 {
		t.Errorf("a carer signs as %+v", g)
	}
}

func TestASessionIsOneService(t *testing.T) {
	w := newCareTeam(t)
	lead, her, a := w.staff[domain.Worker], w.staff[staffing.Therapist], w.Assistance()
	unplanned, err := a.RecordSession(ctx, her, w.c.ID, caseload.Session{Activity: "latihan"})
	ok(t, err)
	ok(t, a.TakeBackSession(ctx, her, w.c.ID, unplanned.ID))
	plan := surely(w.Care().PutGoal(ctx, lead, w.c.ID, 0, aGoal()))
	plan = surely(w.Care().EditPlan(ctx, lead, w.c.ID, plan.Version, care.PlanHead{WithPerson: true}))
	goal := surely(w.Care().ApprovePlan(ctx, teamHead, w.c.ID, plan.Version)).Data.Goals[0].ID
	services := func() []care.Record[care.Service] { return surely(w.Care().Services.List(ctx, lead, w.c.ID)) }

	click, told := caseload.Session{Goal: goal}, caseload.Session{Goal: goal, Minutes: 45, Remark: "12 meter"}
	surely(a.RecordSession(ctx, lead, w.c.ID, click))
	s := surely(a.RecordSession(ctx, her, w.c.ID, told))
	surely(a.RecordSession(ctx, her, w.c.ID, told))
	if seen := surely(a.RecordSession(ctx, w.staff[staffing.Nurse], w.c.ID, click)); seen.Remark != "" {
		t.Errorf("a click shows the nurse %+v", seen)
	}
	want := care.Service{Day: "2026-03-02", Component: "K4a", Activity: "fisioterapi", Base: "residensial", Goal: goal, Provider: "Uji", Amount: 45, Unit: "menit", Remark: "12 meter"}
	if all := services(); len(all) != 1 || all[0].Data != want || all[0].By != her.User {
		t.Fatalf("the services are %+v", all)
	}
	told.Remark = "sore: 14 meter"
	_, err = a.RecordSession(ctx, her, w.c.ID, told)
	kind(t, err, domain.Invalid)
	_, err = a.RecordSession(ctx, w.staff[staffing.Instructor], w.c.ID, click)
	kind(t, err, domain.Invalid)
	told.Again = true
	second := surely(a.RecordSession(ctx, her, w.c.ID, told))
	if b := surely(a.Brief(ctx, her, w.c.ID, domain.English, "")); b.Goals[0].Given != 2 || len(b.Sessions) != 2 || b.Need != "#need" {
		t.Errorf("the therapist sees %+v", b)
	}
	kind(t, a.TakeBackSession(ctx, lead, w.c.ID, second.ID), domain.NotFound)
	ok(t, a.TakeBackSession(ctx, her, w.c.ID, second.ID))
	w.clock(2, 8, 0)
	kind(t, a.TakeBackSession(ctx, her, w.c.ID, s.ID), domain.Conflict)
	surely(a.RecordSession(ctx, her, w.c.ID, caseload.Session{Goal: goal, Day: s.Day, Minutes: 30, Corrects: s.ID}))
	if all := services(); len(all) != 1 || all[0].Data.Amount != 30 {
		t.Errorf("after a slip and a correction: %+v", all)
	}
	typed := surely(w.Care().Services.Add(ctx, lead, w.c.ID, care.Service{Day: "2026-03-03", Goal: goal}))
	same(t, typed.Data.Component+" "+typed.Data.Activity+" "+typed.Data.Base, "K4a fisioterapi residensial")
}
