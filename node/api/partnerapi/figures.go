package partnerapi

import (
	"cmp"
	"net/http"
	"slices"
	"time"

	"serasi/node/api/apigateway"
	"serasi/node/domain"
	"serasi/node/office/report"
	"serasi/node/office/report/national"
	"serasi/node/referrals/partnerapp"
)

func (a api) figureRoutes() []apigateway.Route {
	return []apigateway.Route{{
		Method: http.MethodGet, Path: "/places", Scope: partnerapp.Directory, Serve: a.places,
		Name: "listPlaces", Summary: "The free places of all balai, each with the time at which they were counted", Out: Places{},
	}, {
		Method: http.MethodGet, Path: "/months/{month}", Scope: partnerapp.Months, Serve: a.month,
		Name: "getMonth", Summary: "The signed figures of all balai for a month: 2026-11, or latest", Out: Month{},
		Example: apigateway.Example{Path: "/months/latest"},
	}}
}

// Places are those of all balai.
type Places struct {
	Balai []BalaiPlaces `json:"balai"`
}

// BalaiPlaces are those of one.
type BalaiPlaces struct {
	Code    string    `json:"code,omitempty"`
	Name    string    `json:"name"`
	Region  string    `json:"region,omitempty" doc:"Kemendagri code"`
	Phone   string    `json:"phone,omitempty"`
	Node    bool      `json:"node" doc:"It is a member, so a central counter can name it"`
	Counted time.Time `json:"counted,omitzero"`
	Stale   bool      `json:"stale,omitempty" doc:"The count is old: call before you send somebody"`
	Houses  []House   `json:"houses,omitempty"`
}

// A House has beds for some.
type House struct {
	Name   string `json:"name"`
	Sex    string `json:"sex,omitempty" doc:"L or P; absent for both"`
	AgeMin int    `json:"ageMin,omitempty"`
	AgeMax int    `json:"ageMax,omitempty" doc:"Absent without a limit"`
	Total  int    `json:"total"`
	Free   int    `json:"free"`
}

func (a api) places(c *apigateway.Call) (apigateway.Response, error) {
	all, err := a.Directory()
	out := Places{Balai: []BalaiPlaces{}}
	for _, b := range all {
		p := b.Profile
		one := BalaiPlaces{
			Code: string(p.Code), Name: p.Name, Region: cmp.Or(p.Region, b.Region), Phone: p.Phone, Node: b.Connected,
			Counted: p.PlacesAt, Stale: len(p.Places) > 0 && p.Stale(a.Clock()),
		}
		for _, h := range p.Places {
			one.Houses = append(one.Houses, House{h.Name, h.Sex, h.AgeMin, h.AgeMax, h.Total, h.Free})
		}
		out.Balai = append(out.Balai, one)
	}
	slices.SortFunc(out.Balai, func(x, y BalaiPlaces) int { return cmp.Compare(x.Name, y.Name) })
	if err == nil && c.Caller.Has(partnerapp.AnyScope) { // open data is nobody's read
		err = a.Desk.NoteRead(c.Context(), c.Caller.Agent, "free places")
	}
	return apigateway.Response{Body: out}, err
}

// A Month is the figures of the whole country.
type Month struct {
	Month       string       `json:"month"`
	Months      []string     `json:"months" doc:"Those of which anything was reported, oldest first"`
	Total       Sum          `json:"total"`
	Provinces   []Sum        `json:"provinces"`
	Balai       []BalaiMonth `json:"balai"`
	Fingerprint string       `json:"fingerprint" doc:"The same at each balai that has all statements of the month"`
}

// A Sum adds up some balai.
type Sum struct {
	Code     string           `json:"code,omitempty"`
	Name     string           `json:"name,omitempty"`
	Counted  int              `json:"counted" doc:"Balai that are in the figures"`
	Expected int              `json:"expected"`
	Figures  map[string]Count `json:"figures" doc:"By their code: open, in, out, close, beds, free and others"`
}

// A BalaiMonth is one balai in a month.
type BalaiMonth struct {
	Code     string           `json:"code"`
	Name     string           `json:"name"`
	State    string           `json:"state" enum:"signed,entered,flawed,missing" doc:"Only the first two are in the sums"`
	Revision int              `json:"revision,omitempty" doc:"Above 1 it was corrected"`
	Figures  map[string]Count `json:"figures"`
}

// A Count is a number, or the least that it is.
type Count struct {
	N     int  `json:"n"`
	Least bool `json:"least,omitempty" doc:"The true number is n or more: counts below five are hidden"`
}

func figuresOf(all national.Figures) map[string]Count {
	out := map[string]Count{}
	for code, c := range all {
		out[code] = Count{c.N, c.Least}
	}
	return out
}

func sumOf(s national.CountrySum) Sum {
	return Sum{s.ID, s.Name, s.Counted, s.Expected, figuresOf(s.Figures)}
}

func (a api) month(c *apigateway.Call) (apigateway.Response, error) {
	m := report.Month(c.PathValue("month"))
	if m == "latest" {
		m = ""
	}
	all, err := a.Country(m)
	if err != nil {
		return apigateway.Response{}, err
	}
	out := Month{
		Month: string(all.Month), Months: append([]string{}, domain.StringsOf(all.Months...)...), Total: sumOf(all.Total),
		Provinces: []Sum{}, Balai: []BalaiMonth{}, Fingerprint: all.Fingerprint,
	}
	for _, p := range all.Provinces {
		out.Provinces = append(out.Provinces, sumOf(p))
	}
	for _, b := range all.Balai {
		out.Balai = append(out.Balai, BalaiMonth{b.ID, b.Name, b.State, b.Revision, figuresOf(b.Figures)})
	}
	return apigateway.Response{Body: out}, a.Desk.NoteRead(c.Context(), c.Caller.Agent, "month of the country")
}
