package requestparts

import (
	"cmp"
	"strings"

	"serasi/node/domain"
	"serasi/node/office/inbox"
	"serasi/node/office/publicrequest"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/taskparts"
	"serasi/node/web/ui"
)

// PublicAddress is the whole address of a public page, or "" while the port is closed.
func PublicAddress(v *web.PageRequest, requests *publicrequest.Service, path string) string {
	if base := requests.PublicURL(); base != "" {
		return base + path
	}
	return ""
}

func ItemTitle(v *web.PageRequest, it inbox.Item) string {
	switch {
	case it.Secret:
		return v.T("handoff.secret")
	case it.Channel == inbox.Complaints:
		return v.T("inbox.complaint." + cmp.Or(it.Topic, "lainnya"))
	case it.Type == "prepared" && it.Handoff != "":
		return v.T("inbox.answer", "balai", v.BalaiName(it.Balai))
	case it.Type == "prepared":
		return v.T("prepared.offer", "balai", cmp.Or(it.Words, v.BalaiName(it.Balai)))
	}
	return cmp.Or(it.Name, v.T("inbox.unnamed."+it.Type))
}

// ItemLine says who it is, by which channel it came, by when it is due, and what to do.
func ItemLine(v *web.PageRequest, it inbox.Item) (title string, p ui.LineProps) {
	if it.Sex == domain.NotYet {
		it.Sex = ""
	}
	p = ui.LineProps{Href: it.Path, Channel: v.Code("inbox.door", it.Channel), Late: taskparts.IsLate(v, it.TaskItem)}
	p.What = i18n.Dotted(strings.Split(it.Words, "\n")...)
	p.Note = i18n.Dotted(format.JoinNonEmpty(v.Code("sex", it.Sex), v.YearsOld(it.Age)), requestNumbers(v, it.Number, it.Askers))
	p.ChannelNote = cmp.Or(it.Party, v.SpokenBalai(it.Balai), v.Code("complaint.way", it.Way))
	switch {
	case it.Secret:
		p.Href = ""
	case it.Type == "handoff":
		p.Href = "/rujukan/" + it.ID
	case it.Type == "prepared":
		p.What = ""
	}
	if it.NeedsBed {
		p.What = v.T("handoff.bed.asked")
	} else if it.Reason != "" {
		p.What = i18n.Reason(v.Ctx, it.Reason)
	}
	if p.When, p.WhenNote = taskparts.TaskWhen(v, it.TaskItem); it.State == inbox.Ended {
		p.WhenNote = i18n.ShortDate(v.Ctx, cmp.Or(it.Closed, it.Since))
	} else if p.Act = ui.GoTo(it.Path, taskparts.TaskAct(v, it.TaskItem)); it.Urgency == domain.Within24h && it.Kind != "" {
		p.Act = p.Act.Filled()
	}
	return ItemTitle(v, it), p
}

func ShowIssuedCode(v *web.PageRequest, requests *publicrequest.Service, issued publicrequest.IssuedCode, back ui.NavItem) error {
	v.ShownOnce = true
	return v.Show(ui.PageProps{Title: v.T("requests.code"), Lead: v.T("requests.code.once")}, issuedCodeBody(v, requests, issued, back))
}

// requestNumbers has the number that the family reads out too, if another balai gave it.
func requestNumbers(v *web.PageRequest, here, askers string) string {
	if askers == "" || askers == here {
		return here
	}
	return v.T("requests.numbers", "here", here, "theirs", askers)
}
