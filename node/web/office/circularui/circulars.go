// Package circularui serves the pages for the reference data that federation officers publish for all balai. An
// officer's key never comes near a browser: the pages give out what is to be signed, and take it back signed.
package circularui

import (
	"fmt"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/office/circular"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

const path = paths.Circulars

// Deps are what these pages need.
type Deps struct {
	Circulars *circular.Service
}

// Pages returns the pages of circulars.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	r.Page("GET "+path, func(v *pageRequest) error {
		all, err := v.Circulars.List(v.Ctx, v.By)
		if err != nil {
			return err
		}
		return v.Show(ui.PageProps{Title: v.T("circular.title"), Lead: v.T("circular.about")}, listBody(v.PageRequest, all))
	}, "listCirculars", domain.ReadStatus)
	r.Page("GET "+path+"/{edaran}", func(v *pageRequest) error {
		c, err := v.Circulars.Get(v.Ctx, v.By, v.Part("edaran"))
		switch {
		case err != nil:
			return err
		case v.Query("unduh") != "":
			return v.SendFile(fileName(c.Circular), "application/octet-stream", c.File)
		case v.Query("tarik") != "":
			paper, err := v.Circulars.ProposeWithdrawal(v.Ctx, v.By, c.ID)
			if err != nil {
				return err
			}
			return sendPaper(v.PageRequest, paper)
		case v.Query("petugas") != "":
			all, err := v.Circulars.ToSign(v.Ctx, v.By)
			if err != nil {
				return err
			}
			return sendPaper(v.PageRequest, circular.Paper{Federation: all.Council.Federation, Text: c.Signed, File: c.File})
		}
		return v.Show(ui.PageProps{Title: v.T("circular.one"), Head: c.Title, Lead: subject(v.PageRequest, c.Circular)},
			oneBody(v.PageRequest, c))
	}, "getCircular", domain.ReadStatus)
	signingPages(r)
	r.Setting(path, func(v *pageRequest) (ui.Setting, error) {
		all, err := v.Circulars.List(v.Ctx, v.By)
		switch n := len(inState(all, circular.Published)); {
		case len(inState(all, circular.Unreadable)) > 0:
			return ui.Setting{State: v.T("circular.state.unreadable"), Kind: ui.Bad}, err
		case n > 0:
			return ui.Setting{State: v.T("circular.count", "n", n)}, err
		}
		return ui.Setting{State: v.T("settings.none")}, err
	})
	return r.Section()
}

// pageRequest is a request, with the service that these pages use.
type pageRequest struct {
	*web.PageRequest
	Deps
}

func inState(all circular.Circulars, states ...string) []circular.Circular {
	return slices.DeleteFunc(slices.Clone(all.Items), func(c circular.Circular) bool { return !slices.Contains(states, c.State) })
}

func fileName(c circular.Circular) string {
	ending := "csv"
	switch c.Kind {
	case circular.Withdrawal:
		ending = "txt"
	case circular.Form, circular.Question:
		ending = "json"
	}
	return fmt.Sprintf("edaran-%s-%d.%s", c.Name, c.Version, ending)
}

// subject says what a circular is about.
func subject(v *web.PageRequest, c circular.Circular) string {
	if c.Kind == circular.Withdrawal {
		return v.T("circular.kind.withdrawal")
	}
	if c.Kind == circular.Question {
		return v.T("circular.kind.question")
	}
	if !slices.Contains(circular.Kinds, c.Kind) {
		return v.T("circular.kind.other", "version", c.Version)
	}
	return v.T("circular.kind."+c.Kind, "name", c.Name, "version", c.Version)
}

func line(v *web.PageRequest, c circular.Circular) ui.LineProps {
	p := ui.LineProps{Href: path + "/" + c.ID, What: subject(v, c), When: v.T("circular.state." + c.State), Late: c.State == circular.Unreadable}
	if c.State == circular.Gathering {
		p.WhenNote = signatures(v, c)
	} else {
		p.WhenNote = i18n.Date(v.Ctx, c.Arrived)
	}
	return p
}

func signatures(v *web.PageRequest, c circular.Circular) string {
	return v.T("circular.signed", "n", c.Signatures, "needed", c.Needed)
}

func spoken(v *web.PageRequest, codes []domain.BalaiCode) string {
	var names []string
	for _, code := range codes {
		names = append(names, v.SpokenBalai(code))
	}
	return strings.Join(names, ", ")
}

func facts(v *web.PageRequest, c circular.CircularView) []ui.Fact {
	all := []ui.Fact{{Label: v.T("circular.signatures"), Value: signatures(v, c.Circular)}}
	if !c.Arrived.IsZero() {
		all = append(all, ui.Fact{Label: v.T("circular.arrived"), Value: i18n.Time(v.Ctx, c.Arrived)})
	}
	if c.Reach != nil {
		all = append(all, reachFacts(v, *c.Reach)...)
	}
	if c.Form != nil {
		all = append(all, ui.Fact{Label: v.T("circular.form.from"), Value: lawDay(v, c.Form.From)})
	}
	if c.InUse != "" {
		all = append(all, ui.Fact{Label: v.T("circular.form.used"), Value: whoseVersion(v, c.InUse), Href: "/formulir"})
	}
	return all
}

func reachFacts(v *web.PageRequest, r circular.CircularReach) (facts []ui.Fact) {
	add := func(label string, codes []domain.BalaiCode) {
		if len(codes) > 0 {
			facts = append(facts, ui.Fact{Label: label, Value: spoken(v, codes)})
		}
	}
	add(v.T("circular.reach.have", "n", len(r.Have)), r.Have)
	add(v.T("circular.reach.lack"), r.Lack)
	add(v.T("circular.reach.unknown"), r.Unknown)
	return facts
}

func whoseVersion(v *web.PageRequest, ref forms.Ref) string {
	switch _, version, balai, _ := ref.Split(); balai {
	case "":
		return v.T("circular.form.builtin")
	case forms.National:
		return v.T("circular.form.national", "version", version)
	default:
		return v.T("circular.form.own", "version", version)
	}
}

// lacksSignatures reports whether a balai that does not have c yet would not get it.
func lacksSignatures(c circular.Circular) bool {
	return c.Signatures < c.Needed && c.State != circular.Replaced && c.State != circular.Withdrawn
}

// lawDay writes a day. If only its year is known, that stands alone.
func lawDay(v *web.PageRequest, day string) string {
	if d := domain.Day(day); d.Valid() {
		return v.Day(d)
	}
	return day
}
