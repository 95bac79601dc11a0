package handoffui

import (
	"cmp"
	"errors"
	"maps"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/office/tasklist"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/consentparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/taskparts"
	"serasi/node/web/ui"
)

func (v *pageRequest) preparedPage() error { return v.showPrepared(nil) }

// showPrepared shows what waits for the head, with the form that was sent, or else its draft.
func (v *pageRequest) showPrepared(f *ui.Form) error {
	p, err := v.Handoffs.Prepared(v.Ctx, v.By, v.Part("siapan"))
	if err != nil {
		return err
	}
	h, isOfHandoff := v.handoffOf(p)
	if isOfHandoff && h.Proposal != nil && h.Proposal.ID == p.ID {
		return v.showProposal(f, h)
	}
	if f == nil {
		f = v.DraftForm("siapan-"+p.ID, p.Case)
	}
	f.Case = p.Case
	lacks := p.LacksConsent && len(p.Obstacles) <= 1 && len(p.What.About()) == 1 && v.May(domain.Offer)
	if isOfHandoff {
		v.Subject = v.NamedHandoffSubject(h)
	} else if p.Case != "" {
		v.AboutCase(p.Case)
	}
	var people []domain.Card
	if about := p.What.About(); len(about) > 0 && p.Open() {
		if people, err = v.Cases.Cards(v.Ctx, v.By, about); err != nil {
			return err
		}
	}
	page := ui.PageProps{Title: v.T("prepared.title"), Head: preparedName(v, p), Form: f}
	return v.Show(page, preparedBody(v, f, p, people, lacks))
}

// handoffOf returns the handoff of a prepared step. found is false for an offer, and if the handoff cannot be read.
func (v *pageRequest) handoffOf(p referral.Draft) (h referral.Handoff, found bool) {
	if p.What.Handoff == "" {
		return h, false
	}
	h, err := v.Handoffs.Get(v.Ctx, v.By, p.What.Handoff)
	return h, err == nil
}

// isBlocked reports whether p cannot be signed on its page, which can record one missing consent.
func isBlocked(p referral.Draft, asksConsent bool) bool {
	return len(p.Obstacles) > 0 && !asksConsent
}

// peopleFacts show the signer whom the letter will name.
func (v *pageRequest) peopleFacts(people []domain.Card) []ui.Fact {
	var f parts.Facts
	for _, c := range people {
		f.Link(c.Number, cmp.Or(c.Name, c.Number), paths.Case(c.ID, ""))
	}
	return f
}

// leaveOutActs let the rest of a group go without a person who cannot.
func (v *pageRequest) leaveOutActs(p referral.Draft) []ui.Act {
	rest := len(sendableCases(p))
	if rest == 0 || rest == len(p.What.About()) || len(p.Outdated) > 0 {
		return nil
	}
	return []ui.Act{ui.Press("buat", "tanpa", v.T("obstacle.leaveout"))}
}

// leaveOutBlocked takes the people with an obstacle out of a prepared group.
func (v *pageRequest) leaveOutBlocked(id string, version uint64) (referral.Draft, error) {
	p, err := v.Handoffs.Prepared(v.Ctx, v.By, id)
	if err != nil || p.What.Offer == nil {
		return p, err
	}
	o := p.What.Offer
	o.Cases = sendableCases(p)
	maps.DeleteFunc(o.Healths, func(id domain.CaseID, _ string) bool { return !slices.Contains(o.Cases, id) })
	maps.DeleteFunc(o.Grounds, func(id domain.CaseID, _ referral.Ground) bool { return !slices.Contains(o.Cases, id) })
	return v.Handoffs.ChangePrepared(v.Ctx, v.By, id, version, p.What)
}

func sendableCases(p referral.Draft) []domain.CaseID {
	return slices.DeleteFunc(slices.Clone(p.What.About()), func(id domain.CaseID) bool {
		return slices.ContainsFunc(p.Obstacles, func(o referral.Obstacle) bool { return o.Case == id })
	})
}

// signPrepared sends what was prepared, once what it rests on is recorded: the
// consent that was given just now, or another basis.
func (v *pageRequest) signPrepared(f *ui.Form, id string, version uint64) (p referral.Draft, err error) {
	if consentparts.GivesConsent(f) || f.Value("basis") != "" {
		if p, err = v.Handoffs.Prepared(v.Ctx, v.By, id); err != nil || len(p.What.About()) == 0 {
			return p, err
		}
		if !consentparts.GivesConsent(f) {
			p, err = v.Handoffs.ChangePrepared(v.Ctx, v.By, id, version, withBasis(p.What, domain.Basis(f.Value("basis")), f.Trim("basisWhy")))
			version = p.Version
		} else if p.Version == version { // another version may name somebody else than the page did
			err = consentparts.Record(v.PageRequest, v.Cases, f, p.What.About()[0], p.To, v.T("refer.purpose"))
		}
	}
	if err != nil {
		return p, err
	}
	return v.Handoffs.SignPrepared(v.Ctx, v.By, id, version)
}

func withBasis(what referral.NewDraft, basis domain.Basis, why string) referral.NewDraft {
	if what.Offer != nil {
		o := *what.Offer
		o.Basis, o.BasisWhy, what.Offer = basis, why, &o
	} else {
		o := *what.Outside
		o.Basis, o.BasisWhy, what.Outside = basis, why, &o
	}
	return what
}

// preparedAct signs, sends back or drops it.
func (v *pageRequest) preparedAct() (err error) {
	id, version := v.Part("siapan"), v.Version()
	f := v.DraftForm("siapan-"+id, "")
	var p referral.Draft
	switch f.Value("buat") {
	case "kirim":
		p, err = v.signPrepared(f, id, version)
		if errors.Is(err, domain.Conflict) || errors.Is(err, domain.Frozen) {
			f.Words = i18n.Sentences(v.ErrorText(err), v.T("prefill.unsigned"))
			return v.showPrepared(f)
		}
	case "tanpa":
		p, err = v.leaveOutBlocked(id, version)
	case "kembalikan":
		p, err = v.Handoffs.ReturnPrepared(v.Ctx, v.By, id, version, f.Trim("text"))
	case "batal":
		p, err = v.Handoffs.DropPrepared(v.Ctx, v.By, id, version)
	default:
		return domain.Invalid.Because("there is no such step of a handoff")
	}
	f.Case = p.Case // the draft lies under the case, so that it is erased with it
	if err != nil {
		return v.ShowFaults(f, v.withNamesOfRefused(err), v.showPrepared)
	}
	return v.donePrepared(f, p)
}

// donePrepared leads on to what has become of a preparation.
func (v *pageRequest) donePrepared(f *ui.Form, p referral.Draft) error {
	switch {
	case len(p.Sent) > 0 && p.What.Outside != nil:
		return v.FormDone(f, sentPath(p, p.Sent[0]), v.referralNotice(p.Sent[0]))
	case len(p.Sent) > 0:
		return v.FormDone(f, sentPath(p, p.Sent[0]), v.signedNotice(p))
	case p.State != referral.PreparedReturned && p.State != referral.PreparedDropped:
		return v.FormDone(f, taskPath(p), v.preparedNotice(p))
	case p.What.Handoff != "":
		return v.FormDone(f, taskPath(p), v.T("prepared.done."+p.State))
	}
	return v.FormDone(f, paths.SentList, v.T("prepared.done."+p.State))
}

// sentPath is the page of what became of a preparation.
func sentPath(p referral.Draft, id domain.HandoffID) string {
	if p.What.Outside != nil {
		return "/rujukan/luar/" + string(id)
	}
	return "/rujukan/" + string(id)
}

// No page says by itself who is waited for. It asks package tasklist, which also makes the page of the day.

func (v *pageRequest) awaitedWords(kind, page string) string {
	sentence, _ := taskparts.Awaited(v.PageRequest, v.Tasks, kind, page)
	return sentence
}

func preparedPath(p referral.Draft) string { return "/rujukan/disiapkan/" + p.ID }

func (v *pageRequest) preparedNotice(p referral.Draft) string {
	return taskparts.SavedFor(v.PageRequest, v.Tasks, v.T("prepared.asked"), tasklist.ToSign, taskPath(p))
}
