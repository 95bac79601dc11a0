package web

import (
	"cmp"
	"errors"
	"slices"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/letter"
	"serasi/node/programme"
	"serasi/node/waits"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (s *Site) proposalRoutes() {
	s.page("GET /usulan", (*visit).proposalsPage, "listProposals listProposalsCSV", casework.Find)
	s.page("GET /usulan/baru", unfilled((*visit).proposalForm), OnlyForm, casework.PrepareOffer)
	s.page("POST /usulan/baru", (*visit).proposePeople, "proposePeople", casework.PrepareOffer)
	s.page("GET /usulan/{usulan}", unfilled((*visit).showProposal), "getProposal", casework.Find)
	s.page("POST /usulan/{usulan}", (*visit).actOnProposal, "signProposal answerProposal", casework.Offer, casework.AddToCase, casework.PrepareOffer)
	s.page("GET /usulan/{usulan}/lampiran", (*visit).proposalAnnexPage, "getProposalAnnex getProposalAnnexCSV", casework.PrepareOffer)
	s.page("GET /daftar-balai", (*visit).ownListsPage, "getOwnLists", casework.ReadStatus)
	s.page("POST /daftar-balai", (*visit).changeOwnLists, "setOwnLists", casework.SetUp)
	s.setting("/daftar-balai", (*visit).ownListsState)
}

func (v *visit) proposalsPage() error {
	q := programme.Query{
		State:     v.query("keadaan"),
		Programme: v.query("program"),
		Case:      casework.CaseID(v.query("kasus")),
		Cursor:    v.query("dari"),
		Limit:     perPage,
	}
	if v.wantsTable() {
		return v.takeAway(v.cfg.Proposals.Table(v.ctx, v.by, q, v.display.Lang))
	}
	list, err := v.cfg.Proposals.List(v.ctx, v.by, q)
	return v.present(err, ui.PageProps{Title: v.t("proposal.title"), OwnHead: true}, proposalsBody(v, list))
}

func (v *visit) proposalChips(counts map[string]int) []ui.NavItem {
	return chipsOf(v, "keadaan", v.t("proposal.all"), programme.States, counts, v.proposalState)
}

// proposalTag returns the arguments of ui.Tag for the state of a proposal or a person.
func (v *visit) proposalTag(state string) (kind, text string) {
	switch state {
	case programme.Granted, programme.Done:
		kind = ui.Good
	case programme.Overdue, programme.Refused, programme.LeftOut:
		kind = ui.Bad
	case programme.Draft, programme.Sent:
		kind = ui.Wait
	}
	return kind, v.proposalState(state)
}

func (v *visit) proposalLine(p programme.Proposal) (string, ui.LineProps) {
	line := ui.LineProps{Href: "/usulan/" + p.ID, Note: v.n("proposal.people", len(p.People)), What: p.Office}
	if len(p.People) == 1 && !p.Secret {
		line.Note = p.People[0].Name
	}
	if n := p.Count(programme.Granted); n > 0 {
		line.What = words.Dotted(line.What, v.t("proposal.granted", "n", n))
	}
	if p.Count(programme.Sent) > 0 {
		line.When, line.WhenNote, line.Late = v.day(p.Due), v.t("outside.due"), p.State == programme.Overdue
	}
	return programme.Title(p.Programme), line
}

func (v *visit) nomineeLine(n programme.Nominee) (string, ui.LineProps) {
	line := ui.LineProps{Href: "/kasus/" + string(n.Case), Note: n.Number, What: words.Dotted(v.day(n.Answered), n.Source)}
	if n.State == programme.Draft {
		line.What = words.Dotted(v.basisName(n.Basis), n.BasisWhy)
	}
	if n.NoNIK {
		line.What = words.Dotted(line.What, v.t("proposal.nonik"))
	}
	return cmp.Or(n.Name, n.Number), line
}

func nomineeOptions(p programme.Proposal, states ...string) (out []ui.Option) {
	for _, n := range p.People {
		if slices.Contains(states, n.State) {
			out = append(out, ui.Option{Value: string(n.Case), Label: words.Dotted(n.Name, n.Number)})
		}
	}
	return out
}

// ownProgrammeOptions is empty if the list cannot be read: the built-in programmes still work.
func (v *visit) ownProgrammeOptions() []ui.Option {
	own, err := v.cfg.Proposals.Lists(v.ctx, v.by)
	v.warnIf(err, "the balai's own programmes cannot be read")
	return namedOptions(own.Programmes, programme.Title)
}

func (v *visit) allProgrammeOptions(blank string) []ui.Option {
	return withBlank(blank, append(namedOptions(caseload.BuiltInProgrammes(), programme.Title), v.ownProgrammeOptions()...))
}

// proposalChoices are what the form for a new proposal offers: one case, or a page of them.
type proposalChoices struct {
	offices, people []ui.Option
	next            string
	one             care.File
}

// mayPropose reports whether the person of the case of this page can be proposed now.
func (v *visit) mayPropose() bool {
	f, err := v.fileWithWaits()
	served := f.Case.State == casework.Open || f.Case.State == casework.OnOffer
	return err == nil && served && f.Can(casework.PrepareOffer) && f.Case.Died == ""
}

// wasProposed keeps a link from leading to an empty list. If that cannot be read, the list will say why.
func (v *visit) wasProposed(id casework.CaseID) bool {
	list, err := v.cfg.Proposals.List(v.ctx, v.by, programme.Query{Case: id, Limit: 1})
	return err != nil || len(list.Items) > 0
}

func (v *visit) proposalForm(f *ui.Form) error {
	partners, err := v.cfg.Partners.Partners(v.ctx, v.by, "")
	if err != nil {
		return err
	}
	var c proposalChoices
	var others []ui.Option
	for _, p := range partners {
		switch option := (ui.Option{Value: string(p.Code), Label: p.Name}); {
		case p.Ended:
		case p.Kind == "dinsos" || p.Kind == "dukcapil":
			c.offices = append(c.offices, option)
		default:
			others = append(others, option)
		}
	}
	c.offices, f.Action = append(c.offices, others...), address(v.r.URL.Path, v.r.URL.Query())
	page := ui.PageProps{Title: v.t("proposal.new"), Lead: v.t("proposal.new.lead"), Form: f}
	if id := v.query("kasus"); id != "" {
		c.one, err = v.cfg.Care.File(v.ctx, v.by, casework.CaseID(id), care.PartWelfare)
		page.Head = v.t("proposal.new.for", "name", c.one.Person.Name())
	} else {
		c.people, c.next, err = v.proposalCandidates()
	}
	return v.present(err, page, proposalFormBody(v, f, c))
}

func (v *visit) proposalCandidates() (people []ui.Option, next string, err error) {
	q := casework.Query{State: casework.Open, Cursor: v.query("dari"), Limit: 2 * perPage}
	if !v.may(casework.Assign) {
		q.Lead = v.by.User
	}
	page, err := v.cfg.Cases.List(v.ctx, v.by, q)
	for _, card := range page.Items {
		if !card.Shut {
			people = append(people, ui.Option{Value: string(card.ID), Label: words.Dotted(card.Name, card.Number)})
		}
	}
	slices.SortFunc(people, func(a, b ui.Option) int { return cmp.Compare(a.Label, b.Label) })
	return people, page.Next, err
}

// knownProgrammes is the newest record of each programme, beginning with what intake heard.
func (v *visit) knownProgrammes(file care.File) (known facts) {
	for _, r := range slices.Backward(file.Care.Programmes) {
		title, state := programme.Title(cmp.Or(r.Data.Name, r.Data.Code)), v.code("care.programme.state", r.Data.State)
		if r.Data.Decile > 0 {
			state = words.Dotted(state, v.t("proposal.decile", "n", r.Data.Decile))
		}
		if !slices.ContainsFunc(known, func(f ui.Fact) bool { return f.Label == title }) {
			known.add(title, state)
		}
	}
	return known
}

func (v *visit) proposePeople() error {
	f := v.plain()
	in := programme.NewProposal{
		Programme: f.Value("programme"),
		Partner:   casework.BalaiCode(f.Value("partner")),
		Cases:     ui.Chosen[casework.CaseID](f, "cases"),
	}
	if !givesConsent(f) {
		in.Basis, in.BasisWhy = casework.Basis(f.Value("basis")), f.Trim("basisWhy")
	} else if err := v.recordProposalConsent(f, in); err != nil {
		return v.showFaults(f, err, v.proposalForm)
	}
	made, err := v.cfg.Proposals.Propose(v.ctx, v.by, in)
	if err != nil {
		return v.showFaults(f, err, v.proposalForm)
	}
	at := "/usulan/" + made[0].ID
	notice := v.savedFor(v.t("proposal.made"), waits.ProposalToSign, at)
	if len(made) > 1 {
		at = "/usulan?keadaan=draft"
	}
	return v.done(nil, at, notice)
}

// recordProposalConsent is for one person only: nobody consents for a list.
func (v *visit) recordProposalConsent(f *ui.Form, in programme.NewProposal) error {
	if len(in.Cases) != 1 || in.Programme == "" || in.Partner == "" {
		return nil // Propose says what is missing
	}
	return v.recordConsent(f, in.Cases[0], in.Partner, v.t("proposal.head", "programme", programme.Title(in.Programme)))
}

func (v *visit) showProposal(f *ui.Form) error {
	p, err := v.cfg.Proposals.Get(v.ctx, v.by, v.part("usulan"))
	if err != nil {
		return err
	}
	f.SetDate("due", string(v.thisDay().Plus(programme.AnswerDays)))
	f.SetDate("day", string(v.thisDay()))
	if len(p.People) == 1 {
		f.Set("cases", string(p.People[0].Case))
	}
	head := v.t("proposal.head", "programme", programme.Title(p.Programme))
	return v.show(ui.PageProps{Title: v.t("proposal.title"), Head: head, Lead: p.Office, Form: f}, proposalBody(v, f, p))
}

func (v *visit) actOnProposal() (err error) {
	f, id := v.plain(), v.part("usulan")
	if f.Value("buat") == "tandatangan" {
		_, err = v.cfg.Proposals.Sign(v.ctx, v.by, id, v.version(), programme.ProposalSigning{Due: casework.Day(f.Date("due"))})
	} else {
		err = v.cfg.Proposals.Answer(v.ctx, v.by, id, programme.ProposalAnswer{
			Cases:  ui.Chosen[casework.CaseID](f, "cases"),
			Answer: f.Value("answer"),
			Day:    casework.Day(f.Date("day")),
			Remark: f.Trim("remark"),
		})
	}
	if err != nil {
		return v.showFaults(f, err, v.showProposal)
	}
	if _, err := v.cfg.Proposals.Get(v.ctx, v.by, id); errors.Is(err, casework.NotFound) { // its last person was withdrawn
		return v.done(nil, "/usulan", v.t("care.saved"))
	}
	return v.done(nil, "/usulan/"+id, v.t("care.saved"))
}

func (v *visit) proposalAnswerOptions() []ui.Option {
	return namedOptions([]string{programme.Granted, programme.Refused, programme.Withdrawn}, v.proposalState)
}

func (v *visit) proposalState(state string) string { return programme.StateName(state, v.display.Lang) }

func (v *visit) proposalAnnexPage() error {
	id := v.part("usulan")
	if v.wantsTable() {
		return v.takeAway(v.cfg.Proposals.AnnexTable(v.ctx, v.by, id))
	}
	annex, err := v.cfg.Proposals.Annex(v.ctx, v.by, id)
	if err != nil {
		return err
	}
	cover, err := v.cfg.Letters.Print(v.ctx, v.by, letter.ID(id))
	if err != nil {
		return err
	}
	cover.Letter.Parts = append(cover.Letter.Parts, annex.Parts()...)
	return v.show(ui.PageProps{Title: v.t("proposal.annex"), OwnHead: true, Print: true}, proposalAnnexBody(v, cover))
}
