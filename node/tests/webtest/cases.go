package webtest

import (
	"html"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/office/report"
)

// careWorld is a world with one case.
type careWorld struct {
	*World
	C    domain.Case
	At   string // address of the case
	ever []domain.Action
}

// MayEver says what pages offer, beside what the use cases decide.
func (w *careWorld) MayEver(acts ...domain.Action) { w.ever = acts }

func NewCareWorld(t *testing.T) *careWorld {
	t.Helper()
	w := &careWorld{}
	w.World = New(t, func(c *Config) {
		c.Allowed = func(_ domain.Actor, act domain.Action) bool {
			return slices.Contains(w.ever, act) || act == domain.ReadCase || act == domain.AddToCase || act == domain.WriteCase
		}
	})
	w.SignIn()
	w.C = w.OpenCase(domain.NotUrgent, Named("Siti <b>Contoh</b>"))
	w.At = "/kasus/" + string(w.C.ID)
	return w
}

// Ask gets a page and fails unless it is there.
func (w *careWorld) Ask(path string) Answer {
	w.T.Helper()
	a := w.Get(path)
	if a.StatusCode != http.StatusOK {
		w.T.Fatalf("GET %s: %d\n%s", path, a.StatusCode, a.HTML)
	}
	return a
}

// Send posts a form and fails unless it leads on to want.
func (w *careWorld) Send(path, want string, pairs ...string) Answer {
	w.T.Helper()
	a := w.Post(path, pairs...)
	if a.StatusCode != http.StatusOK || a.Request.URL.Path != want {
		w.T.Fatalf("POST %s led to %s, %d\n%s", path, a.Request.URL.Path, a.StatusCode, a.HTML)
	}
	return a
}

var hiddenVersion = regexp.MustCompile(`name="_versi" value="(\d+)"`)

// Seen is the version a form of a page was made from.
func (a Answer) Seen() string {
	m := hiddenVersion.FindStringSubmatch(a.HTML)
	if m == nil {
		return "none"
	}
	return m[1]
}

// NewCaseWorld has an urgent case, and its pages offer everything but the acts of the
// privacy officer, which the real permission table refuses to ani.
func NewCaseWorld(t *testing.T, claims ...domain.IdentityDetail) *careWorld {
	t.Helper()
	w := &careWorld{World: New(t, func(c *Config) {
		c.Allowed = func(_ domain.Actor, act domain.Action) bool { return act != domain.KeepPrivacy }
	})}
	w.SignIn()
	if len(claims) == 0 {
		claims = []domain.IdentityDetail{Named("Siti <b>Contoh</b>")}
	}
	w.C = w.OpenCase(domain.Within24h, claims...)
	w.At = "/kasus/" + string(w.C.ID)
	return w
}

var SheetLink = regexp.MustCompile(`/kasus/[0-9a-f]{32}/formulir/[0-9a-f]{32}`)

// Begun begins a form on its page and returns the address of the sheet.
func (w *careWorld) Begun(code string) string {
	w.T.Helper()
	a := w.Post(w.At+"/formulir", "form", code)
	if a.StatusCode != http.StatusOK || !SheetLink.MatchString(a.Request.URL.Path) {
		w.T.Fatalf("beginning %s led to %s, %d\n%s", code, a.Request.URL.Path, a.StatusCode, a.HTML)
	}
	return a.Request.URL.Path
}

// CaseOf finds the page of the case of somebody.
func (w *careWorld) CaseOf(name string) string {
	w.T.Helper()
	for k, raw := range w.Store.Rows() {
		if k.Table == table.Persons && strings.Contains(string(raw), name) {
			return "/kasus/" + k.Owner
		}
	}
	w.T.Fatalf("nobody is called %s", name)
	return ""
}

var (
	oneForm   = regexp.MustCompile(`(?s)<form method="post" action="/kasus.*?</form>`)
	oneInput  = regexp.MustCompile(`<input [^>]*>`)
	itsName   = regexp.MustCompile(` name="([^"]*)"`)
	itsValue  = regexp.MustCompile(` value="([^"]*)"`)
	notTicked = regexp.MustCompile(`type="(radio|checkbox)" [^>]*value="[^"]*">`)
)

// Typed is what a browser sends of the form of a page, with some fields filled
// in.
func (w *careWorld) Typed(at string, fields ...string) url.Values {
	w.T.Helper()
	sent := url.Values{}
	for _, input := range oneInput.FindAllString(oneForm.FindString(w.Ask(at).HTML), -1) {
		name, value := itsName.FindStringSubmatch(input), itsValue.FindStringSubmatch(input)
		if name != nil && value != nil && !notTicked.MatchString(input) {
			sent.Add(name[1], html.UnescapeString(value[1]))
		}
	}
	for i := 0; i < len(fields); i += 2 {
		sent.Set(fields[i], fields[i+1])
	}
	return sent
}

func (w *World) AddTask(c domain.Case, task care.Task) {
	w.T.Helper()
	_, err := w.Cases.Care().AddTask(w.T.Context(), Ani, c.ID, task)
	w.OK(err)
}

// Serve opens the case of a woman and makes her a beneficiary.
func (r *Services) Serve(name, born string) domain.Case {
	c := r.OpenCase(domain.NotUrgent, Named(name), Stated(domain.DetailSex, "P"), Stated(domain.DetailBorn, born))
	return r.Advance(c, domain.Assessment)
}

func (r *Services) October() report.Report {
	r.T.Helper()
	got, err := r.Reports.Get(r.T.Context(), Head, "2026-10", false)
	r.OK(err)
	return got
}

func (w *careWorld) Stage() domain.Stage {
	w.T.Helper()
	o, err := w.Cases.Get(w.T.Context(), Ani, w.C.ID)
	w.OK(err)
	return o.Case.Stage
}

// Rewrite changes a stored case in a way that would take many steps.
func (w *World) Rewrite(c domain.Case, change func(*domain.Case)) {
	change(&c)
	w.Put(table.Cases, string(c.ID), string(c.ID), c)
}
