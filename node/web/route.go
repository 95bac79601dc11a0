package web

import (
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
)

// A Route is a page as it was declared. The use case behind it decides and writes the audit
// line; its rights hide the links to it, and TestEveryEndpointAsksItsRight holds them to the truth.
type Route struct {
	Method, Path string
	Calls        string          // the REST calls that do the same; or, after a dash, why there is none
	Rights       []domain.Action // a visitor needs one of them; "" is everybody's
	Open         bool            // needs no account of the staff
	PublicPort   bool
}

// OnlyForm stands for the calls of a page that shows nothing but a form.
const OnlyForm = "- an empty form, or a look at one before it is sent"

// Other reasons why a page has no call.
const (
	OnlyHelp     = "- help for readers"
	onlyDraft    = "- what is half typed is a matter of a page"
	OnlyAsset    = "- a script or a sound"
	onlyNews     = "- it keeps an open page up to date"
	onlyPractice = "- people practise on the pages"
	OnlyPublic   = "- families and partners have the public port only, where REST does not answer"
	QuickExit    = "- the quick exit hides a page from whoever comes in"
)

// NoRight is the right of a page that is for everybody, or only about the visitor's own account.
const NoRight domain.Action = ""

// Routes returns the pages of the staff's port, and then those of the public port.
func (s *Site) Routes() (all []Route) {
	for _, site := range []*Site{s, s.public} {
		for _, pattern := range slices.Sorted(maps.Keys(site.pages)) {
			all = append(all, site.pages[pattern])
		}
	}
	return all
}

// routeKind is what sets a route apart.
type routeKind struct {
	open, noCookies bool
	unattended      bool          // a request does not keep the session alive
	body            int64         // bytes it takes; zero: maxForm
	span            time.Duration // time it has; zero: pageTime
}

// noTimeLimit is the span of a file, which takes its time on a poor line.
const noTimeLimit time.Duration = -1

func (s *Site) add(pattern string, p func(*PageRequest) error, calls string, k routeKind, right domain.Action, or ...domain.Action) {
	method, path, _ := strings.Cut(pattern, " ")
	s.pages[pattern] = Route{method, path, calls, append([]domain.Action{right}, or...), k.open, s.isPublic}
	if oneCommitPages[pattern] {
		p = withOneAuditCommit(p)
	}
	s.mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
		if k.noCookies {
			r.Header.Del("Cookie")
		}
		pageRequestOf(r).serve(w, r, p, k)
	})
}

// RouteOf returns the page that a link leads to, if it is one of ours.
func (v *PageRequest) RouteOf(href string) (Route, bool) {
	path, _, _ := strings.Cut(href, "?")
	_, pattern := v.site.mux.Handler(&http.Request{Method: http.MethodGet, URL: &url.URL{Path: path}, Host: v.Request.Host})
	r, found := v.site.pages[pattern]
	return r, found
}

// Opens reports whether a link is of use to the visitor; see ui.WithLeads.
func (v *PageRequest) Opens(href string) bool {
	r, found := v.RouteOf(href)
	return !found || r.Rights[0] == NoRight || slices.ContainsFunc(r.Rights, v.May)
}

// OpensUnder reports whether the reader of f may open a page under it. For the acts that not
// all readers of a case may do, f knows better than the visitor's roles.
func (v *PageRequest) OpensUnder(f CaseFile, href string) bool {
	byCase := []domain.Action{domain.PrepareOffer, domain.ReadAudit, domain.WriteCase, domain.Assign}
	r, found := v.RouteOf(href)
	return !found || slices.ContainsFunc(r.Rights, func(act domain.Action) bool { return f.Can(act) || !slices.Contains(byCase, act) })
}
