package letterui

import (
	"cmp"
	"errors"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/referrals/programme"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/consentparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/taskparts"
	"serasi/node/web/ui"
)

func proposalRoutes(r router) {
	r.Page("GET /usulan", (*pageRequest).proposalsPage, "listProposals listProposalsCSV", domain.Find)
	r.Page("GET /usulan/baru", web.Unfilled((*pageRequest).proposalForm), web.OnlyForm, domain.PrepareOffer)
	r.Page("POST /usulan/baru", (*pageRequest).proposePeople, "proposePeople", domain.PrepareOffer)
	r.Page("GET /usulan/{usulan}", web.Unfilled((*pageRequest).showProposal), "getProposal", domain.Find)
	r.Page("POST /usulan/{usulan}", (*pageRequest).actOnProposal,
		"signProposal answerProposal", domain.Offer, domain.AddToCase, domain.PrepareOffer)
	r.Page("GET /usulan/{usulan}/lampiran", (*pageRequest).proposalAnnexPage, "getProposalAnnex getProposalAnnexCSV", domain.PrepareOffer)
	r.Page("GET /daftar-balai", (*pageRequest).ownListsPage, "getOwnLists", domain.ReadStatus)
	r.Page("POST /daftar-balai", (*pageRequest).changeOwnLists, "setOwnLists", domain.SetUp)
	r.Setting("/daftar-balai", (*pageRequest).ownListsState)
}

func (v *pageRequest) proposalsPage() error {
	q := programme.Query{
		State:     v.Query("keadaan"),
		Programme: v.Query("program"),
		Case:      domain.CaseID(v.Query("kasus")),
		Cursor:    v.Query("dari"),
		Limit:     web.PerPage,
	}
	if v.WantsTable() {
		return v.TakeAway(v.Programmes.Table(v.Ctx, v.By, q, v.Lang))
	}
	list, err := v.Programmes.List(v.Ctx, v.By, q)
	return v.Present(err, ui.PageProps{Title: v.T("proposal.title"), OwnHead: true}, proposalsBody(v, list))
}

func (v *pageRequest) proposalChips(counts map[string]int) []ui.NavItem {
	return parts.ChipsOf(v.PageRequest, "keadaan", v.T("proposal.all"), programme.States, counts, v.proposalState)
}

// proposalTag returns the arguments of ui.Tag for the state of a proposal or a person.
func (v *pageRequest) proposalTag(state string) (kind, text string) {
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

func (v *pageRequest) proposalLine(p programme.Proposal) (string, ui.LineProps) {
	line := ui.LineProps{Href: "/usulan/" + p.ID, Note: v.N("proposal.people", len(p.People)), What: p.Office}
	if len(p.People) == 1 && !p.Secret {
		line.Note = p.People[0].Name
	}
	if n := p.Count(programme.Granted); n > 0 {
		line.What = i18n.Dotted(line.What, v.T("proposal.granted", "n", n))
	}
	if p.Count(programme.Sent) > 0 {
		line.When, line.WhenNote, line.Late = v.Day(p.Due), v.T("outside.due"), p.State == programme.Overdue
	}
	return programme.Title(p.Programme), line
}

func (v *pageRequest) nomineeLine(n programme.Nominee) (string, ui.LineProps) {
	line := ui.LineProps{Href: "/kasus/" + string(n.Case), Note: n.Number, What: i18n.Dotted(v.Day(n.Answered), n.Source)}
	if n.State == programme.Draft {
		line.What = i18n.Dotted(parts.BasisName(v.PageRequest, n.Basis), n.BasisWhy)
	}
	if n.NoNIK {
		line.What = i18n.Dotted(line.What, v.T("proposal.nonik"))
	}
	return cmp.Or(n.Name, n.Number), line
}

func nomineeOptions(p programme.Proposal, states ...string) (out []ui.Option) {
	for _, n := range p.People {
		if slices.Contains(states, n.State) {
			out = append(out, ui.Option{Value: string(n.Case), Label: i18n.Dotted(n.Name, n.Number)})
		}
	}
	return out
}

func (v *pageRequest) allProgrammeOptions(blank string) []ui.Option {
	builtIn := web.NamedOptions(caseload.BuiltInProgrammes(), programme.Title)
	return web.WithBlank(blank, append(builtIn, careparts.OwnProgrammeOptions(v.PageRequest, v.Programmes)...))
}

// proposalChoices are what the form for a new proposal offers.
type proposalChoices struct {
	offices []ui.Option
	one     care.File
}

func (v *pageRequest) proposalForm(f *ui.Form) error {
	if v.Query("kasus") == "" {
		return v.Redirect(paths.SelectFor("propose", ""))
	}
	partners, err := v.Partners.Partners(v.Ctx, v.By, "")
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
	c.offices, f.Action = append(c.offices, others...), paths.WithQuery(v.Request.URL.Path, v.Request.URL.Query())
	page := ui.PageProps{Title: v.T("proposal.new"), Lead: v.T("proposal.new.lead"), Form: f}
	c.one, err = v.Care.File(v.Ctx, v.By, domain.CaseID(v.Query("kasus")), care.PartWelfare)
	page.Head = v.T("proposal.new.for", "name", c.one.Person.Name())
	return v.Present(err, page, proposalFormBody(v, f, c))
}

// knownProgrammes is the newest record of each programme, beginning with what intake heard.
func (v *pageRequest) knownProgrammes(file care.File) (known parts.Facts) {
	for _, r := range slices.Backward(file.Care.Programmes) {
		title, state := programme.Title(cmp.Or(r.Data.Name, r.Data.Code)), v.Code("care.programme.state", r.Data.State)
		if r.Data.Decile > 0 {
			state = i18n.Dotted(state, v.T("proposal.decile", "n", r.Data.Decile))
		}
		if !slices.ContainsFunc(known, func(f ui.Fact) bool { return f.Label == title }) {
			known.Add(title, state)
		}
	}
	return known
}

func (v *pageRequest) proposePeople() error {
	f := v.Form()
	in := programme.NewProposal{
		Programme: f.Value("programme"),
		Partner:   domain.BalaiCode(f.Value("partner")),
		Cases:     []domain.CaseID{domain.CaseID(f.Value("cases"))},
	}
	if !consentparts.GivesConsent(f) {
		in.Basis, in.BasisWhy = domain.Basis(f.Value("basis")), f.Trim("basisWhy")
	} else if err := v.recordProposalConsent(f, in); err != nil {
		return v.ShowFaults(f, err, v.proposalForm)
	}
	made, err := v.Programmes.Propose(v.Ctx, v.By, in)
	if err != nil {
		return v.ShowFaults(f, err, v.proposalForm)
	}
	at := "/usulan/" + made[0].ID
	notice := taskparts.SavedFor(v.PageRequest, v.Tasks, v.T("proposal.made"), programme.ProposalToSign, at)
	return v.Done(at, notice)
}

// recordProposalConsent is for one person only: nobody consents for a list.
func (v *pageRequest) recordProposalConsent(f *ui.Form, in programme.NewProposal) error {
	if len(in.Cases) != 1 || in.Programme == "" || in.Partner == "" {
		return nil // Propose says what is missing
	}
	return consentparts.Record(v.PageRequest, v.Cases, f, in.Cases[0], in.Partner,
		v.T("proposal.head", "programme", programme.Title(in.Programme)))
}

func (v *pageRequest) showProposal(f *ui.Form) error {
	p, err := v.Programmes.Get(v.Ctx, v.By, v.Part("usulan"))
	if err != nil {
		return err
	}
	f.SetDate("due", string(v.Today().Plus(programme.AnswerDays)))
	f.SetDate("day", string(v.Today()))
	if len(p.People) == 1 {
		f.Set("cases", string(p.People[0].Case))
	}
	head := v.T("proposal.head", "programme", programme.Title(p.Programme))
	return v.Show(ui.PageProps{Title: v.T("proposal.title"), Head: head, Lead: p.Office, Form: f}, proposalBody(v, f, p))
}

func (v *pageRequest) actOnProposal() (err error) {
	f, id := v.Form(), v.Part("usulan")
	if f.Value("buat") == "tandatangan" {
		_, err = v.Programmes.Sign(v.Ctx, v.By, id, v.Version(), programme.ProposalSigning{Due: domain.Day(f.Date("due"))})
	} else {
		err = v.Programmes.Answer(v.Ctx, v.By, id, programme.ProposalAnswer{
			Cases:  ui.Chosen[domain.CaseID](f, "cases"),
			Answer: f.Value("answer"),
			Day:    domain.Day(f.Date("day")),
			Remark: f.Trim("remark"),
		})
	}
	if err != nil {
		return v.ShowFaults(f, err, v.showProposal)
	}
	if _, err := v.Programmes.Get(v.Ctx, v.By, id); errors.Is(err, domain.NotFound) { // its last person was withdrawn
		return v.Done("/usulan", v.T("care.saved"))
	}
	return v.Done("/usulan/"+id, v.T("care.saved"))
}

func (v *pageRequest) proposalAnswerOptions() []ui.Option {
	return web.NamedOptions([]string{programme.Granted, programme.Refused, programme.Withdrawn}, v.proposalState)
}

func (v *pageRequest) proposalState(state string) string { return programme.StateName(state, v.Lang) }

func (v *pageRequest) proposalAnnexPage() error {
	id := v.Part("usulan")
	if v.WantsTable() {
		return v.TakeAway(v.Programmes.AnnexTable(v.Ctx, v.By, id))
	}
	annex, err := v.Programmes.Annex(v.Ctx, v.By, id)
	if err != nil {
		return err
	}
	cover, err := v.Letters.Print(v.Ctx, v.By, letter.ID(id))
	if err != nil {
		return err
	}
	cover.Letter.Parts = append(cover.Letter.Parts, annex.Parts()...)
	return v.Show(ui.PageProps{Title: v.T("proposal.annex"), OwnHead: true, Print: true}, proposalAnnexBody(v, cover, annex))
}
