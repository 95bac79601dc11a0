package datarights_test

import (
	"slices"
	"strings"
	"testing"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

func (b *balai) requests() []privacy.SubjectRequest { return must(b.privacy.Requests(ctx, dpo)) }

func TestWhoAnswersACorrectionRequestSeesWhatChanged(t *testing.T) {
	w, _, _, holder := newWorld(t)
	id := holder.askFor(privacy.AskMend)
	changes := func(by domain.Actor) (list []string) {
		for _, c := range must(holder.cases.ChangesSince(ctx, by, holder.id, id)).Items {
			if c.Kind != table.Steps {
				list = append(list, string(c.Kind)+":"+c.Text)
			}
		}
		return list
	}
	w.want("[]", changes(dpo))
	must(holder.cases.AddNote(ctx, worker, holder.id, domain.Note{Kind: "progress", Text: "ikut senam"}))
	holder.correct("Paimin")
	w.want("[persons:Paimin notes:] [persons:Paimin notes:ikut senam]", changes(dpo), changes(head))
	holder.closeCase()
	w.want("correct [correct]", holder.request(id).Next, holder.rightsTasks(worker))
	w.is(nil, holder.claimDone(id))
	w.want("[]", holder.rightsTasks(worker))

	holder.edit(func(c *domain.Case) { c.Hidden = true })
	w.is(domain.Forbidden, errorOf(holder.cases.ChangesSince(ctx, dpo, holder.id, id)))
}

func TestACorrectionRequestGoesToTheHolder(t *testing.T) {
	for next, refused := range map[string]bool{"answer": false, "refused": true} {
		w, first, second, holder := newWorld(t)
		restoreHolder := holder.backup()
		id := first.askFor(privacy.AskMend)
		w.settle()
		restoreHolder()
		w.settle()
		w.is(domain.Conflict, first.claimDone(id))
		there := holder.requests()[0]
		w.want("forwarded 0 1 mohon [correct] true", first.request(id).Next, len(second.requests()), len(holder.requests()),
			there.Words, holder.rightsTasks(worker), there.Due.Equal(first.request(id).Due))
		w.is(nil, second.says(first, "correction result", message{"id": id, "state": "corrected"}))
		w.want("forwarded", first.request(id).Next)

		restoreFirst := first.backup()
		must(holder.privacy.AnswerRequest(ctx, dpo, holder.id, there.ID, privacy.SubjectAnswer{Refused: refused, Answer: "menurut akta lahir"}))
		w.settle()
		restoreFirst()
		w.is(nil, first.courier.NoteReverted(ctx, w.now))
		w.settle()
		w.want(next+" 1", first.request(id).Next, len(holder.requests()))
		w.want("false", slices.ContainsFunc(w.wire, func(m string) bool { return strings.Contains(m, "akta lahir") }))
		w.want("true", (first.claimDone(id) != nil) == refused)
	}
}

func TestAnOpenCorrectionRequestFollowsAnOnwardTransfer(t *testing.T) {
	w, first, _, holder := newWorld(t)
	id := first.askFor(privacy.AskMend)
	w.settle()
	next := w.add("KPG")
	next.receive()
	w.chain = append(w.chain, next.code)
	holder.edit(func(c *domain.Case) { c.State = domain.HandedOver })
	left := feature.Handover{Case: holder.get()}
	w.is(nil, holder.store.Update(ctx, func(tx domain.Tx) error { return feature.Raise(holder.facts, tx, left) }))
	w.settle()
	w.is(nil, next.claimDone(next.requests()[0].ID))
	w.settle()
	w.want("answer []", first.request(id).Next, holder.rightsTasks(dpo))
}

func TestStaffAreToldOfACorrectionRequestThatCannotBeForwarded(t *testing.T) {
	for name, cause := range map[string]func(first, holder *balai){
		"an earlier release": func(_, holder *balai) { holder.old = true },
		"a restriction":      func(first, _ *balai) { first.restrict() },
		"a secret that the holder does not know": func(first, _ *balai) {
			first.edit(func(c *domain.Case) { c.Hidden = true })
		},
	} {
		t.Run(name, func(t *testing.T) {
			w, first, _, holder := newWorld(t)
			cause(first, holder)
			id := first.askFor(privacy.AskMend)
			w.settle()
			q := first.request(id)
			w.want("contact 0 true", q.Next, len(holder.requests()), (q.Forwarded.To == "") == first.get().Hidden)
			w.is(nil, first.claimDone(id))
		})
	}
}

func TestOnlyABalaiThatHadTheCaseAsksForItsCorrection(t *testing.T) {
	w, first, _, holder := newWorld(t)
	ask := func(from *balai, n int, kind string) bool {
		asked := message{"kind": kind, "from": "wali", "words": "mohon"}
		before := len(holder.requests())
		_ = from.says(holder, "correction request", message{"id": someID(n), "file": message{"ref": handle}, "asked": asked})
		return len(holder.requests()) > before
	}
	w.want("false false", ask(w.add("KPG"), 0, privacy.AskMend), ask(first, 0, privacy.AskErase))
	for n := range 25 {
		w.want("true", ask(first, n, privacy.AskMend) == (n < 20))
	}
}
