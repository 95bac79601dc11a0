package handoffui

import (
	"cmp"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/domain"
	"serasi/node/office/report"
	"serasi/node/referrals/directory"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/referralparts"
	"serasi/node/web/parts/reportparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func inquiryRoutes(r router) {
	r.Page("GET /kasus/{id}/tanya", web.Unfilled((*pageRequest).showAround), "listInquiries advice", domain.ReadCase)
	r.Page("POST /kasus/{id}/tanya", (*pageRequest).askAround, "askAround", domain.PrepareOffer)
	r.Page("POST /kasus/{id}/tanya/rujuk", (*pageRequest).offerToYes, "advice offerTransfer prepare", domain.PrepareOffer)
	r.Page("GET /pertanyaan/{tanya}", web.Unfilled((*pageRequest).showHeard), "listHeard", domain.PrepareAnswer)
	r.Page("POST /pertanyaan/{tanya}", (*pageRequest).answerHeard, "answerInquiry", domain.PrepareAnswer)
}

func (v *pageRequest) showAround(f *ui.Form) error {
	advice, err := v.Directory.Suggest(v.Ctx, v.By, v.CaseID())
	if err != nil {
		return err
	}
	asked, err := v.Directory.Inquiries(v.Ctx, v.By, v.CaseID())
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
	body := templ.Join(oneClickNote(v, letter), aroundBody(v, f, options, asked, letter))
	return v.Show(ui.PageProps{Title: v.T("around.title"), Form: f}, body)
}

func (v *pageRequest) askAround() error {
	f := v.Form()
	_, err := v.Directory.AskAround(v.Ctx, v.By, v.CaseID(), ui.Chosen[domain.BalaiCode](f, "to"))
	return v.Finish(f, err, v.showAround, v.CasePath("tanya"), v.T("around.asked"))
}

func (v *pageRequest) showHeard(f *ui.Form) error {
	list, err := v.Directory.Heard(v.Ctx, v.By)
	q, err := sliceutil.Find(list, err, web.ErrNoPage, func(q directory.HeardInquiry) bool { return q.ID == v.Part("tanya") })
	if err != nil {
		return err
	}
	v.MenuPath = paths.Inbox
	if q.Answer != nil && !f.Bad() {
		ui.Fill(f, *q.Answer)
	}
	fillHours(f, q.Answer)
	page := ui.PageProps{Title: v.T("around.one", "balai", v.BalaiName(q.From)), Form: f}
	return v.Show(page, templ.Join(holdState(v, q), heardOneBody(v, f, q)))
}

func (v *pageRequest) answerHeard() error {
	f := v.Form()
	_, err := v.Directory.AnswerInquiry(v.Ctx, v.By, v.Part("tanya"), v.placeAnswerOf(f))
	return v.Finish(f, err, v.showHeard, paths.Inbox, v.T("around.answered"))
}

// questionFacts are all that a question says.
func (v *pageRequest) questionFacts(q directory.Question) []ui.Fact {
	var f parts.Facts
	f.Add(v.T("f7.age"), q.AgeBand)
	f.Add(v.T("f7.sex"), i18n.Code(v.Ctx, "sex", q.Sex))
	needs := parts.Codes(v.PageRequest, "care.component", q.Components)
	f.Add(v.T("field.cluster"), reportparts.GroupNames(v.PageRequest, report.ByCluster, q.Clusters...))
	f.Add(v.T("around.needs"), format.JoinNonEmpty(strings.Join(needs, ", "), referralparts.CapabilityWords(v.PageRequest, q.Capabilities)))
	if q.Residential {
		f.Add(v.T("around.residential"), v.T("around.yes"))
	}
	f.Add(v.T("field.urgency"), i18n.Code(v.Ctx, "urgency", string(q.Urgency)))
	f.Add(v.T("f7.region"), domain.Place(q.Region))
	return f
}

// askedLine says what a balai answered, and leads to the offer unless it has no room.
func (v *pageRequest) askedLine(a directory.Asked) ui.LineProps {
	if a.Answer == nil && a.End != "" {
		return ui.LineProps{What: cmp.Or(v.holdWords(a), v.T("around.answer.over"))}
	}
	if a.Answer == nil {
		return ui.LineProps{TagKind: ui.Wait, Tag: cmp.Or(v.WordsIf(a.Arrived.IsZero(), "around.travels"), v.T("around.waits"))}
	}
	line := ui.LineProps{Tag: v.Code("around.answer", a.Answer.Answer), What: i18n.Sentences(v.holdWords(a), a.Answer.Text)}
	line.TagKind = cmp.Or(map[string]string{directory.HasPlace: ui.Good, directory.Waitlist: ui.Wait}[a.Answer.Answer], ui.Bad)
	if a.Answer.From != "" {
		line.Tag += ", " + v.T("around.from", "day", v.Day(a.Answer.From))
	}
	if a.Answer.Answer != directory.HasNoRoom {
		line.Act = ui.GoTo(v.CasePath("rujuk")+"?ke="+string(a.Balai), v.T("around.offer", "balai", v.SpokenBalai(a.Balai)))
	}
	return line
}
