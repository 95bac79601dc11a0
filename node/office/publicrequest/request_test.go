package publicrequest_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/publicrequest"
)

// Whoever looks for somebody in hiding sees the same, and can do the same, whatever staff did.
func TestWithoutConsentACodeShowsOnlyReceived(t *testing.T) {
	secret := []domain.ConfidentialityGroup{domain.SecretTPPO}
	observe := func(t *testing.T, act func(*balai)) (seen []any) {
		b := newWorld(t).bks
		code := b.ask(father)
		act(b)
		look := func() publicrequest.Status {
			b.pass(0)
			st := must(b.Follow(code))
			st.Code, st.Number = "", ""
			return st
		}
		return []any{look(), b.Add(ctx, code, "di mana?"), b.Book(ctx, code, look().Free[0]), look(), b.Withdraw(ctx, code), look()}
	}
	for name, act := range map[string]func(*balai){
		"served":      func(b *balai) { b.close(publicrequest.RequestEnding{Outcome: publicrequest.Served}) },
		"spam":        func(b *balai) { b.close(publicrequest.RequestEnding{Outcome: publicrequest.Spam}) },
		"a case":      func(b *balai) { b.openCase(publicrequest.CaseFromRequest{}) },
		"secret case": func(b *balai) { b.openCase(publicrequest.CaseFromRequest{Confidentiality: secret, Consent: agreed}) },
		"consent withdrawn": func(b *balai) {
			c := b.openCase(publicrequest.CaseFromRequest{Consent: agreed})
			must(b.cases.WithdrawConsent(ctx, worker, c.ID, must(b.cases.Consents(ctx, worker, c.ID))[0].ID))
		},
		"erased": func(b *balai) {
			b.erase(b.openCase(publicrequest.CaseFromRequest{Consent: agreed}).ID)
			b.equal(b.store.Count(table.PublicRequests), 0)
		},
		"passed to where the person really is": func(b *balai) {
			b.passTo("SRK")
			r := b.srk.list(worker)[0]
			b.is(errOf(b.srk.Reply(ctx, worker, r.ID, r.Version, publicrequest.WriteBack{Text: "ada di sini"})), domain.Conflict)
			b.srk.openCase(publicrequest.CaseFromRequest{})
		},
	} {
		t.Run(name, func(t *testing.T) { (&world{t: t}).equal(observe(t, act), observe(t, func(*balai) {})) })
	}
}

func TestACodeWithoutContactShowsNeitherTheCaseNorItsErasure(t *testing.T) {
	b, unreachable := newWorld(t).bks, father
	unreachable.Reach = ""
	code := b.ask(unreachable)
	b.equal(must(b.Follow(code)).NoContact, true)
	c := b.openCase(publicrequest.CaseFromRequest{})
	b.equal(must(b.Follow(code)).NoContact, true)
	b.erase(c.ID)
	b.equal(must(b.Follow(code)).NoContact, true)
}

func TestARequestClimbsToTheHeadAndIsDeletedOnlyAfterItsAnswer(t *testing.T) {
	b := newWorld(t).bks
	code := b.ask(father)
	b.equal([][]string{b.tasks(desk), b.tasks(head)}, "[[home request] []]")
	b.pass(2 * day)
	b.equal(b.tasks(head), "[home request]")
	b.pass(400 * day)
	before := b.list(desk)[0]
	b.is(b.Withdraw(ctx, code), nil)
	b.equal(b.tasks(head), "[home withdrawn]")
	b.is(errOf(b.Close(ctx, desk, before.ID, before.Version, publicrequest.RequestEnding{Outcome: publicrequest.Closed})), domain.Conflict)
	b.pass(400 * day)
	b.close(publicrequest.RequestEnding{Outcome: publicrequest.Served, AgreedBy: "person", Bidang: "jaminan"})
	b.equal(b.tasks(head), "[]")
	b.pass(time.Duration(publicrequest.KeepDays-1) * day)
	b.equal(must(b.Follow(code)).Progress.Served != "", true)
	b.pass(day)
	b.is(errOf(b.Follow(code)), domain.Invalid)
	for _, name := range []table.Name{table.PublicRequests, table.RequestCards, table.RequestCodes, table.RequestLoads} {
		b.equal(b.store.Count(name), 0)
	}
	b.equal(b.store.Holds(table.MonthCounts, `"asked.jaminan":1`), true)
}

func TestACaseTakesOverWhatWasSaidAndHidesTheRequest(t *testing.T) {
	b := newWorld(t).bks
	code := b.ask(father)
	b.is(b.Add(ctx, code, "obatnya habis"), nil)
	r := b.list(desk)[0]
	b.is(errOf(b.OpenCase(ctx, desk, r.ID, r.Version, publicrequest.CaseFromRequest{Consent: agreed})), domain.Forbidden)
	c := b.openCase(publicrequest.CaseFromRequest{})
	b.equal(b.store.Count(table.Cases), 1)
	b.equal(c.Need == father.Need && b.store.Holds(table.Persons, "73.06") && b.store.Holds(table.Notes, "obatnya habis"), true)
	b.is(b.Add(ctx, code, "bagaimana?"), nil)
	for _, by := range []domain.Actor{desk, colleague} {
		b.is(errOf(b.Get(ctx, by, r.ID)), domain.NotFound)
		b.equal([]any{must(b.List(ctx, by, publicrequest.Query{})).Counts, b.tasks(by)}, "[map[] []]")
	}
	b.equal(b.tasks(worker), "[home request]")
	b.is(errOf(b.GiveCode(ctx, colleague, c.ID, publicrequest.CodeOrder{Holder: "adik", NewsConsent: agreed})), domain.Forbidden)
	second := must(b.GiveCode(ctx, worker, c.ID, publicrequest.CodeOrder{Holder: "adik", NewsConsent: agreed}))
	b.pass(200 * day)
	b.equal(must(b.Follow(second.Code)).Progress.Accepted, "2026-11-02")
	b.equal(must(b.Follow(code)).Progress.Accepted, "")
}

func TestAFloodLocksNoOtherNetworkOut(t *testing.T) {
	b := newWorld(t).bks
	for i := range 30 {
		b.equal(len(must(b.Follow(b.ask(father))).Free) > 0, i < 3)
		b.is(errOf(b.Follow(fmt.Sprint(i))), domain.Invalid)
	}
	rows := len(b.store.Rows())
	b.is(errOf(b.Ask(ctx, "192.0.2.1", "", father)), domain.TooMany)
	b.equal(len(b.store.Rows()), rows)
	b.equal(b.tasks(desk), "[home many]")
	b.close(publicrequest.RequestEnding{Outcome: publicrequest.Spam})
	b.ask(father)

	b.pass(day)
	b.put(table.RequestLoads, "all", 2998)
	honest := must(b.Follow(must(b.Ask(ctx, "192.0.2.2", "", father))))
	b.equal(b.list(desk)[2].Number, honest.Number)
	b.is(errOf(b.Ask(ctx, "192.0.2.2", "", father)), domain.TooMany)
	b.is(errOf(b.Ask(ctx, "192.0.2.3", "", father)), nil)
	b.is(errOf(b.Ask(ctx, "192.0.2.4", "", father)), domain.TooMany)

	for i := range 8 {
		b.is(b.Add(ctx, honest.Code, fmt.Sprint(i)), nil)
	}
	b.is(b.Add(ctx, honest.Code, "lagi"), domain.TooMany)
	b.is(b.Withdraw(ctx, honest.Code), nil)
	first := must(b.List(ctx, desk, publicrequest.Query{Limit: 20}))
	b.equal(len(must(b.List(ctx, desk, publicrequest.Query{Cursor: first.Next})).Items), 13)
}

func TestSendingTwiceMakesOneRequestAndStoresNoCode(t *testing.T) {
	b, nonce := newWorld(t).bks, strings.Repeat("N", 26)
	code := must(b.Ask(ctx, "192.0.2.1", nonce, father))
	b.equal(must(b.Ask(ctx, "192.0.2.9", nonce, father)), code)
	b.equal(must(b.gwa.Ask(ctx, "192.0.2.1", nonce, father)) == code, false)
	must(b.Follow(strings.NewReplacer("0", "o", "1", "l").Replace(strings.ToLower(code))))
	r := b.list(desk)
	b.equal(len(r), 1)
	for key, row := range b.store.Rows() {
		text := key.ID + string(row)
		if strings.Contains(text, code) || strings.Contains(text, "192.0.2") || key.Owner != string(r[0].ID) && strings.Contains(text, "Daeng") {
			t.Errorf("%s holds too much", key.Table)
		}
	}
}

func TestAnAppointmentIsGivenOnce(t *testing.T) {
	b := newWorld(t).bks
	must(b.SetHours(ctx, head, publicrequest.BookingHours{Times: []string{"09:00"}, Places: 1}))
	one, other, tuesday := b.ask(father), b.ask(father), publicrequest.ParseAppointment("2026-11-03 09:00")
	b.is(b.Book(ctx, one, tuesday), nil)
	for _, key := range []string{tuesday.Key(), "2026-11-07 09:00", "2026-11-02 09:00", ""} {
		b.is(b.Book(ctx, other, publicrequest.ParseAppointment(key)), domain.Invalid)
	}
	b.is(b.Withdraw(ctx, one), nil)
	b.is(b.Book(ctx, other, tuesday), nil)
	b.atCounter(func(tx *domain.GuardedTx) error {
		return b.CameIn(tx, desk, must(b.AppointmentsIn(tx, desk, tuesday.Day))[0].ID, "")
	})
	b.equal(b.tasks(desk), "[home withdrawn]")
}

func TestAComplaintIsForThoseWhoAnswerComplaints(t *testing.T) {
	b := newWorld(t).bks
	code := b.ask(publicrequest.Submission{Complaint: true, Topic: "petugas", Need: "dibentak di loket"})
	b.equal([]any{b.list(desk), b.tasks(desk), b.tasks(supervisor)}, "[[] [] [home complaint]]")
	r := b.list(supervisor)[0]
	b.is(errOf(b.Close(ctx, head, r.ID, r.Version, publicrequest.RequestEnding{Outcome: publicrequest.Served})), domain.Invalid)
	must(b.Close(ctx, head, r.ID, r.Version, publicrequest.RequestEnding{Outcome: publicrequest.Served, Answer: "maaf"}))
	b.equal(must(b.Follow(code)).Replies[0].Text, "maaf")
	b.equal(b.store.Holds(table.Complaints, r.Number) && !b.store.Holds(table.Complaints, "dibentak"), true)
}

func TestAPassedRequestKeepsItsCode(t *testing.T) {
	b := newWorld(t).bks
	code := b.ask(father)
	b.passTo("GWA")
	r := b.gwa.list(desk)[0]
	must(b.gwa.Reply(ctx, desk, r.ID, r.Version, publicrequest.WriteBack{Appointment: friday}))
	b.pass(2 * day)
	b.equal([]any{b.tasks(head), b.gwa.tasks(desk)}, "[[] []]")
	b.is(b.Book(ctx, code, friday), nil)
	b.pass(0)
	b.equal(b.gwa.list(desk)[0].Confirmed, true)

	c := b.gwa.openCase(publicrequest.CaseFromRequest{Consent: agreed})
	accepted := func() bool { return must(b.Follow(code)).Progress.Accepted != "" }
	for range 3 {
		b.pass(60 * day)
		b.equal([]any{accepted(), b.tasks(head)}, "[true []]")
	}
	b.line = domain.Unavailable
	b.pass(2 * day)
	b.equal(accepted(), false)
	b.line = nil
	must(b.gwa.cases.Edit(ctx, worker, c.ID, c.Version, domain.Patch{Confidentiality: &[]domain.ConfidentialityGroup{domain.SecretHIV}}))
	b.pass(0)
	b.is(errOf(b.Follow(code)), domain.Invalid) // like every request that was answered so long ago
}

func TestAPassedRequestIsNeverLost(t *testing.T) {
	for line, want := range map[error]string{nil: "[home passed]", domain.Unavailable: "[home passed]", domain.Invalid: "[home request]"} {
		b := newWorld(t).bks
		b.ask(father)
		b.line = line // Invalid is the answer of an older node
		b.passTo("GWA")
		b.pass(10 * day)
		b.equal(b.tasks(head), want)
	}
}

// A balai that was not given a request changes nothing of it, whatever it sends.
func FuzzMessagesOfAnotherBalai(f *testing.F) {
	f.Add(`{"ref":"ID","said":{"need":"x"},"withdrawn":true}`)
	f.Add(`{"ref":"ID","said":{"need":"x"},"again":true,"changes":-1}`)
	f.Add(`{"ref":"ID","answered":true,"progress":{"served":"2026-11-02"}}`)
	f.Fuzz(func(t *testing.T, body string) {
		b := newWorld(t).bks
		code := b.ask(father)
		b.passTo("GWA")
		before := must(b.Follow(code))
		body = strings.ReplaceAll(body, "ID", string(b.list(desk)[0].ID))
		for i, kind := range []string{"public request", "public request news", "public request check"} {
			text, _ := json.Marshal(map[string]any{"courier": fmt.Sprintf("%032d", i), "kind": kind, "body": json.RawMessage(body)})
			_ = b.post.Hear(ctx, "SRK", text)
		}
		b.pass(0)
		b.list(head)
		b.equal(must(b.Follow(code)), before)
		b.is(errOf(b.Follow(body)), domain.Invalid)
	})
}
