package publicrequest_test

import (
	"encoding/json"
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/copyrules"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/forms"
	"serasi/node/office/publicrequest"
	"serasi/node/office/tasklist"
)

func (b *balai) around(id domain.CaseID) []caseload.RelatedPersonView {
	return must(b.cases.Circle(ctx, worker, id, domain.Indonesian)).People
}

func (b *balai) answer(id domain.CaseID, answer string) caseload.RelatedPersonView {
	in := caseload.NewsAnswer{Answer: answer, GivenBy: "person", How: copyrules.BySigns}
	return must(b.cases.RecordAnswer(ctx, worker, id, b.around(id)[0].ID, in))
}

func (b *balai) toAsk() int {
	return len(must(b.taskIndex.TaskItems(ctx, worker, tasklist.TaskQuery{Kind: tasklist.AskForFamily})).Items)
}

func (b *balai) hears(code string) bool { return must(b.Follow(code)).Progress.Accepted != "" }

func (b *balai) fillIntake(id domain.CaseID, section string, values forms.Values) {
	sheet := must(b.cases.Forms().Begin(ctx, worker, id, forms.Intake)).ID
	must(b.cases.Forms().Save(ctx, worker, id, sheet, section, 0, values))
}

func TestTheQuestionWaitsUntilHeHasSaidYesOrNo(t *testing.T) {
	for answer, hears := range map[string]bool{caseload.HearsProgress: true, caseload.HearsHealth: true, caseload.HearsNothing: false} {
		w := newWorld(t)
		code := w.bks.ask(father)
		number := must(w.bks.Follow(code)).Number
		w.bks.passTo("GWA")
		c := w.gwa.openCase(publicrequest.CaseFromRequest{})
		w.pass(20 * day)
		nur := w.gwa.around(c.ID)[0]
		w.equal([]any{nur.Name, nur.Phone, nur.Number, nur.Waits, nur.Follows, w.gwa.toAsk(), w.bks.hears(code)},
			[]any{"Nur", "0800", number, true, true, 1, false})
		nur = w.gwa.answer(c.ID, answer)
		w.pass(0)
		w.equal([]any{nur.Hears, w.gwa.toAsk(), w.bks.hears(code), w.gwa.store.Count(table.RequestCodes)}, []any{answer, 0, hears, 0})
	}
}

func TestAnAnswerCanChange(t *testing.T) {
	b := newWorld(t).bks
	code := b.ask(father)
	id := b.openCase(publicrequest.CaseFromRequest{}).ID
	first := b.answer(id, caseload.HearsHealth)
	b.equal(b.answer(id, caseload.HearsHealth).Consent, first.Consent)
	narrower := b.answer(id, caseload.HearsProgress)
	b.equal([]any{narrower.Hears, b.hears(code), len(b.around(id))}, "[progress true 1]")
	given := must(b.cases.WithdrawConsent(ctx, worker, id, narrower.Consent))
	b.equal([]any{given.How, copyrules.ConsentWay(given), b.around(id)[0].Hears, b.hears(code), b.toAsk()}, "[spoken signs nothing false 0]")
	b.answer(id, caseload.HearsProgress)
	b.equal(b.hears(code), true)
	b.answer(id, caseload.HearsNothing)
	b.equal(b.hears(code), false)
	for _, in := range []caseload.NewsAnswer{{}, {Answer: "progress", GivenBy: "person"}, {Answer: "progress", GivenBy: "family", How: "spoken"}} {
		b.is(errOf(b.cases.RecordAnswer(ctx, worker, id, first.ID, in)), domain.Invalid)
	}
	yes := caseload.NewsAnswer{Answer: "progress", GivenBy: "person", How: "spoken"}
	b.is(errOf(b.cases.RecordAnswer(ctx, colleague, id, first.ID, yes)), domain.Forbidden)
}

func TestNobodyIsAskedForWhomNothingWouldShow(t *testing.T) {
	for _, why := range []string{"secret", "restricted", "died", "handed over", "erased", "barred", "unnamed"} {
		b := newWorld(t).bks
		code := b.ask(father)
		c := b.openCase(publicrequest.CaseFromRequest{})
		id, nur := string(c.ID), b.around(c.ID)[0]
		b.equal(b.toAsk(), 1)
		switch why {
		case "secret":
			c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretNAPZA}
		case "died":
			c.State, c.Reason = domain.Closed, "meninggal"
		case "handed over":
			c.State = domain.HandedOver
		case "restricted":
			b.is(b.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(table.Limits, id, id, struct{}{}) }), nil)
		case "barred":
			b.fillIntake(c.ID, "keluarga", forms.Values{"orang.0.nama": {"nur"}, "orang.0.hubungi": {forms.No}})
		case "unnamed":
			b.fillIntake(c.ID, "pelapor", forms.Values{"nama": {"Bu Nurhayati"}, "telepon": {"+62 800"}, "rahasia": {forms.Yes}})
		}
		b.is(b.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(table.Cases, id, id, c) }), nil)
		if why == "erased" {
			b.erase(c.ID)
			b.taskIndex.Stale()
		}
		err := errOf(b.cases.RecordAnswer(ctx, worker, c.ID, nur.ID, caseload.NewsAnswer{Answer: "progress", GivenBy: "person", How: "spoken"}))
		b.equal([]any{why, b.toAsk(), err != nil, b.hears(code)}, []any{why, 0, true, false})
		if why == "barred" || why == "unnamed" {
			shown := string(must(json.Marshal(b.around(c.ID))))
			b.equal([]any{why, strings.Contains(shown, `"0800"`), strings.Contains(shown, "Nur")}, []any{why, false, why == "barred"})
		}
	}
}

func TestABanEndsNewsThatWasAgreed(t *testing.T) {
	b := newWorld(t).bks
	code := b.ask(father)
	id := b.openCase(publicrequest.CaseFromRequest{Consent: agreed}).ID
	nur := b.around(id)[0]
	b.equal([]any{b.hears(code), b.toAsk()}, "[true 0]")
	nur.Barred = true
	barred := must(b.cases.ChangeSomeone(ctx, worker, id, nur.ID, nur.Version, nur.RelatedPersonDetails))
	b.is(errOf(b.cases.ChangeSomeone(ctx, worker, id, nur.ID, nur.Version, nur.RelatedPersonDetails)), domain.Conflict)
	b.equal([]any{barred.Phone, b.hears(code)}, "[ false]")
	barred.Barred = false
	lifted := must(b.cases.ChangeSomeone(ctx, worker, id, nur.ID, barred.Version, barred.RelatedPersonDetails))
	b.equal([]any{lifted.Phone, lifted.Hears, b.hears(code)}, "[0800 nothing false]")

	b.answer(id, caseload.HearsProgress)
	b.fillIntake(id, "keluarga", forms.Values{"wali": {"Nur"}, "boleh_dihubungi": {forms.No}})
	b.equal(b.hears(code), false)
}

func TestAStrangerDoesNotBecomeTheGuardianByTypingHerName(t *testing.T) {
	for phone, lines := range map[string]int{"+62 800": 1, "0811": 2} {
		b := newWorld(t).bks
		b.ask(father)
		id := b.openCase(publicrequest.CaseFromRequest{}).ID
		b.fillIntake(id, "keluarga", forms.Values{"wali": {"Nur"}, "wali_telepon": {phone}})
		b.equal([]any{len(b.around(id)), b.around(id)[0].Guardian}, []any{lines, lines == 1})
	}
}

func TestTheAskerOutlivesTheRequestAndGetsANewCode(t *testing.T) {
	b := newWorld(t).bks
	old := b.ask(father)
	id := b.openCase(publicrequest.CaseFromRequest{}).ID
	b.pass(91 * day)
	b.is(errOf(b.Follow(old)), domain.Invalid)
	nur := b.around(id)[0]
	b.equal([]any{nur.Phone, nur.Follows, nur.Ref, b.toAsk()}, "[0800 false  1]")
	b.is(errOf(b.GiveCodeTo(ctx, worker, id, nur.ID)), domain.Conflict)
	b.answer(id, caseload.HearsProgress)
	lost := must(b.GiveCodeTo(ctx, worker, id, nur.ID)).Code
	b.equal([]any{b.hears(lost), b.around(id)[0].Follows}, "[true true]")
	code := must(b.GiveCodeTo(ctx, worker, id, nur.ID)).Code
	b.pass(0)
	b.equal([]any{b.hears(lost), b.hears(code), len(b.around(id)), b.store.Count(table.Consents)}, "[false true 1 1]")
	b.answer(id, caseload.HearsNothing)
	b.equal(b.hears(code), false)
}

func TestSomebodyAddedByHandHearsOnlyAfterAYes(t *testing.T) {
	b := newWorld(t).bks
	b.ask(father)
	id := b.openCase(publicrequest.CaseFromRequest{}).ID
	b.is(errOf(b.cases.AddSomeone(ctx, worker, id, care.RelatedPersonDetails{Name: " nur"})), domain.Invalid)
	sri := must(b.cases.AddSomeone(ctx, worker, id, care.RelatedPersonDetails{Name: "Sri", Phone: "0811"}))
	sri = must(b.cases.RecordAnswer(ctx, worker, id, sri.ID, caseload.NewsAnswer{Answer: "progress", GivenBy: "guardian", How: "written"}))
	code := must(b.GiveCodeTo(ctx, worker, id, sri.ID)).Code
	b.equal([]any{b.hears(code), b.toAsk()}, "[true 1]")
	sri.Removed = true
	must(b.cases.ChangeSomeone(ctx, worker, id, sri.ID, sri.Version+1, sri.RelatedPersonDetails))
	b.equal([]any{b.hears(code), len(b.around(id))}, "[false 1]")
}

func TestWhatAnEarlierReleaseLinkedShowsToo(t *testing.T) {
	for _, consent := range []publicrequest.NewsConsent{{}, agreed} {
		b := newWorld(t).bks
		b.ask(father)
		c := b.openCase(publicrequest.CaseFromRequest{Consent: consent})
		r := b.list(worker)[0]
		b.store.Drop(func(k domaintest.Key) bool { return k.Table == table.Circle })
		b.put(table.RequestCards, string(r.ID), r.Card)
		b.equal(len(b.around(c.ID)) == 1, consent == agreed)
		b.pass(day)
		b.pass(day)
		people := b.around(c.ID)
		b.equal([]any{len(people), people[0].Phone, b.toAsk() == 0, b.list(worker)[0].Version}, []any{1, "0800", consent == agreed, r.Version})
		b.equal(must(b.cases.Get(ctx, worker, c.ID)).Case.Changed, c.Changed)
	}
}

func TestTheFamilysNumberFindsTheRequestWhereverItWent(t *testing.T) {
	w := newWorld(t)
	number := must(w.bks.Follow(w.bks.ask(father))).Number
	find := func(b *balai, text string) publicrequest.PublicRequests {
		return must(b.List(ctx, desk, publicrequest.Query{Number: text}))
	}
	w.bks.passTo("GWA")
	inGowa := w.gwa.list(desk)[0].Number
	w.equal([]int{len(find(w.gwa, number).Items), len(find(w.bks, inGowa).Items), len(find(w.gwa, "P-000000").Items)}, "[1 1 0]")
	w.gwa.passTo("SRK")
	for _, typed := range []string{number, inGowa, "p " + strings.ToLower(number[2:])} {
		w.equal(find(w.srk, typed).Items[0].AskersNumber, number)
	}
	w.srk.openCase(publicrequest.CaseFromRequest{})
	w.pass(0)
	w.equal(w.srk.store.Count(table.SenderNumbers), 3)
	// The code names Gowa, which follows from the place, and not Surakarta.
	w.equal([]any{find(w.gwa, number).WentTo, len(find(w.gwa, number).Items)}, "[ 0]")

	w = newWorld(t)
	number = must(w.bks.Follow(w.bks.ask(father))).Number
	w.bks.passTo("GWA")
	w.gwa.openCase(publicrequest.CaseFromRequest{})
	w.pass(0)
	w.equal([]any{find(w.bks, number).WentTo, len(find(w.bks, number).Items), find(w.bks, "P-").WentTo}, "[GWA 0 ]")
}
