package ui

import (
	"cmp"
	"context"
	"net/url"
	"strings"
	"time"

	"github.com/a-h/templ"

	"serasi/node/domain"
	"serasi/node/web/i18n"
)

// PageProps is what the frame around a page shows.
type PageProps struct {
	Title   string          // of the page; never holds anything about a person
	Head    string          // the h1, if it is another one: here a name may stand
	Lead    string          // the sentence below the h1
	Frame   templ.Component // stands above the page and draws the h1; see InFrame
	OwnHead bool            // the body draws the h1, with Head or Person
	Balai   string          // name of the balai
	User    string          // name of the signed-in user, or ""
	Account string          // id of that user, unless they practise
	Nav     []NavItem       // the top line
	Own     []NavItem       // what hangs under the name
	Tabs    []Tab           // the pages beside this one
	Form    *Form           // whose errors stand above the page
	Flash   string
	Look    domain.Display
	Style   string // address of the style sheet
	Script  string // address of the script
	Number  string // of the event, on error pages
	Live    bool   // listens to news
	State   string // not empty on a page about the federation, which needs no notice of NoMajority
	Here    string // path of the page, to come back to it
	Help    string // address of what the handbook says about the page
	Again   int    // seconds after which the page loads itself again, as its reader asked; 0: never
	Print   bool   // a paper: shown without the frame when printed

	About string // whom the page is about, which heads each printed sheet; see PrintedAbout

	OnDemand  string // address of the part of the script that is loaded when it is needed
	Updates   string // address at which a Live page asks what has changed
	Lock      string // name of the cookie by which a Live page locks its session
	DraftKey  string // encrypts the drafts that the browser keeps for Account while the node is off
	TimeLeft  int    // seconds until the session of a Live page ends, unless it is used
	NoSession bool   // the browser's session is locked or over, which the page tells the other tabs
	IsAnswer  bool   // the page answers a form, so the text in its boxes is not saved

	Saved []NavItem // stands in the Flash: the person whom a form was about
	Undo  NavItem   // ends the Flash: the way back for that form
	Slip  NavItem   // the way back for what the page shows

	NoMajority string // which voters are missing, while some are

	Behind   bool   // backup peers have work that this server lacks
	Replaced bool   // the balai has another server now
	Damaged  bool   // lists and reports may lack cases
	Practice bool   // a page of the training mode
	Demo     bool   // a page of the demo
	Public   bool   // served at the public port
	SignOut  string // where a partner signs out there

	RoleAndPlace string // in the demo: as whom the visitor is signed in, and at which balai
	StartPage    string // in the demo: the address that leads back to its stories
}

// A NavItem leads to a section of the site.
type NavItem struct {
	Href    string
	Label   string
	Count   int
	Current bool
	Live    bool // its count follows the news
}

// onTelephone is how many entries of the top line a telephone has room for.
const onTelephone = 2

// fullTitle is the title of the window. It says first that something is wrong.
func (p PageProps) fullTitle(wrong string) string {
	t := p.Title + " – SERASI"
	if p.Practice {
		t = "LATIHAN: " + t
	}
	if p.Form.Bad() {
		return wrong + " " + t
	}
	return t
}

func (p PageProps) head() string {
	return cmp.Or(p.Head, p.Title)
}

// SavedName stands in a Flash where the name of PageProps.Saved belongs. A session stores the notice, and must keep no name.
const SavedName = "{person}"

// flashParts divides the notice at the person. One without a SavedName begins with the name.
func (p PageProps) flashParts(ctx context.Context) (before string, person NavItem, after string) {
	if len(p.Saved) == 0 {
		return strings.ReplaceAll(p.Flash, SavedName, i18n.T(ctx, "ui.saved.person")), NavItem{}, ""
	}
	if before, after, found := strings.Cut(p.Flash, SavedName); found {
		return before, p.Saved[0], after
	}
	return "", p.Saved[0], ": " + p.Flash
}

// A summary line names a field, and what is wrong with it.
type summaryLine struct{ href, words string }

func (f *Form) summary(ctx context.Context) (lines []summaryLine) {
	if f.Words != "" && len(f.FieldErrors) == 0 {
		lines = append(lines, summaryLine{"", i18n.Sentences(f.Words)})
	}
	for _, x := range f.FieldErrors {
		if label, ok := f.labels[x.Field]; ok {
			lines = append(lines, summaryLine{"#" + fieldID(x.Field), labelledFault(ctx, label, x.Words)})
			continue
		}
		line := unlabelledFault(ctx, x.Words)
		if called := i18n.Code(ctx, "field", x.Field); called != strings.ToLower(called) { // else it is a name of the program
			line = labelledFault(ctx, called, x.Words)
		}
		lines = append(lines, summaryLine{"", line})
	}
	return lines
}

// LookHref leads to "Tampilan" and back to a page.
func LookHref(here string) string {
	if here == "" || here == "/tampilan" {
		return "/tampilan"
	}
	return "/tampilan?kembali=" + url.QueryEscape(here)
}

type leadsKey struct{}

// WithLeads makes links check whether their reader may follow them. A link that leads to a
// refusal is not drawn; where it is the name of something, the name stays.
func WithLeads(ctx context.Context, leads func(href string) bool) context.Context {
	return context.WithValue(ctx, leadsKey{}, leads)
}

func leads(ctx context.Context, href string) bool {
	f, known := ctx.Value(leadsKey{}).(func(string) bool)
	return !known || f(href)
}

type subjectKey struct{}

type subject struct{ whose, alert string }

// WithSubject has the Head of a page say whose file the page belongs to, and what must
// be known at once about that person.
func WithSubject(ctx context.Context, whose, alert string) context.Context {
	return context.WithValue(ctx, subjectKey{}, subject{i18n.Stored(ctx, whose), alert})
}

func subjectOf(ctx context.Context) subject {
	s, _ := ctx.Value(subjectKey{}).(subject)
	return s
}

type frameKey struct{}

// InFrame has the Head of a page stand below the h1 of a PageProps.Frame, which says whose file it is.
func InFrame(ctx context.Context) context.Context { return context.WithValue(ctx, frameKey{}, true) }

func inFrame(ctx context.Context) bool { return ctx.Value(frameKey{}) != nil }

// entryTime leaves out the time of an entry that has only a day, which stands at that day's first instant.
func entryTime(ctx context.Context, at time.Time) string {
	if zone := i18n.Of(ctx).Zone; at.Equal(domain.DayOf(at.In(zone)).In(zone)) {
		return i18n.Date(ctx, at)
	}
	return i18n.Time(ctx, at)
}
