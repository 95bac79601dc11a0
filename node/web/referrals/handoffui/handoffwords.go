package handoffui

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/office/report"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/reportparts"
	"serasi/node/web/ui"
)

// This file says handoffs in words: facts of a page, a line each.

// textLabel is what the text of a step is for.
func (v *pageRequest) textLabel(s stepLink) string {
	if id := "handoff.text." + s.Slug; v.HasText(id) {
		return v.T(id)
	}
	return v.T("handoff.text")
}

func preparedName(v *pageRequest, p referral.Draft) string {
	if p.What.Act != "" {
		return v.T("prepared.act."+p.What.Act, "balai", v.BalaiName(p.To))
	}
	return v.T("prepared.offer", "balai", cmp.Or(p.Partner, v.BalaiName(p.To)))
}

// bedWords are empty where nobody was asked about a bed, the answer is hidden, or the person has died.
func (v *pageRequest) bedWords(h referral.Handoff) string {
	if h.Merger || h.Secret || h.Died {
		return ""
	}
	return parts.BedWords(v.PageRequest, h.Kind, h.Residential)
}

// groundsOf returns each legal ground on which somebody of an offer is sent, once.
func groundsOf(o referral.NewOffer) (grounds []referral.Ground) {
	for _, id := range o.Cases {
		if g := o.WithDefaults().Ground(id); !slices.Contains(grounds, g) {
			grounds = append(grounds, g)
		}
	}
	return grounds
}

// handoffFacts are what few need beside the state.
func (v *pageRequest) handoffFacts(h referral.Handoff, staff []domain.Colleague) []ui.Fact {
	var f parts.Facts
	f.Add(v.T("handoff.fact.from"), v.BalaiName(h.From))
	f.Add(v.T("handoff.fact.to"), v.BalaiName(h.To))
	if h.Case != "" {
		f.Link(v.T("handoff.fact.case"), v.T("handoff.case.open"), "/kasus/"+string(h.Case))
	}
	if h.Conditional {
		f.Add(v.T("handoff.fact.conditional"), v.T("handoff.yes"))
	}
	f.Add(v.T("handoff.bed"), v.bedWords(h))
	f.Add(v.T("handoff.fact.staff"), web.NameOf(staff, h.Staff))
	if h.Group != "" {
		f.Link(v.T("handoff.group"), v.T("handoff.group.open"), "/rujukan/kelompok/"+h.Group)
	}
	if h.Follows != "" {
		f.Link(v.T("handoff.fact.follows"), v.T("handoff.open"), "/rujukan/"+string(h.Follows))
	}
	if h.Next != "" {
		f.Link(v.T("handoff.fact.next"), v.T("handoff.open"), "/rujukan/"+string(h.Next))
	}
	f.At(v.T("handoff.fact.created"), h.Created)
	f.At(v.T("handoff.fact.delivered"), h.Ticks.Delivered)
	f.At(v.T("handoff.fact.read"), h.Ticks.Read)
	f.At(v.T("handoff.note.when.planned"), h.Planned)
	f.At(v.T("handoff.note.when.arrived"), h.Arrived)
	f.At(v.T("handoff.fact.deadline"), h.Deadline)
	f.At(v.T("handoff.fact.ended"), h.Ended)
	f.At(v.T("handoff.fact.aside"), h.Aside)
	return f
}

// summaryFacts are what the destination decides on. They hold no name.
func (v *pageRequest) summaryFacts(h referral.Handoff) []ui.Fact {
	var f parts.Facts
	s := *h.Summary
	cluster := reportparts.GroupNames(v.PageRequest, report.ByCluster, s.Cluster)
	categories := reportparts.GroupNames(v.PageRequest, report.ByPPKS, s.PPKS...)
	if strings.Contains(categories, cluster) {
		cluster = ""
	}
	f.Add(v.T("f7.groups"), i18n.Dotted(cluster, categories, strings.Join(parts.Codes(v.PageRequest, "ragam", s.Ragam), ", ")))
	f.Add(v.T("f7.region"), domain.Place(s.Region))
	f.Letter(v.PageRequest, s.Reason, s.Wanted, s.Given, "", "", "")
	f.Prose(v.T("f7.health.dated", "day", v.Day(v.DayOf(h.Created))), letterHealth(h))
	f.Letter(v.PageRequest, "", "", "", "", s.Journey, s.Contact)
	f.Bidang(v.PageRequest, s.Bidang)
	f.Add(v.T("field.basis"), parts.BasisName(v.PageRequest, s.Basis))
	if s.Pages > 0 {
		f.Add(v.T("f7.pages"), v.N("f7.pages.n", s.Pages))
	}
	return f
}

// recordFacts is a handover record in the order of its form.
func (v *pageRequest) recordFacts(form map[string]string) []ui.Fact {
	var f parts.Facts
	for _, k := range referral.RecordFields {
		text := form[k]
		if k == "time" {
			text = parts.AsWritten(v.PageRequest, text)
		}
		f.Add(v.T("f8."+k), text)
	}
	return f
}

// preparedFacts are what waits for the head.
func (v *pageRequest) preparedFacts(p referral.Draft, lacks bool) []ui.Fact {
	var f parts.Facts
	basis := func(b domain.Basis, why string) {
		f.Add(v.T("field.basis"), cmp.Or(v.WordsIf(lacks, "consent.lacks"), parts.BasisName(v.PageRequest, b)))
		f.Prose(v.T("refer.basis.why"), why)
	}
	switch w := p.What; {
	case w.Offer != nil:
		o := w.Offer
		if len(o.Cases) > 1 {
			f.Add(v.T("handoff.group"), v.T("prepared.people", "people", len(o.Cases)))
		}
		f.Link(v.T("handoff.fact.case"), v.T("handoff.case.open"), "/kasus/"+string(p.Case))
		f.Add(v.T("refer.kind"), v.T("handoff.kind."+string(o.Kind)))
		if o.Reason == "" { // every letter has one, so its terms are hidden from this reader
			break
		}
		f.Bed(v.PageRequest, o.Kind, o.Residential)
		f.Letter(v.PageRequest, o.Reason, o.Wanted, o.Given, o.Health, o.Journey, o.Contact)
		f.Bidang(v.PageRequest, o.Bidang)
		for _, g := range groundsOf(*o) {
			basis(g.Basis, g.Why)
		}
	case w.Outside != nil:
		o := w.Outside
		f.Link(v.T("handoff.fact.case"), v.T("handoff.case.open"), "/kasus/"+string(p.Case))
		f.Letter(v.PageRequest, o.Reason, o.Wanted, o.Given, o.Health, o.Journey, o.Contact)
		f.Bidang(v.PageRequest, o.Bidang)
		f.Add(v.T("outside.due"), v.Day(o.AnswerBy))
		if o.Reason != "" { // likewise
			basis(cmp.Or(o.Basis, domain.ByConsent), o.BasisWhy)
		}
	default:
		f.Link(v.T("handoff.one"), v.T("handoff.open"), "/rujukan/"+string(w.Handoff))
		f = append(f, v.saidFacts(w.Said)...)
	}
	f.Prose(v.T("prepared.note"), p.What.Note)
	return f
}

// saidFacts are the words of a prepared step.
func (v *pageRequest) saidFacts(said referral.StepInput) []ui.Fact {
	var f parts.Facts
	f.Add(v.T("handoff.why"), i18n.Reason(v.Ctx, said.Reason))
	f.Prose(cmp.Or(v.WordsIf(said.Conditional, "handoff.fact.conditional"), v.T("handoff.text")), said.Text)
	f.Prose(v.T("group.separation"), said.Separation)
	f.Add(v.T("handoff.fact.redirect"), v.BalaiName(said.Redirect))
	f.At(v.T("handoff.fact.expected"), said.Expected)
	return append(f, v.recordFacts(said.Form)...)
}
