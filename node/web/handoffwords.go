package web

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/directory"
	"serasi/node/report"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// This file says handoffs in words: facts of a page, a line each.

// knows reports whether the catalogue has a text.
func (v *visit) knows(id string) bool { return words.Has(v.ctx, id) }

// textLabel is what the text of a step is for.
func (v *visit) textLabel(s stepLink) string {
	if id := "handoff.text." + s.Slug; v.knows(id) {
		return v.t(id)
	}
	return v.t("handoff.text")
}

func preparedName(v *visit, p referral.Prepared) string {
	if p.What.Act != "" {
		return v.t("prepared.act."+p.What.Act, "balai", balaiWords(p.To))
	}
	return v.t("prepared.offer", "balai", cmp.Or(p.Partner, balaiWords(p.To)))
}

// facts gathers lines; those without a value are left out.
type facts []ui.Fact

func (f *facts) add(label, value string) {
	if strings.TrimSpace(value) != "" {
		*f = append(*f, ui.Fact{Label: label, Value: value})
	}
}

func (f *facts) at(label string, t time.Time) {
	if !t.IsZero() {
		*f = append(*f, ui.Fact{Label: label, Body: ui.When(t)})
	}
}

func (f *facts) link(label, value, href string) {
	*f = append(*f, ui.Fact{Label: label, Value: value, Href: href})
}

func (f *facts) prose(label, value string) {
	if strings.TrimSpace(value) != "" {
		*f = append(*f, ui.Fact{Label: label, Body: ui.Text(value)})
	}
}

// letter adds the texts of form F7.
func (f *facts) letter(v *visit, reason, wanted, given, health, journey, contact string) {
	f.prose(v.t("f7.reason"), reason)
	f.prose(v.t("f7.wanted"), wanted)
	f.prose(v.t("f7.given"), given)
	f.prose(v.t("f7.health"), health)
	f.prose(v.t("f7.journey"), journey)
	f.add(v.t("f7.contact"), contact)
}

// balaiWords is a balai by its name, if it is one of the Sentra, and else its code.
func balaiWords(code casework.BalaiCode) string {
	s, _ := casework.First(directory.Sentras(), func(s directory.Sentra) bool { return s.Code == code && code != "" })
	return cmp.Or(s.Name, string(code))
}

// handoffFacts are what few need beside standingFacts.
func (v *visit) handoffFacts(h referral.Handoff, staff []casework.Colleague) []ui.Fact {
	var f facts
	f.add(v.t("handoff.fact.from"), balaiWords(h.From))
	f.add(v.t("handoff.fact.to"), balaiWords(h.To))
	if h.Case != "" {
		f.link(v.t("handoff.fact.case"), v.t("handoff.case.open"), "/kasus/"+string(h.Case))
	}
	if h.Conditional {
		f.add(v.t("handoff.fact.conditional"), v.t("handoff.yes"))
	}
	f.bed(v, h.Kind, h.Residential)
	f.add(v.t("handoff.fact.packet"), v.packetWords(h))
	f.add(v.t("handoff.fact.staff"), nameOf(staff, h.Staff))
	if h.Group != "" {
		f.link(v.t("handoff.group"), v.t("handoff.group.open"), "/rujukan/kelompok/"+h.Group)
	}
	if h.Follows != "" {
		f.link(v.t("handoff.fact.follows"), v.t("handoff.open"), "/rujukan/"+string(h.Follows))
	}
	if h.Next != "" {
		f.link(v.t("handoff.fact.next"), v.t("handoff.open"), "/rujukan/"+string(h.Next))
	}
	f.at(v.t("handoff.fact.created"), h.Created)
	f.at(v.t("handoff.fact.aside"), h.Aside)
	return f
}

// summaryFacts are what the destination decides on. They hold no name.
func (v *visit) summaryFacts(s referral.Summary) []ui.Fact {
	var f facts
	cluster, categories := v.groups(report.ByCluster, s.Cluster), v.groups(report.ByPPKS, s.PPKS...)
	if strings.Contains(categories, cluster) {
		cluster = ""
	}
	f.add(v.t("f7.groups"), words.Dotted(cluster, categories, strings.Join(v.codes("ragam", s.Ragam), ", ")))
	f.add(v.t("f7.region"), casework.Place(s.Region))
	f.letter(v, s.Reason, s.Wanted, s.Given, s.Health, s.Journey, s.Contact)
	f.bidang(v, s.Bidang)
	f.add(v.t("field.basis"), v.basisName(s.Basis))
	if s.Pages > 0 {
		f.add(v.t("f7.pages"), v.n("f7.pages.n", s.Pages))
	}
	return f
}

func (v *visit) basisName(b casework.Basis) string {
	return v.code("refer.ground", string(cmp.Or(b, casework.ByConsent)))
}

// recordFacts is a handover record in the order of its form.
func (v *visit) recordFacts(form map[string]string) []ui.Fact {
	var f facts
	for _, k := range referral.RecordFields {
		text := form[k]
		if k == "time" {
			text = v.asWritten(text)
		}
		f.add(v.t("f8."+k), text)
	}
	return f
}

// preparedFacts are what waits for the head.
func (v *visit) preparedFacts(p referral.Prepared, lacks bool) []ui.Fact {
	var f facts
	basis := func(b casework.Basis, why string) {
		f.add(v.t("field.basis"), cmp.Or(v.wordsIf(lacks, "consent.lacks"), v.basisName(b)))
		f.prose(v.t("refer.basis.why"), why)
	}
	switch w := p.What; {
	case w.Offer != nil:
		o := w.Offer
		if len(o.Cases) > 1 {
			f.add(v.t("handoff.group"), v.t("prepared.people", "people", len(o.Cases)))
		}
		f.link(v.t("handoff.fact.case"), v.t("handoff.case.open"), "/kasus/"+string(p.Case))
		f.add(v.t("refer.kind"), v.t("handoff.kind."+string(o.Kind)))
		f.bed(v, o.Kind, o.Residential)
		f.letter(v, o.Reason, o.Wanted, o.Given, o.Health, o.Journey, o.Contact)
		f.bidang(v, o.Bidang)
		basis(o.Basis, o.BasisWhy)
	case w.Outside != nil:
		o := w.Outside
		f.link(v.t("handoff.fact.case"), v.t("handoff.case.open"), "/kasus/"+string(p.Case))
		f.letter(v, o.Reason, o.Wanted, o.Given, o.Health, o.Journey, o.Contact)
		f.bidang(v, o.Bidang)
		f.add(v.t("outside.due"), v.day(o.AnswerBy))
		basis(o.Basis, o.BasisWhy)
	default:
		f.link(v.t("handoff.one"), v.t("handoff.open"), "/rujukan/"+string(w.Handoff))
		f.add(v.t("handoff.why"), words.Reason(v.ctx, w.Said.Reason))
		f.prose(v.t("handoff.text"), w.Said.Text)
		f.add(v.t("handoff.fact.redirect"), balaiWords(w.Said.Redirect))
		f.at(v.t("handoff.fact.expected"), w.Said.Expected)
		f = append(f, v.recordFacts(w.Said.Form)...)
	}
	f.prose(v.t("prepared.note"), p.What.Note)
	return f
}

// dueWithinOptions are the deadlines that the list may be narrowed to.
func (v *visit) dueWithinOptions() []ui.Option {
	out := []ui.Option{{Label: v.t("handoff.all")}, {Value: pastDue, Label: v.t("handoff.deadline.over")}}
	for _, days := range []int{1, 3, 7} {
		out = append(out, ui.Option{Value: strconv.Itoa(days), Label: v.n("handoff.deadline.within", days)})
	}
	return out
}

// offerState says how far the offer of a case has come.
func (v *visit) offerState(c casework.Case) string {
	h, err := v.cfg.Handoffs.Get(v.ctx, v.by, c.Handoff)
	if err == nil && (h.Stage == "accepted" || h.Stage == "departed") {
		return v.t("casefile.frozen.accepted", "balai", balaiWords(h.To))
	}
	return v.t("casefile.frozen")
}
