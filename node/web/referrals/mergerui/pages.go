// Package mergerui serves the page on which heads approve the merger of a balai and follow its progress.
package mergerui

import (
	"serasi/node/domain"
	"serasi/node/referrals/merger"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

const path = "/penggabungan"

// pageRequest is a request, with the service that this page uses.
type pageRequest struct {
	*web.PageRequest
	Deps
}

// Deps are what these pages need.
type Deps struct {
	Mergers *merger.Service
}

// Pages returns the page of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	r.Page("GET "+path, (*pageRequest).show, "listMergers", domain.SetUp)
	r.Page("POST "+path, (*pageRequest).approve, "approveMerger", domain.Offer)
	r.Setting(path, (*pageRequest).setting)
	return r.Section()
}

func (v *pageRequest) show() error {
	list, err := v.Mergers.List(v.Ctx, v.By)
	return v.Present(err, ui.PageProps{Title: v.T("merger.title")}, body(v, list))
}

func (v *pageRequest) approve() error {
	_, err := v.Mergers.Approve(v.Ctx, v.By, domain.BalaiCode(v.Form().Value("from")))
	return v.Pressed(err, path, v.T("merger.approved"))
}

func (v *pageRequest) setting() (ui.Setting, error) {
	list, err := v.Mergers.List(v.Ctx, v.By)
	for _, m := range list {
		if m.Stage != merger.Done {
			return ui.Setting{State: v.T("merger.stage." + string(m.Stage)), Kind: ui.Wait}, nil
		}
	}
	return ui.Setting{State: v.T("merger.none")}, err
}

func (v *pageRequest) advice(m merger.Merger) string {
	if m.From == v.Balai {
		return v.T("merger.here." + string(m.Stage))
	}
	return v.T("merger.there." + string(m.Stage))
}

func (v *pageRequest) acts(m merger.Merger) []ui.Act {
	switch {
	case m.Stage == merger.Done:
		return nil
	case m.Stage == merger.NeedsApproval && v.May(domain.Offer):
		return []ui.Act{ui.PostTo(path, v.T("merger.approve"), "from", string(m.From))}
	case m.Blocked > 0 && v.May(domain.Offer):
		return []ui.Act{ui.PostTo(path, v.T("merger.retry"), "from", string(m.From))}
	}
	return []ui.Act{ui.GoTo(path, v.T("merger.reload"))}
}

func (v *pageRequest) counts(m merger.Merger) []ui.Fact {
	count := func(label string, n int) ui.Fact {
		return ui.Fact{Label: label, Value: i18n.Of(v.Ctx).Number(float64(n), 0)}
	}
	facts := []ui.Fact{count(v.T("merger.moved"), m.Moved), count(v.T("merger.underway"), m.UnderWay)}
	if m.From == v.Balai {
		facts = append(facts, count(v.T("merger.open"), m.Open), count(v.T("merger.closed"), m.Closed))
	}
	return facts
}
