package datarights_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/office/tasklist"
)

var (
	carriedOut = privacy.SubjectAnswer{Answer: "sudah dilaksanakan"}
	publicTask = caseload.BasisDecision{Basis: domain.ByPublicTask, Why: "penetapan pengadilan"}
)

func (b *balai) askFor(kind string) string {
	b.pass(time.Minute)
	return must(b.privacy.AskRequest(ctx, dpo, b.id, privacy.NewSubjectRequest{Kind: kind, From: "wali", Words: "mohon"})).ID
}

func (b *balai) request(id string) privacy.SubjectRequest {
	r, _ := domain.First(must(b.privacy.Requests(ctx, dpo)), func(r privacy.SubjectRequest) bool { return r.ID == id })
	return r
}

func (b *balai) claimDone(id string) error {
	return errorOf(b.privacy.AnswerRequest(ctx, dpo, b.id, id, carriedOut))
}

// rightsTasks are the kinds of somebody's tasks about requests, erasures and withdrawals.
func (b *balai) rightsTasks(by domain.Actor) (kinds []string) {
	b.taskIndex.Stale()
	ours := []string{tasklist.ToAnswerAsked, tasklist.ToConfirm, tasklist.ToDecideBasis, tasklist.ToCloseForErasure, tasklist.ToCorrect}
	for _, e := range must(b.taskIndex.TaskItems(ctx, by, tasklist.TaskQuery{})).Items {
		if slices.Contains(ours, e.Kind) {
			kinds = append(kinds, e.Kind)
		}
	}
	slices.Sort(kinds)
	return kinds
}

func (b *balai) closeCase() {
	must(b.cases.Close(ctx, worker, b.id, b.get().Version, "mengundurkan diri", ""))
}

func (b *balai) agreeToService() domain.ConsentID {
	b.pass(time.Minute)
	consent := domain.Consent{Scope: domain.ForProcessing, Purpose: "layanan", How: "written", GivenBy: "person"}
	return must(b.cases.AddConsent(ctx, worker, b.id, consent)).ID
}

func (b *balai) undecided(by domain.Actor) int { return len(must(b.cases.Withdrawals(ctx, by))) }

func TestNoRequestIsCarriedOutBySayingSo(t *testing.T) {
	w, _, _, srk := newWorld(t)
	for _, kind := range privacy.SubjectAsks {
		if kind == privacy.AskMend { // only a person can judge a correction
			continue
		}
		id := srk.askFor(kind)
		w.is(domain.Conflict, srk.claimDone(id))
		w.want("[asked]", srk.rightsTasks(dpo))
		must(srk.privacy.AnswerRequest(ctx, dpo, srk.id, id, privacy.SubjectAnswer{Refused: true, Answer: "bukan walinya"}))
		w.want("[] [] false", srk.rightsTasks(dpo), srk.rightsTasks(worker), srk.request(id).CarriedOut)
	}
}

func TestTheWorkCarriesARequestOutEachTime(t *testing.T) {
	w, _, _, srk := newWorld(t)
	for _, name := range []string{"Paimin", "Paiman"} {
		looks, correction, restriction := srk.askFor(privacy.AskLooks), srk.askFor(privacy.AskMend), srk.askFor(privacy.AskRestrict)
		w.want("print correct restrict [correct]",
			srk.request(looks).Next, srk.request(correction).Next, srk.request(restriction).Next, srk.rightsTasks(worker))
		must(srk.privacy.Looks(ctx, dpo, srk.id))
		srk.correct(name)
		srk.restrict()
		w.want("answer correct true [correct]",
			srk.request(looks).Next, srk.request(correction).Next, srk.request(restriction).CarriedOut, srk.rightsTasks(worker))
		for _, id := range []string{looks, correction, restriction} {
			w.is(nil, srk.claimDone(id))
			w.is(domain.Conflict, srk.claimDone(id))
		}
		w.is(nil, srk.privacy.Lift(ctx, dpo, srk.id))
		w.is(nil, srk.privacy.ReopenUnfulfilled(ctx))
		w.want("[]", srk.rightsTasks(dpo))
	}
}

func TestARequestToEraseLeadsThroughTheErasure(t *testing.T) {
	w, _, _, srk := newWorld(t)
	id := srk.askFor(privacy.AskErase)
	at := func(want string) {
		t.Helper()
		w.want(want, srk.request(id).Next, srk.rightsTasks(worker), srk.rightsTasks(dpo), srk.rightsTasks(head))
		w.is(domain.Conflict, srk.claimDone(id))
	}
	at("close [erasure close] [asked] []")
	must(srk.privacy.Hold(ctx, dpo, srk.id, privacy.NewHold{Needed: "pengadilan negeri", Paper: "1"}))
	at("held [] [asked] []")
	w.is(nil, srk.privacy.EndHold(ctx, dpo, srk.id))
	srk.closeCase()
	at("erase [] [asked] []")
	e := must(srk.privacy.AskErasure(ctx, dpo, srk.id, privacy.NewErasure{Reason: revocation.ErasedOnRequest, Letter: "1"}))
	at("confirm [] [] [confirm]")
	w.want("true", e.Due.Equal(srk.request(id).Due))
	w.is(nil, srk.privacy.DropErasure(ctx, head, e.ID))
	at("erase [] [asked] []")
	srk.erase(revocation.ErasedOnRequest)
	w.want("[] []", must(srk.privacy.Requests(ctx, dpo)), srk.rightsTasks(dpo))
}

func TestAStoredAnswerThatWasUntrueIsATaskAgain(t *testing.T) {
	w, mgl, _, srk := newWorld(t)
	answerAsBefore := func(b *balai, kinds ...string) {
		for _, kind := range kinds {
			b.put(table.Requests, kind, privacy.SubjectRequest{
				ID: kind, Case: b.id, Kind: kind, At: w.now, Due: w.now, Done: w.now, Answer: "sudah",
			})
		}
	}
	answerAsBefore(srk, privacy.SubjectAsks...)
	answerAsBefore(mgl, privacy.AskLooks, privacy.AskRestrict)
	must(mgl.privacy.Looks(ctx, dpo, mgl.id))
	mgl.restrict() // at srk it is only another balai's restriction
	w.is(nil, mgl.privacy.Lift(ctx, dpo, mgl.id))
	w.pass(48 * time.Hour)
	for range 2 {
		w.is(nil, srk.privacy.ReopenUnfulfilled(ctx))
		w.is(nil, mgl.privacy.ReopenUnfulfilled(ctx))
		w.want("5 [erasure close] sudah []",
			len(srk.rightsTasks(dpo)), srk.rightsTasks(worker), srk.request(privacy.AskErase).Earlier.Answer, mgl.rightsTasks(dpo))
	}
}

func TestAWithdrawnConsentDemandsADecision(t *testing.T) {
	w, mgl, _, srk := newWorld(t)
	w.is(domain.Conflict, srk.cases.DecideBasis(ctx, dpo, srk.id, publicTask))
	mgl.withdraw(w.consent.ID) // at a former balai
	waiting := must(srk.cases.Frame(ctx, worker, srk.id)).Withdrawal
	w.want("true 0", waiting.Due.Equal(w.now.Add(72*time.Hour)), mgl.undecided(dpo))
	w.want("[basis] [basis] []", srk.rightsTasks(worker), srk.rightsTasks(dpo), srk.rightsTasks(head))
	w.pass(73 * time.Hour)
	inCase := must(srk.taskIndex.TaskItems(ctx, worker, tasklist.TaskQuery{Case: srk.id, Kind: tasklist.ToDecideBasis}))
	w.want("[basis] [basis] 1", srk.rightsTasks(worker), srk.rightsTasks(head), len(inCase.Items))

	// Care goes on, also after the deadline.
	must(srk.cases.AddNote(ctx, worker, srk.id, domain.Note{Kind: "progress", Text: "kejang, dibawa ke IGD"}))
	must(srk.cases.Care().AddTask(ctx, worker, srk.id, care.Task{What: "jemput dari IGD", Due: "2026-03-06"}))

	w.is(domain.Invalid, srk.cases.DecideBasis(ctx, dpo, srk.id, caseload.BasisDecision{Basis: domain.ByConsent, Why: publicTask.Why}))
	w.is(domain.Forbidden, srk.cases.DecideBasis(ctx, actor("e", domain.Worker), srk.id, publicTask))
	editBasis := func(basis domain.Basis) {
		must(srk.cases.Edit(ctx, worker, srk.id, srk.get().Version, domain.Patch{Basis: &basis}))
	}
	decide := func() { w.is(nil, srk.cases.DecideBasis(ctx, dpo, srk.id, publicTask)) }
	var consent domain.ConsentID
	for _, round := range []struct{ raise, settle func() }{
		{func() {}, decide},
		{func() { editBasis(domain.ByConsent) }, decide},
		{func() { srk.withdraw(srk.agreeToService()) }, func() { editBasis(domain.ByLegalDuty) }},
		{func() { srk.withdraw(srk.agreeToService()) }, func() { consent = srk.agreeToService() }},
		{func() { srk.withdraw(consent) }, srk.closeCase},
	} {
		round.raise()
		w.want("1 [basis]", srk.undecided(dpo), srk.rightsTasks(worker))
		round.settle()
		w.want("0 [] []", srk.undecided(dpo), srk.rightsTasks(worker), srk.rightsTasks(dpo))
	}
}

func TestACaseGoesOnThroughItsStagesOnTheOtherBasis(t *testing.T) {
	w, _, _, srk := newWorld(t)
	srk.withdraw(w.consent.ID)
	must(srk.cases.AddNote(ctx, worker, srk.id, domain.Note{Kind: "rapid assessment", Text: "perlu dirawat"}))
	before := srk.get().Stage
	w.is(nil, srk.cases.DecideBasis(ctx, worker, srk.id, publicTask))
	w.want("true true", before == domain.Agreement, srk.get().Stage == domain.Assessment)
}

func TestTheDeskKeepsAConfidentialCaseConfidential(t *testing.T) {
	w, _, _, srk := newWorld(t)
	number := privacy.SubjectQuery{Number: "No. " + strings.ToLower(srk.get().Number) + "\r\n"}
	w.want("P.", must(srk.privacy.FindSubject(ctx, dpo, number)).Initials)
	w.is(domain.Forbidden, errorOf(srk.privacy.FindSubject(ctx, worker, number)))
	srk.edit(func(c *domain.Case) { c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretHIV} })
	srk.withdraw(w.consent.ID)
	w.want("", must(srk.privacy.FindSubject(ctx, dpo, number)).Initials)
	unknown := errorOf(srk.privacy.FindSubject(ctx, supervisor, privacy.SubjectQuery{Number: "SRK-2026-9"}))
	w.want(unknown.Error(), errorOf(srk.privacy.FindSubject(ctx, supervisor, number)))
	w.want("1 0 1", srk.undecided(dpo), srk.undecided(supervisor), srk.undecided(granted(head)))
	w.is(domain.NotFound, srk.cases.DecideBasis(ctx, supervisor, srk.id, publicTask))
	w.is(nil, srk.cases.DecideBasis(ctx, worker, srk.id, publicTask))
}
