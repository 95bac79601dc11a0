package handoffui

import (
	"time"

	"serasi/node/domain/referral"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/referralparts"
	"serasi/node/web/ui"
)

// adminVisit is a request of somebody who runs the node, and may read no case.
type adminVisit struct {
	*web.PageRequest
	Deps
}

// AdminPages returns the IT admin's list of open handoffs.
func AdminPages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *adminVisit { return &adminVisit{PageRequest: v, Deps: d} })
	r.Page("GET /antrean/rujukan", (*adminVisit).openHandoffsPage, "listOpenHandoffs", access.Watch)
	return r.Section()
}

func (v *adminVisit) openHandoffsPage() error {
	page, err := v.OpenHandoffs.OpenHandoffs(v.Ctx, v.By, v.Query("dari"), web.PerPage)
	if err != nil {
		return err
	}
	return v.ShowAmongOthers(ui.PageProps{Title: v.T("delay.list"), Lead: v.T("delay.list.about")}, openHandoffsBody(v, page))
}

func (v *adminVisit) openLine(h referral.OpenHandoff) ui.LineProps {
	const shortID = 8 // as commands take it
	line := ui.LineProps{
		Note:     i18n.Dotted(v.T("handoff.kind."+string(h.Kind)), string(h.ID[:shortID])),
		Tag:      v.Code("handoff.stage", h.Stage),
		TagKind:  ui.Plain,
		What:     i18n.Cause(v.Ctx, h.Cause, v.SpokenBalai(h.Balai), ""),
		When:     referralparts.AgeWords(v.PageRequest, time.Duration(h.Age)*time.Second),
		WhenNote: v.DayAndTime(h.Created),
	}
	if h.Outage.Cause != "" {
		line.TagKind = ui.Wait
		line.What = i18n.Sentences(referralparts.OutageWords(v.PageRequest, h.Balai, h.Outage),
			referralparts.PhoneWords(v.PageRequest, h.Outage.Phone))
		line.Href = paths.ClusterHealth + "/" + string(h.Balai)
	}
	return line
}
