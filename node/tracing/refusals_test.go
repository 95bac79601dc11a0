package tracing_test

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"strings"
	"testing"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/caseworktest"
	"serasi/node/casework/table"
	"serasi/node/peer"
	"serasi/node/tracing"
)

// refusals returns a check of an error's kind, and that no row but the audit trail's has changed since this call.
// Messages wait in rows, so none has been sent either.
func (b *balai) refusals() func(what string, err, want error) {
	rows := func() map[caseworktest.Key][]byte {
		all := maps.Clone(b.store.Rows())
		maps.DeleteFunc(all, func(k caseworktest.Key, _ []byte) bool {
			return k.Table == table.Audit || k.Table == table.AuditByCase || k.ID == "audit head"
		})
		return all
	}
	before := rows()
	return func(what string, err, want error) {
		b.Helper()
		if !errors.Is(err, want) {
			b.Errorf("%s: %v, want %v", what, err, want)
		}
		if !maps.EqualFunc(before, rows(), bytes.Equal) {
			b.Fatalf("%s changed a row", what)
		}
	}
}

func errorOf[T any](_ T, err error) error { return err }

// hiddenElsewhere are the ways in which another case of the person forbids tracing.
var hiddenElsewhere = map[string]func(*balai, casework.CaseID){
	"confidential": (*balai).secretEpisode,
	"unwilling": func(b *balai, id casework.CaseID) {
		b.edit(id, func(c *casework.Case) { c.State = casework.Closed })
		later := b.openWith(func(in *casework.Intake) { in.Again = id })
		b.is(b.SetWish(b.Context(), lead, later, care.TracingWish{Unwilling: true}), nil)
		b.edit(id, func(c *casework.Case) { c.State = casework.Open })
	},
}

func (b *balai) removeCategory(id casework.CaseID) {
	b.edit(id, func(c *casework.Case) { c.PPKS = nil })
}

func TestAQuestionUnderWayBecomesADecoy(t *testing.T) {
	changes := maps.Clone(hiddenElsewhere)
	changes["without a category"] = (*balai).removeCategory
	for name, change := range changes {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			here, there := w.srk.open(sutinah...), w.bks.open(sutinah...)
			must(w.srk.Ask(t.Context(), lead, here, tracing.Asking{Basis: casework.ByConsent}))
			change(w.srk, here)
			w.srk.speak()
			w.srk.speak()
			w.is(w.bks.Match(t.Context()), nil)
			w.equal(w.srk.file(here).Questions[0].Reach["BKS"], tracing.Asked)
			w.equal(w.bks.file(there).Contacts, "[]")
		})
	}
}

func TestNoContactBeginsForSomebodyWhoHasGoneIntoHiding(t *testing.T) {
	for name, hide := range hiddenElsewhere {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			here, there := w.srk.open(), w.bks.open()
			found, sought := w.srk.post(here, tracing.Found, "60-74", ""), w.bks.post(there, tracing.Sought, "60-74", "")
			w.is(w.bks.Judge(t.Context(), lead, there, sought.ID, tracing.Judgement{Balai: "SRK", Notice: found.ID, Maybe: true}), nil)
			hide(w.srk, here)
			w.settle()
			w.equal(w.srk.file(here).Contacts, "[]")
			w.equal(len(w.bks.board()), 1)
		})
	}
}

func TestANoticeEndsOnlyWithAnObstacle(t *testing.T) {
	w := newWorld(t)
	here := w.srk.open()
	w.srk.post(here, tracing.Found, "60-74", "")
	w.is(w.srk.SetWish(t.Context(), lead, here, care.TracingWish{Unwilling: false}), nil)
	w.equal(w.srk.file(here).Notices[0].Ended, "")
	w.srk.removeCategory(here)
	w.settle()
	w.equal(w.srk.file(here).Notices[0].Ended, "2026-03-02")
}

func TestWhichContactsCannotBeAgreedTo(t *testing.T) {
	w := newWorld(t)
	b := w.bks
	there, other := b.open(sutinah...), b.open()
	w.srk.ask(w.srk.open(sutinah...))
	contact := b.contact(there, tracing.Deciding).ID
	agree := func(id casework.CaseID, phone string) error {
		return errorOf(b.Agree(t.Context(), lead, id, contact, tracing.Agreement{Phone: phone}))
	}
	b.restrict(there)
	refused := b.refusals()
	refused("from another case", agree(other, ""), casework.NotFound)
	refused("ending it from another case", b.End(t.Context(), lead, other, contact), casework.NotFound)
	refused("without a phone number", agree(there, "x"), casework.Invalid)
	refused("in a restricted case", agree(there, ""), casework.Conflict)
	w.settle()
	refused = b.refusals()
	refused("after its end", agree(there, ""), casework.Conflict)
}

func TestAContactStaysEndedAfterTheSweep(t *testing.T) {
	w := newWorld(t)
	there := w.bks.open(sutinah...)
	w.srk.ask(w.srk.open(sutinah...))
	w.bks.agree(there, "")
	w.pass(tracing.DecideDays + table.TracingMatters.Days() + 1)
	w.is(w.bks.Keepers()[0].Sweep(t.Context()), nil)
	contact := w.bks.contact(there, tracing.Ended).ID
	refused := w.bks.refusals()
	refused("agreeing", errorOf(w.bks.Agree(t.Context(), lead, there, contact, tracing.Agreement{})), casework.Conflict)
}

func TestWhichNoticesCannotBePaired(t *testing.T) {
	w := newWorld(t)
	b := w.srk
	here, other := b.open(), b.open()
	ours, soughtHere := b.post(here, tracing.Found, "60-74", ""), b.post(other, tracing.Sought, "60-74", "")
	sought, found := w.bks.post(w.bks.open(), tracing.Sought, "60-74", ""), w.bks.post(w.bks.open(), tracing.Found, "60-74", "")
	pair := func(id casework.CaseID, with code, notice string) error {
		return b.Judge(t.Context(), lead, id, ours.ID, tracing.Judgement{Balai: with, Notice: notice, Maybe: true})
	}
	restore := b.backUp()
	refused := b.refusals()
	refused("the notice of another case", pair(other, "BKS", sought.ID), casework.NotFound)
	refused("with one that is not up", pair(here, "BKS", w.newID()), casework.Conflict)
	refused("with one of our own", pair(here, "SRK", soughtHere.ID), casework.Invalid)
	refused("two who were found", pair(here, "BKS", found.ID), casework.Invalid)

	for name, change := range map[string]func(){
		"restricted": func() { b.restrict(here) },
		"taken down": func() { w.is(b.End(t.Context(), lead, here, ours.ID), nil) },
		"restored":   restore,
	} {
		restore()
		b.post(here, tracing.Found, "60-74", "")
		change()
		refused = b.refusals()
		refused(name, pair(here, "BKS", sought.ID), casework.Conflict)
	}
}

func TestABalaiHasAtMostFiftyNotices(t *testing.T) {
	b := newWorld(t).srk
	posting := tracing.Posting{Traits: tracing.Traits{Kind: tracing.Found, Sex: "P", Age: "60-74", Province: "33", Month: "2026-02"}}
	last := b.open()
	for range 50 {
		must(b.Post(t.Context(), lead, b.open(), posting))
	}
	refused := b.refusals()
	refused("one more", errorOf(b.Post(t.Context(), lead, last, posting)), casework.TooMany)
}

func TestATeamMemberIsOfferedNoTracing(t *testing.T) {
	b := newWorld(t).srk
	id := b.open()
	member := casework.Actor{User: casework.UserID(b.newID()), Roles: lead.Roles}
	b.put(table.Teams, string(id), string(member.User), access.TeamMember{User: member.User, As: "psikolog"})
	theirs, leads := must(b.File(t.Context(), member, id)), b.file(id)
	b.equal([]bool{theirs.MayAct, theirs.MayClass, leads.MayAct, leads.MayClass}, "[false false true true]")
}

func TestMalformedMessagesAreRefused(t *testing.T) {
	w := newWorld(t)
	question := w.srk.ask(w.srk.open(sutinah...)).ID
	notice := w.bks.post(w.bks.open(), tracing.Found, "60-74", "").ID
	refused := w.bks.refusals()
	for _, message := range []string{
		`"kind":"tracing question","body":{"id":"x","over":true}`,
		fmt.Sprintf(`"kind":"tracing question","body":{"id":%q,"sealed":"AAAA"}`, question),
		fmt.Sprintf(`"kind":"tracing contact","body":{"to":%q,"from":%q,"who":{"phone":"x"}}`, notice, w.newID()),
	} {
		refused(message, w.srk.tell(t.Context(), "BKS", fmt.Appendf(nil, `{"courier":%q,%s}`, w.newID(), message)), casework.NotFound)
	}
}

// forgetDuplicates puts a balai into the state just after a start, when its search index is still empty.
func (b *balai) forgetDuplicates() {
	b.indexing = true
	b.start()
}

// A duplicate may be confidential. So each step waits until they are known, and is not dropped.
func TestTracingWaitsUntilDuplicatesAreKnown(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	here, there := w.srk.open(sutinah...), w.bks.open(sutinah...)
	must(w.srk.Ask(ctx, lead, here, tracing.Asking{Basis: casework.ByConsent}))
	w.is(w.srk.courier.Deliver(ctx), nil)

	w.srk.forgetDuplicates()
	w.is(w.srk.Tidy(ctx), casework.Unavailable)
	w.is(w.srk.Fetch(ctx), casework.Unavailable)
	w.is(w.srk.cases.Rebuild(ctx, nil), nil)
	w.srk.speak()
	w.srk.speak()

	w.bks.forgetDuplicates()
	w.is(w.bks.Match(ctx), casework.Unavailable)
	w.is(w.bks.cases.Rebuild(ctx, nil), nil)
	w.settle()
	w.bks.contact(there, tracing.Deciding)

	notice := w.srk.post(w.srk.open(sutinah...), tracing.Found, "60-74", "")
	w.srk.forgetDuplicates()
	w.is(w.srk.Tidy(ctx), casework.Unavailable)
	w.equal(len(w.bks.board()), 1)
	const contact = `{"courier":%q,"kind":"tracing contact","body":{"to":%q,"from":%[1]q,"who":{"phone":"0271"}}}`
	w.is(w.bks.tell(ctx, "SRK", fmt.Appendf(nil, contact, w.newID(), notice.ID)), casework.TooMany) // "not yet"
}

func TestABalaiAloneAsksNobody(t *testing.T) {
	b := newWorld(t).srk
	id := b.open(sutinah...)
	b.alone = true
	refused := b.refusals()
	refused("a question", errorOf(b.Ask(t.Context(), lead, id, tracing.Asking{Basis: casework.ByConsent})), casework.Conflict)
}

func TestTheIndexReadsNoNameOfAConfidentialCase(t *testing.T) {
	reads := map[bool]int{}
	for _, confidential := range []bool{false, true} {
		b := newWorld(t).bks
		id := b.open(sutinah...)
		if confidential {
			b.hide(id)
		}
		b.start()
		b.touched = nil
		b.is(b.Match(t.Context()), nil)
		reads[confidential] = strings.Count(fmt.Sprint(b.touched), string(table.Persons))
	}
	if reads[true] >= reads[false] {
		t.Errorf("%d reads of the person, and %d if the case is confidential", reads[false], reads[true])
	}
}

func TestAnEvaluationIsFetchedOnlyByItsID(t *testing.T) {
	b := newWorld(t).bks
	b.touched = nil
	b.is(errorOf(b.Give(t.Context(), peer.Caller{Balai: "SRK", MayAct: true}, "../x")), casework.NotFound)
	b.equal(b.touched, "[]")
}
