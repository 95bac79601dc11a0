package familytracing_test

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"strings"
	"testing"

	"serasi/node/cases/familytracing"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/platform/access"
)

// refusals returns a check of an error's kind, and that no row but the audit trail's has changed since this call.
// Messages wait in rows, so none has been sent either.
func (b *balai) refusals() func(what string, err, want error) {
	rows := func() map[domaintest.Key][]byte {
		all := maps.Clone(b.store.Rows())
		maps.DeleteFunc(all, func(k domaintest.Key, _ []byte) bool {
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
var hiddenElsewhere = map[string]func(*balai, domain.CaseID){
	"confidential": (*balai).secretEpisode,
	"unwilling": func(b *balai, id domain.CaseID) {
		b.edit(id, func(c *domain.Case) { c.State = domain.Closed })
		later := b.openWith(func(in *domain.Intake) { in.Again = id })
		b.is(b.SetWish(b.Context(), lead, later, care.TracingWish{Unwilling: true}), nil)
		b.edit(id, func(c *domain.Case) { c.State = domain.Open })
	},
}

func (b *balai) removeCategory(id domain.CaseID) {
	b.edit(id, func(c *domain.Case) { c.PPKS = nil })
}

func TestAQuestionUnderWayBecomesADecoy(t *testing.T) {
	changes := maps.Clone(hiddenElsewhere)
	changes["without a category"] = (*balai).removeCategory
	for name, change := range changes {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			here, there := w.srk.open(sutinah...), w.bks.open(sutinah...)
			must(w.srk.Ask(t.Context(), lead, here, familytracing.Asking{Basis: domain.ByConsent}))
			change(w.srk, here)
			w.srk.speak()
			w.srk.speak()
			w.is(w.bks.Match(t.Context()), nil)
			w.equal(w.srk.file(here).Questions[0].Reach["BKS"], familytracing.Asked)
			w.equal(w.bks.file(there).Contacts, "[]")
		})
	}
}

func TestNoContactBeginsForSomebodyWhoHasGoneIntoHiding(t *testing.T) {
	for name, hide := range hiddenElsewhere {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			here, there := w.srk.open(), w.bks.open()
			found, sought := w.srk.post(here, familytracing.Found, "60-74", ""), w.bks.post(there, familytracing.Sought, "60-74", "")
			w.is(w.bks.Judge(t.Context(), lead, there, sought.ID, familytracing.Judgement{Balai: "SRK", Notice: found.ID, Maybe: true}), nil)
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
	w.srk.post(here, familytracing.Found, "60-74", "")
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
	contact := b.contact(there, familytracing.Deciding).ID
	agree := func(id domain.CaseID, phone string) error {
		return errorOf(b.Agree(t.Context(), lead, id, contact, familytracing.Agreement{Phone: phone}))
	}
	b.restrict(there)
	refused := b.refusals()
	refused("from another case", agree(other, ""), domain.NotFound)
	refused("ending it from another case", b.End(t.Context(), lead, other, contact), domain.NotFound)
	refused("without a phone number", agree(there, "x"), domain.Invalid)
	refused("in a restricted case", agree(there, ""), domain.Conflict)
	w.settle()
	refused = b.refusals()
	refused("after its end", agree(there, ""), domain.Conflict)
}

func TestAContactStaysEndedAfterTheSweep(t *testing.T) {
	w := newWorld(t)
	there := w.bks.open(sutinah...)
	w.srk.ask(w.srk.open(sutinah...))
	w.bks.agree(there, "")
	w.pass(familytracing.DecideDays + table.TracingMatters.Days() + 1)
	w.is(w.bks.Hooks().Tables[0].Sweep(t.Context()), nil)
	contact := w.bks.contact(there, familytracing.Ended).ID
	refused := w.bks.refusals()
	refused("agreeing", errorOf(w.bks.Agree(t.Context(), lead, there, contact, familytracing.Agreement{})), domain.Conflict)
}

func TestWhichNoticesCannotBePaired(t *testing.T) {
	w := newWorld(t)
	b := w.srk
	here, other := b.open(), b.open()
	ours, soughtHere := b.post(here, familytracing.Found, "60-74", ""), b.post(other, familytracing.Sought, "60-74", "")
	sought, found := w.bks.post(w.bks.open(), familytracing.Sought, "60-74", ""), w.bks.post(w.bks.open(), familytracing.Found, "60-74", "")
	pair := func(id domain.CaseID, with code, notice string) error {
		return b.Judge(t.Context(), lead, id, ours.ID, familytracing.Judgement{Balai: with, Notice: notice, Maybe: true})
	}
	restore := b.backUp()
	refused := b.refusals()
	refused("the notice of another case", pair(other, "BKS", sought.ID), domain.NotFound)
	refused("with one that is not up", pair(here, "BKS", w.newID()), domain.Conflict)
	refused("with one of our own", pair(here, "SRK", soughtHere.ID), domain.Invalid)
	refused("two who were found", pair(here, "BKS", found.ID), domain.Invalid)

	for name, change := range map[string]func(){
		"restricted": func() { b.restrict(here) },
		"taken down": func() { w.is(b.End(t.Context(), lead, here, ours.ID), nil) },
		"restored":   restore,
	} {
		restore()
		b.post(here, familytracing.Found, "60-74", "")
		change()
		refused = b.refusals()
		refused(name, pair(here, "BKS", sought.ID), domain.Conflict)
	}
}

func TestABalaiHasAtMostFiftyNotices(t *testing.T) {
	b := newWorld(t).srk
	posting := familytracing.Posting{Traits: familytracing.Traits{Kind: familytracing.Found, Sex: "P", Age: "60-74", Province: "33", Month: "2026-02"}}
	last := b.open()
	for range 50 {
		must(b.Post(t.Context(), lead, b.open(), posting))
	}
	refused := b.refusals()
	refused("one more", errorOf(b.Post(t.Context(), lead, last, posting)), domain.TooMany)
}

func TestATeamMemberIsOfferedNoTracing(t *testing.T) {
	b := newWorld(t).srk
	id := b.open()
	member := domain.Actor{User: domain.UserID(b.newID()), Roles: lead.Roles}
	b.put(table.Teams, string(id), string(member.User), access.TeamMember{User: member.User, As: "psikolog"})
	theirs, leads := must(b.File(t.Context(), member, id)), b.file(id)
	b.equal([]bool{theirs.MayAct, theirs.MayClass, leads.MayAct, leads.MayClass}, "[false false true true]")
}

func TestMalformedMessagesAreRefused(t *testing.T) {
	w := newWorld(t)
	question := w.srk.ask(w.srk.open(sutinah...)).ID
	notice := w.bks.post(w.bks.open(), familytracing.Found, "60-74", "").ID
	refused := w.bks.refusals()
	for _, message := range []string{
		`"kind":"tracing question","body":{"id":"x","over":true}`,
		fmt.Sprintf(`"kind":"tracing question","body":{"id":%q,"sealed":"AAAA"}`, question),
		fmt.Sprintf(`"kind":"tracing contact","body":{"to":%q,"from":%q,"who":{"phone":"x"}}`, notice, w.newID()),
	} {
		refused(message, w.srk.tell(t.Context(), "BKS", fmt.Appendf(nil, `{"courier":%q,%s}`, w.newID(), message)), domain.NotFound)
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
	must(w.srk.Ask(ctx, lead, here, familytracing.Asking{Basis: domain.ByConsent}))
	w.is(w.srk.courier.Deliver(ctx), nil)

	w.srk.forgetDuplicates()
	w.is(w.srk.Tidy(ctx), domain.Unavailable)
	w.is(w.srk.Fetch(ctx), domain.Unavailable)
	w.is(w.srk.cases.Rebuild(ctx, nil), nil)
	w.srk.speak()
	w.srk.speak()

	w.bks.forgetDuplicates()
	w.is(w.bks.Match(ctx), domain.Unavailable)
	w.is(w.bks.cases.Rebuild(ctx, nil), nil)
	w.settle()
	w.bks.contact(there, familytracing.Deciding)

	notice := w.srk.post(w.srk.open(sutinah...), familytracing.Found, "60-74", "")
	w.srk.forgetDuplicates()
	w.is(w.srk.Tidy(ctx), domain.Unavailable)
	w.equal(len(w.bks.board()), 1)
	const contact = `{"courier":%q,"kind":"tracing contact","body":{"to":%q,"from":%[1]q,"who":{"phone":"0271"}}}`
	w.is(w.bks.tell(ctx, "SRK", fmt.Appendf(nil, contact, w.newID(), notice.ID)), domain.TooMany) // "not yet"
}

func TestABalaiAloneAsksNobody(t *testing.T) {
	b := newWorld(t).srk
	id := b.open(sutinah...)
	b.alone = true
	refused := b.refusals()
	refused("a question", errorOf(b.Ask(t.Context(), lead, id, familytracing.Asking{Basis: domain.ByConsent})), domain.Conflict)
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
	b.is(errorOf(b.Give(t.Context(), peer.Caller{Balai: "SRK", MayAct: true}, "../x")), domain.NotFound)
	b.equal(b.touched, "[]")
}
