package caseload_test

import (
	"slices"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
)

// A stagedCase is a case whose work a test saves piece by piece.
type stagedCase struct {
	*desk
	t *testing.T
	domain.Case
}

func staged(t *testing.T, at time.Time, claims ...domain.IdentityDetail) stagedCase {
	d := newDesk(t, "SRK", wib)
	c, _, _, err := d.Open(ctx, worker, domain.Intake{At: at, Urgency: domain.NotUrgent, Basis: domain.ByConsent, Claims: claims})
	ok(t, err)
	return stagedCase{d, t, c}
}

func february(day int) time.Time { return time.Date(2026, 2, day, 9, 0, 0, 0, wib) }

func (s stagedCase) note(kind string, at time.Time) {
	s.t.Helper()
	_, err := s.AddNote(ctx, worker, s.ID, domain.Note{Kind: kind, Text: "aman", At: at})
	ok(s.t, err)
}

func (s stagedCase) agree(at time.Time) domain.Consent {
	s.t.Helper()
	c, err := s.AddConsent(ctx, worker, s.ID, domain.Consent{Scope: domain.ForProcessing, Purpose: "layanan", How: "written", GivenBy: "person", At: at})
	ok(s.t, err)
	return c
}

func (s stagedCase) confer(role string, tasks ...care.Task) error {
	c := care.Conference{Day: "2026-03-02", People: []care.Participant{{Role: role, Name: "Contoh"}}, Decisions: "Dilayani di rumah"}
	return s.Care().Confer(ctx, worker, s.ID, c, tasks)
}

func (s stagedCase) approvePlan() care.Goal {
	s.t.Helper()
	p, err := s.Care().SendPlan(ctx, worker, s.ID, 0, care.PlanHead{WithPerson: true}, []care.Goal{aGoal()})
	ok(s.t, err)
	p, err = s.Care().ApprovePlan(ctx, supervisor, s.ID, p.Version)
	ok(s.t, err)
	return p.Data.Goals[0]
}

func (s stagedCase) stands(stage domain.Stage, next domain.Milestone) {
	s.t.Helper()
	r, err := s.Forms().Readiness(ctx, worker, s.ID)
	ok(s.t, err)
	if r.Stage != stage || r.Next != next {
		s.t.Fatalf("at stage %d before %q, want %d before %q", r.Stage, r.Next, stage, next)
	}
}

// moves are the dated steps, oldest first.
func (s stagedCase) moves() (steps []domain.HistoryEntry, days []domain.Day) {
	s.t.Helper()
	all := slices.DeleteFunc(s.export(s.t, s.ID).Steps, func(step domain.HistoryEntry) bool { return !step.Dated() })
	slices.SortFunc(all, func(a, b domain.HistoryEntry) int { return a.At.Compare(b.At) })
	for i, step := range all {
		if i > 0 && (step.Stage <= all[i-1].Stage || !step.At.After(all[i-1].At)) {
			s.t.Fatalf("the steps are out of order: %+v", all)
		}
		days = append(days, domain.DayOf(step.At.In(wib)))
	}
	return all, days
}

func (s stagedCase) movedOn(want ...domain.Day) {
	s.t.Helper()
	if _, days := s.moves(); !slices.Equal(days, want) {
		s.t.Fatalf("moved on %v, want %v", days, want)
	}
}

func TestTheStageFollowsTheWork(t *testing.T) {
	s := staged(t, time.Time{})
	s.stands(domain.Access, domain.RapidAssessed)
	complete(t, s.desk, s.ID, forms.Rapid)
	s.stands(domain.Agreement, domain.Agreed)
	s.agree(time.Time{})
	s.stands(domain.Assessment, domain.Assessed)
	assessed(t, s.desk, s.ID)
	s.stands(domain.Assessment, domain.Conferred)
	ok(t, s.confer("keluarga"))
	s.stands(domain.Assessment, domain.TeamHeard)
	ok(t, s.confer("psikolog"))
	s.stands(domain.Planning, domain.Planned)
	s.note("progress", time.Time{})
	goal := s.approvePlan()
	s.stands(domain.Implementation, domain.Served)
	_, err := s.Care().Services.Add(ctx, worker, s.ID, care.Service{Day: "2026-03-02", Component: "K4a", Activity: "fisioterapi", Base: "harian", Goal: goal.ID})
	ok(t, err)
	s.stands(domain.Implementation, forms.Reviewed)
	ok(t, s.confer("terapis"))
	s.stands(domain.Monitoring, "")
	if steps, _ := s.moves(); len(steps) != 5 || !caseload.Beneficiary(steps) {
		t.Errorf("the history has %+v", steps)
	}
}

func TestNoWorkTakesACasePastAMissingConsent(t *testing.T) {
	s := staged(t, time.Time{})
	assessed(t, s.desk, s.ID) // it stands in for the rapid one
	s.approvePlan()
	s.stands(domain.Agreement, domain.Agreed)
	s.agree(time.Time{})
	s.stands(domain.Implementation, domain.Served)
	s.moves()

	s = staged(t, time.Time{})
	s.note("rapid assessment", time.Time{})
	_, err := s.WithdrawConsent(ctx, worker, s.ID, s.agree(time.Time{}).ID)
	ok(t, err)
	assessed(t, s.desk, s.ID)
	ok(t, s.confer("perawat"))
	s.stands(domain.Assessment, domain.Agreed)
}

func TestAMoveHasTheDayOfItsWork(t *testing.T) {
	s := staged(t, february(10))
	s.note("rapid assessment", february(11))
	s.agree(february(13))
	s.movedOn("2026-02-11", "2026-02-13")

	s = staged(t, february(10)) // in the other order, and with a consent from before the assessment
	s.agree(february(10))
	s.note("rapid assessment", february(12))
	s.movedOn("2026-02-12", "2026-02-12")
}

func TestOldWorkRewritesNoMonth(t *testing.T) {
	s := staged(t, february(10))
	s.agree(february(10))
	c, err := s.Edit(ctx, worker, s.ID, s.Version, domain.Patch{Mode: new(domain.SRP)})
	ok(t, err)
	s.note("rapid assessment", february(11))
	s.movedOn() // a balai that only refers walks no stages
	_, err = s.Edit(ctx, worker, s.ID, c.Version, domain.Patch{Mode: new(domain.OSS)})
	ok(t, err)
	s.note("visit", time.Time{})
	s.movedOn("2026-03-02", "2026-03-02")
}

func TestAProgramThatMovesTheStageItselfIsNotRefused(t *testing.T) {
	s := staged(t, february(10))
	s.note("rapid assessment", time.Time{})
	s.agree(time.Time{})
	assessed(t, s.desk, s.ID)
	ok(t, s.confer("psikolog"))
	c, err := s.Edit(ctx, worker, s.ID, s.Version, domain.Patch{Need: new("kursi roda")})
	ok(t, err)
	for i, day := range []domain.Day{"", "2026-02-11", "2026-02-12", ""} {
		if c, err = s.MoveStage(ctx, worker, s.ID, c.Version, domain.Stage(1+i), "dari kertas", day); err != nil || c.Stage != domain.Planning {
			t.Fatalf("asked for stage %d: at %d, %v", 1+i, c.Stage, err)
		}
	}
	s.movedOn("2026-02-11", "2026-02-12", "2026-03-02")
	if steps, _ := s.moves(); steps[0].Words != "dari kertas" {
		t.Errorf("the reason is lost: %+v", steps[0])
	}
	_, err = s.MoveStage(ctx, worker, s.ID, s.Version, domain.Assessment, "", "")
	kind(t, err, domain.Conflict) // it has missed an edit
	_, err = s.MoveStage(ctx, worker, s.ID, c.Version, domain.Assessment, "asesmen ulang", "")
	ok(t, err)
	s.stands(domain.Assessment, domain.Assessed)
}

func TestOnlyOwnWorkMakesAnEarlierStageAConfirmation(t *testing.T) {
	for _, tt := range []struct {
		name      string
		by        domain.Actor
		approved  bool // by the supervisor, which moves the case to stage 5
		to, stays domain.Stage
	}{
		{"own work", worker, false, domain.Agreement, domain.Planning},
		{"own work, from the beginning", worker, false, domain.Access, domain.Planning},
		{"a colleague's work", supervisor, false, domain.Assessment, domain.Assessment},
		{"partly a colleague's work", worker, true, domain.Assessment, domain.Assessment},
		{"where a colleague's work took it", worker, true, domain.Implementation, domain.Implementation},
	} {
		t.Run(tt.name, func(t *testing.T) {
			s := staged(t, february(10))
			s.agree(time.Time{})
			assessed(t, s.desk, s.ID)
			ok(t, s.confer("psikolog"))
			if tt.approved {
				s.approvePlan()
			}
			for try := range 3 {
				s.at(s.now().Add(time.Minute))
				c, err := s.MoveStage(ctx, tt.by, s.ID, s.Version, tt.to, "dari kertas", "")
				if s.Case = c; err != nil || c.Stage != tt.stays {
					t.Fatalf("try %d: at %d, %v", try, c.Stage, err)
				}
			}
		})
	}
}

func TestTheStageOfACaseCanAlwaysBeAskedFor(t *testing.T) {
	s := staged(t, time.Time{})
	s.note("rapid assessment", time.Time{})
	c, err := s.MoveStage(ctx, worker, s.ID, s.Version, domain.Assessment, "tidak sadar, walinya dicari", "")
	ok(t, err)
	_, err = s.MoveStage(ctx, worker, s.ID, c.Version, domain.Assessment, "", "") // still without a consent
	ok(t, err)
}

func TestACaseThatWentBackWaitsForNewWork(t *testing.T) {
	s := staged(t, time.Time{})
	s.agree(time.Time{})
	assessed(t, s.desk, s.ID)
	s.approvePlan()
	_, err := s.MoveBack(ctx, worker, s.ID, s.Version, domain.Monitoring, "", "")
	kind(t, err, domain.Invalid)
	_, err = s.MoveBack(ctx, worker, s.ID, s.Version, domain.Assessment, "keadaannya berubah", "")
	ok(t, err)
	s.note("progress", time.Time{})
	s.stands(domain.Assessment, domain.Assessed)
	again, err := s.Forms().Begin(ctx, worker, s.ID, forms.Assessment)
	ok(t, err)
	_, err = s.Forms().Sign(ctx, worker, s.ID, again.ID, forms.Signature{Profession: forms.SocialWorker})
	ok(t, err)
	s.stands(domain.Planning, domain.PlanApproved)
}

func TestADayThatSomebodyNamesWinsOverAMoveByWork(t *testing.T) {
	s := staged(t, february(10))
	s.note("rapid assessment", time.Time{})
	s.agree(time.Time{})
	c, err := s.Close(ctx, worker, s.ID, s.Version, "mengundurkan diri", "2026-02-20")
	ok(t, err)
	s.movedOn("2026-02-20", "2026-02-20", "2026-02-20")
	steps, _ := s.moves()
	_, err = s.Redate(ctx, worker, s.ID, c.Version, steps[2].ID, "2026-02-15")
	ok(t, err)
	s.movedOn("2026-02-15", "2026-02-15", "2026-02-15")

	s = staged(t, february(10))
	s.note("rapid assessment", february(11))
	_, err = s.Redate(ctx, worker, s.ID, s.Version, "", "2026-02-14")
	ok(t, err)
	s.movedOn("2026-02-14")
}

func TestTheDecisionsOfAConferenceBecomeTasks(t *testing.T) {
	s := staged(t, time.Time{})
	call := care.Task{What: "Telepon Dinsos", Due: "2026-03-09"}
	err := s.confer("psikolog", call, care.Task{What: "Tanpa hari"})
	if faults := domain.FieldErrors(err); len(faults) != 1 || faults[0].Field != "tasks.1.due" {
		t.Fatalf("a task without a day: %v", err)
	}
	ok(t, s.confer("psikolog", call))
	if kept := s.export(t, s.ID).Care; len(kept.Conferences) != 1 || len(kept.Tasks) != 1 || kept.Tasks[0].Data != call {
		t.Errorf("kept %+v", kept)
	}
}

func TestGoalsAreProposedFromTheAssessment(t *testing.T) {
	s := staged(t, time.Time{})
	sheet, err := s.Forms().Begin(ctx, worker, s.ID, forms.Assessment)
	ok(t, err)
	_, err = s.Forms().Save(ctx, worker, s.ID, sheet.ID, "kebutuhan", 0, forms.Values{"makanan": {"4"}, "adminduk": {"1"}})
	ok(t, err)
	proposed := func() []care.Goal {
		file, err := s.Care().File(ctx, worker, s.ID, care.PartPlan)
		ok(t, err)
		return file.Proposed
	}
	goals := proposed()
	if len(goals) != 1 || goals[0].Activity != "pengurusan dokumen" || goals[0].Until != "2026-06-02" {
		t.Fatalf("proposed %+v", goals)
	}
	_, err = s.Care().SendPlan(ctx, worker, s.ID, 0, care.PlanHead{WithFamily: true}, goals)
	kind(t, err, domain.Invalid) // nobody has said where the service is given
	goals[0].Base = "komunitas"
	_, err = s.Care().SendPlan(ctx, worker, s.ID, 0, care.PlanHead{}, goals)
	kind(t, err, domain.Invalid) // made with nobody
	_, err = s.Care().SendPlan(ctx, worker, s.ID, 0, care.PlanHead{WithFamily: true}, goals)
	ok(t, err)
	if again := proposed(); len(again) > 0 {
		t.Errorf("proposed again: %+v", again)
	}
}

func TestQuestionsThatCannotApplyAreNotAsked(t *testing.T) {
	person := func(sex, born string) []domain.IdentityDetail {
		return []domain.IdentityDetail{
			{Kind: domain.DetailSex, Value: sex, Standing: domain.Stated}, {Kind: domain.DetailBorn, Value: born, Standing: domain.Stated},
		}
	}
	for name, tt := range map[string]struct {
		claims []domain.IdentityDetail
		asked  []string
	}{
		"a woman of 70": {person("P", "1956"), nil},
		"a woman of 30": {person("P", "1996"), []string{"hamil"}},
		"a boy":         {person("L", "2012"), []string{"anak_sendiri"}},
		"not known":     {nil, []string{"anak_sendiri", "hamil"}},
	} {
		s := staged(t, time.Time{}, tt.claims...)
		if got := askedOfRapid(t, s.Cases, s.ID); !slices.Equal(got, tt.asked) {
			t.Errorf("%s is asked %v, want %v", name, got, tt.asked)
		}
	}

	s := staged(t, time.Time{}, person("L", "1956")...)
	own, _ := forms.BuiltInByRef("F2/1")
	own.Sections = append(slices.Clone(own.Sections), forms.Section{Key: "bersalin", Title: own.Title, Fields: []forms.Field{
		{Key: "bidan", Kind: forms.FieldText, Label: own.Title, Required: true, Only: forms.Childbearing},
	}})
	_, err := s.Forms().PutForm(ctx, worker, own)
	ok(t, err)
	sheet, err := s.Forms().Begin(ctx, worker, s.ID, forms.Rapid)
	ok(t, err)
	_, err = s.Forms().Save(ctx, worker, s.ID, sheet.ID, "keselamatan", 0, forms.Values{"anak_sendiri": {"no"}})
	ok(t, err) // a program may answer what it likes, and the answer shows
	if got := askedOfRapid(t, s.Cases, s.ID); !slices.Equal(got, []string{"anak_sendiri"}) {
		t.Errorf("after an answer he is asked %v", got)
	}
	_, err = s.Forms().Sign(ctx, worker, s.ID, sheet.ID, forms.Signature{Profession: forms.SocialWorker})
	if faults := domain.FieldErrors(err); len(faults) == 0 ||
		slices.ContainsFunc(faults, func(f domain.FieldError) bool { return f.Field == "bersalin.bidan" }) {
		t.Errorf("his signature lacks %v", faults)
	}
}

// askedOfRapid are those questions of the rapid assessment that are asked and are not for everybody.
func askedOfRapid(t *testing.T, cs *caseload.Cases, id domain.CaseID) (keys []string) {
	t.Helper()
	view, err := cs.Forms().Newest(ctx, worker, id, forms.Rapid)
	ok(t, err)
	for _, section := range view.Form.Sections {
		for _, f := range section.Fields {
			if f.Only != (forms.Applies{}) {
				keys = append(keys, f.Key)
			}
		}
	}
	return keys
}
