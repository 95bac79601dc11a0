package web

import (
	"cmp"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/casework"
	"serasi/node/directory"
	"serasi/node/report"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (s *Site) inquiryRoutes() {
	s.page("GET /kasus/{id}/tanya", unfilled((*visit).showAround), "listInquiries advice", casework.ReadCase)
	s.page("POST /kasus/{id}/tanya", (*visit).askAround, "askAround", casework.PrepareOffer)
	s.page("POST /kasus/{id}/tanya/rujuk", (*visit).offerToYes, "advice offerTransfer prepare", casework.PrepareOffer)
	s.page("GET /pertanyaan/{tanya}", unfilled((*visit).showHeard), "listHeard", casework.PrepareAnswer)
	s.page("POST /pertanyaan/{tanya}", (*visit).answerHeard, "answerInquiry", casework.PrepareAnswer)
}

func (v *visit) showAround(f *ui.Form) error {
	advice, err := v.cfg.Directory.Suggest(v.ctx, v.by, v.caseID())
	if err != nil {
		return err
	}
	asked, err := v.cfg.Directory.Inquiries(v.ctx, v.by, v.caseID())
	if err != nil {
		return err
	}
	var options []ui.Option
	for _, c := range advice.Choices {
		if c.Connected {
			options = append(options, ui.Option{Value: string(c.Code), Label: c.Name})
		}
	}
	letter, err := v.quickLetter(asked, advice)
	if err != nil {
		return err
	}
	return v.show(ui.PageProps{Title: v.t("around.title"), Form: f}, templ.Join(oneClickNote(v, letter), aroundBody(v, f, options, asked)))
}

func (v *visit) askAround() error {
	f := v.plain()
	_, err := v.cfg.Directory.AskAround(v.ctx, v.by, v.caseID(), ui.Chosen[casework.BalaiCode](f, "to"))
	return v.finish(f, err, v.showAround, v.casePath("tanya"), v.t("around.asked"))
}

func (v *visit) showHeard(f *ui.Form) error {
	list, err := v.cfg.Directory.Heard(v.ctx, v.by)
	q, err := oneOf(list, err, errNoPage, func(q directory.HeardInquiry) bool { return q.ID == v.part("tanya") })
	if err != nil {
		return err
	}
	v.under = inboxPath
	if q.Answer != nil && !f.Bad() {
		ui.Fill(f, *q.Answer)
	}
	fillHours(f, q.Answer)
	return v.show(ui.PageProps{Title: v.t("around.one", "balai", balaiWords(q.From)), Form: f}, templ.Join(holdState(v, q), heardOneBody(v, f, q)))
}

func (v *visit) answerHeard() error {
	f := v.plain()
	_, err := v.cfg.Directory.AnswerInquiry(v.ctx, v.by, v.part("tanya"), v.placeAnswerOf(f))
	return v.finish(f, err, v.showHeard, inboxPath, v.t("around.answered"))
}

// questionFacts are all that a question says.
func (v *visit) questionFacts(q directory.Question) []ui.Fact {
	var f facts
	f.add(v.t("f7.age"), q.AgeBand)
	f.add(v.t("f7.sex"), words.Code(v.ctx, "sex", q.Sex))
	needs := v.codes("care.component", q.Components)
	f.add(v.t("field.cluster"), v.groups(report.ByCluster, q.Clusters...))
	f.add(v.t("around.needs"), joinNonEmpty(strings.Join(needs, ", "), v.capabilityWords(q.Capabilities)))
	if q.Residential {
		f.add(v.t("around.residential"), v.t("around.yes"))
	}
	f.add(v.t("field.urgency"), words.Code(v.ctx, "urgency", string(q.Urgency)))
	f.add(v.t("f7.region"), casework.Place(q.Region))
	return f
}

// askedLine says what a balai answered, and leads to the offer unless it has no room.
func (v *visit) askedLine(a directory.Asked) ui.LineProps {
	if a.Answer == nil && a.End != "" {
		return ui.LineProps{What: cmp.Or(v.holdWords(a), v.t("around.answer.over"))}
	}
	if a.Answer == nil {
		return ui.LineProps{TagKind: ui.Wait, Tag: cmp.Or(v.wordsIf(a.Arrived.IsZero(), "around.travels"), v.t("around.waits"))}
	}
	line := ui.LineProps{Tag: v.code("around.answer", a.Answer.Answer), What: words.Sentences(v.holdWords(a), a.Answer.Text)}
	line.TagKind = cmp.Or(map[string]string{directory.HasPlace: ui.Good, directory.Waitlist: ui.Wait}[a.Answer.Answer], ui.Bad)
	if a.Answer.From != "" {
		line.Tag += ", " + v.t("around.from", "day", v.day(a.Answer.From))
	}
	if a.Answer.Answer != directory.HasNoRoom {
		line.Act = ui.GoTo(v.casePath("rujuk")+"?ke="+string(a.Balai), v.t("around.offer", "balai", spokenBalai(a.Balai)))
	}
	return line
}
