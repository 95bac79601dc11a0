package publicrequest_test

import (
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/publicrequest"
)

func TestAnotherBalaiBringsNoErasedWordsBack(t *testing.T) {
	for _, restored := range []bool{false, true} {
		b := newWorld(t).bks
		code := b.ask(father)
		b.is(b.Add(ctx, code, "ARV habis"), nil)
		b.passTo("GWA")
		backup := b.store.Rows()
		b.gwa.erase(b.gwa.openCase(publicrequest.CaseFromRequest{}).ID)
		if b.pass(time.Minute); restored {
			b.restore(backup)
		}
		b.is(b.Withdraw(ctx, code), nil)
		b.pass(-time.Hour) // a clock that was set back must not make new words look old
		b.is(b.Add(ctx, code, "kabar baru"), nil)
		b.pass(2 * time.Hour)
		for text, want := range map[string]bool{"ARV habis": false, father.Name: false, father.Place: false, "kabar baru": true} {
			b.equal([]any{text, b.gwa.store.Holds(table.PublicRequests, text)}, []any{text, want})
		}
	}
}

func TestWordsAfterAnErasureCanBeAnswered(t *testing.T) {
	for _, way := range []string{"asked here", "passed here", "taken back"} {
		t.Run(way, func(t *testing.T) {
			b := newWorld(t).bks
			code, holder := b.ask(father), b
			if way != "asked here" {
				b.passTo("GWA")
			}
			if way == "passed here" {
				holder = b.gwa
			}
			c := holder.openCase(publicrequest.CaseFromRequest{})
			b.pass(day)
			holder.erase(c.ID)
			b.equal(holder.list(desk), "[]")
			b.is(b.Add(ctx, code, "tolong lagi"), nil)
			b.pass(0)
			r := holder.list(desk)[0]
			b.equal([]string{string(r.Case), r.Outcome, r.Said.Reach}, []string{"", "", ""})
			holder.reply(publicrequest.WriteBack{Text: "silakan datang", Appointment: friday})
			b.equal(must(b.Follow(code)).Appointment, friday)
			holder.passTo("SRK")
			b.equal(b.srk.list(desk)[0].Added[0].Text, "tolong lagi")
			c = holder.openCase(publicrequest.CaseFromRequest{})
			b.equal(holder.store.Holds(table.Notes, "tolong lagi"), true)
			holder.erase(c.ID)
			b.equal(holder.store.Count(table.PublicRequests), 0)
		})
	}
}

func TestARequestThatOutlivesItsCaseShowsOnlyWhatWaits(t *testing.T) {
	b := newWorld(t).bks
	code := b.ask(father)
	b.is(b.Add(ctx, code, "dahulu"), nil)
	c := b.openCase(publicrequest.CaseFromRequest{Confidentiality: []domain.ConfidentialityGroup{domain.SecretHIV}})
	b.is(b.Add(ctx, code, "baru"), nil)
	b.is(b.shred(ctx, string(c.ID)), nil)
	r := b.list(desk)[0]
	b.equal([]any{r.Case, r.Said.Name, r.Added[0].Text}, []any{"", "", "baru"})
}

// The erasure destroys the news that still waits for a balai whose server is off.
func TestAnAnswerReachesTheFirstBalaiDespiteAnErasure(t *testing.T) {
	b := newWorld(t).bks
	b.ask(father)
	b.passTo("GWA")
	c := b.gwa.openCase(publicrequest.CaseFromRequest{})
	b.is(b.gwa.Relay(ctx), nil)
	b.gwa.erase(c.ID)
	b.pass(8 * day)
	b.equal(b.list(desk), "[]")
	b.equal(b.tasks(desk), "[]")
}

// The request became a case at home. The erasure destroys the recall that still waits for the other balai.
func TestARecallReachesTheOtherBalaiDespiteAnErasure(t *testing.T) {
	b := newWorld(t).bks
	b.ask(father)
	b.passTo("GWA")
	c := b.openCase(publicrequest.CaseFromRequest{})
	b.erase(c.ID)
	b.equal(b.gwa.list(desk)[0].Recalled, false)
	b.pass(day)
	b.equal(b.gwa.list(desk)[0].Recalled, true)
	b.equal(b.store.Count(table.CourierQueue), 0)
}
