package web

import (
	"strings"

	"serasi/node/domain"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

// A Section is the pages of one area. A Router makes it, and Config takes it.
type Section struct {
	adds []func(*Site)
}

// A Router collects the pages of one area. V is what their handlers get: a PageRequest together with the
// services of that area. Copies of a Router add to the same Section.
type Router[V any] struct {
	section *Section
	wrap    func(*PageRequest) V
	public  bool
}

// NewRouter returns a router for the staff's port. It calls wrap for each request.
func NewRouter[V any](wrap func(*PageRequest) V) Router[V] {
	return Router[V]{section: new(Section), wrap: wrap}
}

// Section returns all that was added so far, for both ports.
func (r Router[V]) Section() Section { return *r.section }

// Public returns the router of the public port. That port never reads the session of a member of
// staff, so only pages added with Open or WithoutSession answer there.
func (r Router[V]) Public() Router[V] {
	r.public = true
	return r
}

// Page adds a page for people who are signed in. The pattern is one of http.ServeMux with a
// method; Route explains calls and rights.
func (r Router[V]) Page(pattern string, serve func(V) error, calls string, right domain.Action, or ...domain.Action) {
	r.add(pattern, unlessDead(pattern, r.handler(serve)), calls, routeKind{}, right, or...)
}

// Upload is Page for a handler that takes or sends a large file. It has no time limit.
func (r Router[V]) Upload(pattern string, serve func(V) error, calls string, right domain.Action, or ...domain.Action) {
	r.add(pattern, r.handler(serve), calls, routeKind{body: maxUpload, span: noTimeLimit}, right, or...)
}

// Open adds a page for everybody.
func (r Router[V]) Open(pattern string, serve func(V) error, calls string) {
	r.add(pattern, r.handler(serve), calls, routeKind{open: true}, NoRight)
}

// WithoutSession adds a page that ignores cookies, so that it neither uses nor prolongs a session.
func (r Router[V]) WithoutSession(pattern string, serve func(V) error, calls string) {
	r.add(pattern, r.handler(serve), calls, routeKind{open: true, noCookies: true}, NoRight)
}

// LeadsTo redirects the address of a form to the part of a case's tab that holds the form, such as "orang#tim".
// A refused form is shown again at the address to which it was sent, and signing in returns the user there.
func (r Router[V]) LeadsTo(pattern, place, calls string, right domain.Action, or ...domain.Action) {
	tab, part, _ := strings.Cut(place, "#")
	redirect := func(v *PageRequest) error {
		to := paths.Case(v.CaseID(), tab)
		if query := v.Request.URL.RawQuery; query != "" {
			to += "?" + query
		}
		return v.Redirect(strings.TrimSuffix(to+"#"+part, "#"))
	}
	r.add(pattern, unlessDead(pattern, redirect), calls, routeKind{}, right, or...)
}

// Setting supplies the present state of the line in settingLines that leads to href. The function
// sets State, and Kind if something is amiss or switched on.
func (r Router[V]) Setting(href string, state func(V) (ui.Setting, error)) {
	r.section.adds = append(r.section.adds, func(s *Site) {
		s.settings[href] = func(v *PageRequest) (ui.Setting, error) { return state(r.wrap(v)) }
	})
}

func (r Router[V]) handler(serve func(V) error) func(*PageRequest) error {
	return func(v *PageRequest) error { return serve(r.wrap(v)) }
}

func (r Router[V]) add(
	pattern string, serve func(*PageRequest) error, calls string, k routeKind, right domain.Action, or ...domain.Action,
) {
	r.section.adds = append(r.section.adds, func(s *Site) {
		if r.public {
			s = s.public
		}
		s.add(pattern, serve, calls, k, right, or...)
	})
}

// router adds the server's own pages.
type router = Router[*PageRequest]

// addRoutes adds the server's own pages, and those of every area.
func (s *Site) addRoutes() {
	r := NewRouter(func(v *PageRequest) *PageRequest { return v })
	signInRoutes(r)
	displayRoutes(r)
	displayRoutes(r.Public())
	draftRoutes(r)
	updateRoutes(r)
	settingsRoutes(r)
	if s.cfg.Training != nil {
		trainingRoutes(r)
	}
	for _, section := range append([]Section{r.Section()}, s.cfg.Sections...) {
		for _, add := range section.adds {
			add(s)
		}
	}
}
