package web

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"net"
	"net/http"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/a-h/templ"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// visit is one request of somebody: who it is, how they want the pages, and
// what was sent. A handler is a method of it.
type visit struct {
	*Site
	w       http.ResponseWriter
	r       *http.Request
	ctx     context.Context // with the words of the visitor's language
	by      casework.Actor
	session access.Session
	cookie  string // of a valid session
	shared  bool   // it came under the name that all balai had once
	display casework.Display
	id      string // number of the event
	route   string
	led     string // where the answer leads to
	stored  bool   // what was typed into a form with a draft is stored
	fresh   bool   // the page shows what was just made, and is shown this once
	made    []byte // that page
	whose   string // person and number of the case that this page is about
	alert   string // what must be known at once about that person
	under   string // the address that the menu marks, if it is not this page's own
	sent    *sentFile

	framed   *caseFile // the case of this page, once it is read
	casePart string    // see showInCase

	drawnAt time.Time // all lines of a page count from this one moment
}

// serve lets the visitor in, runs a page, and shows its error if it has one.
func (v *visit) serve(w http.ResponseWriter, r *http.Request, p func(*visit) error, k routeKind) {
	span := cmp.Or(k.span, pageTime)
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	if span != noTimeLimit {
		ctx, cancel = context.WithTimeout(ctx, span)
		defer cancel()
	}
	v.w, v.r, v.display = w, r, v.displayOf(r)
	v.ctx = ui.WithLeads(words.WithNow(words.With(ctx, v.books[v.display.Lang]), v.now()), v.opens)
	err := v.enter(k)
	if err == nil {
		err = v.once(p)
	}
	if err != nil {
		v.fail(err)
	}
}

// enter finds out who is asking, and reads what was typed. A file is for those who
// were let in: see parse.
func (v *visit) enter(k routeKind) error {
	refused := v.identify(k)
	limit := k.body
	if limit == 0 || refused != nil || !strings.HasPrefix(v.r.Header.Get("Content-Type"), "multipart/") {
		limit = maxForm
	}
	v.r.Body = http.MaxBytesReader(v.w, v.r.Body, limit)
	if v.r.Method == http.MethodPost && v.r.PostForm == nil {
		if err := v.parse(); err != nil && refused == nil {
			return err
		}
	}
	return cmp.Or(v.checkFormOrigin(), refused)
}

// identify returns nil if the visitor may have pages of kind k.
func (v *visit) identify(k routeKind) error {
	if v.isPublic { // a browser sends the cookies of staff to every port of a host
		if !k.open {
			return errNoPage
		}
		return nil
	}
	by, s, err := v.findSession()
	switch {
	case err != nil:
		return err
	case v.cookie == "":
	case s.Locked && !k.open:
		v.session = s
		v.useDisplay(s.Display)
		return errLocked
	case s.Locked:
		v.session = s
		v.useDisplay(s.Display)
	default:
		v.by, v.session = by, s
		v.by.Via = "web"
		v.useDisplay(s.Display)
		if s.Enrol && !k.open && !strings.HasPrefix(v.r.URL.Path, "/akun") {
			return errEnrol
		}
		if s.PasswordExpired && !k.open && !strings.HasPrefix(v.r.URL.Path, "/akun") {
			return access.ErrPasswordExpired
		}
	}
	if v.by.User == "" && !k.open {
		return errNobody
	}
	return nil
}

var (
	errNobody = casework.Unknown.Because("sign in first")
	errEnrol  = casework.Unknown.Because("set up the second factor first")
	errLocked = casework.Unknown.Because("the session is locked; prove who you are")
)

// signedIn reports whether the visitor is signed in.
func (v *visit) signedIn() bool { return v.by.User != "" }

// may reports whether the visitor may ever do act.
func (v *visit) may(act casework.Action) bool { return v.signedIn() && v.cfg.Allowed(v.by, act) }

// t and n are texts in the visitor's language.
func (v *visit) t(id string, pairs ...any) string        { return words.T(v.ctx, id, pairs...) }
func (v *visit) n(id string, n int, pairs ...any) string { return words.N(v.ctx, id, n, pairs...) }

// tOf is a text about one value. Without the value it is "", which the parts of a page leave out.
func (v *visit) tOf(id, name, value string) string {
	if value == "" {
		return ""
	}
	return v.t(id, name, value)
}

// warnIf logs an error that the page can do without.
func (v *visit) warnIf(err error, what string) {
	if err != nil {
		v.cfg.Log.Warn(what, "request", v.id, "err", err)
	}
}

// now is the time of the node.
func (v *visit) now() time.Time {
	if !v.drawnAt.IsZero() {
		return v.drawnAt
	}
	return v.cfg.Clock()
}

// part is a part of the address: {id} of the pattern.
func (v *visit) part(name string) string { return v.r.PathValue(name) }

// caseID is the {id} of the address.
func (v *visit) caseID() casework.CaseID { return casework.CaseID(v.r.PathValue("id")) }

// query is a field of a plain GET form.
func (v *visit) query(name string) string {
	return strings.TrimSpace(casework.StripInvisible(v.r.URL.Query().Get(name)))
}

// version is what a form was made from: its hidden field "_versi".
func (v *visit) version() uint64 {
	n, err := strconv.ParseUint(v.r.PostForm.Get("_versi"), 10, 64)
	if err != nil {
		return 0
	}
	return n
}

// formVersion is the version that a form is made from. A draft keeps the version that it
// began with, so that its writer sees later changes before overwriting them.
func (v *visit) formVersion(f *ui.Form, now uint64) string {
	if f.Found && f.Value("_versi") != "" {
		return f.Value("_versi")
	}
	return strconv.FormatUint(now, 10)
}

// form returns the form of this page: what was sent, else the draft that is
// kept under name, else nothing. id is the case it is about, if it is known.
func (v *visit) form(name string, id casework.CaseID) *ui.Form {
	f := v.plain()
	f.Draft, f.Case = name, id
	if v.r.Method == http.MethodPost || !v.signedIn() {
		return f
	}
	d, err := v.cfg.Cases.Draft(v.ctx, v.by, name, id)
	if err != nil && !errors.Is(err, casework.NotFound) && !errors.Is(err, casework.Forbidden) {
		v.cfg.Log.Warn("a draft could not be read", "request", v.id, "err", err)
	}
	for field, values := range d.Fields {
		// What the page itself decides, by its address or its state, was decided
		// after the draft.
		if !strings.HasPrefix(field, "_") || field == "_versi" {
			f.Values[field], f.Found = values, true
		}
	}
	return f
}

// plain is a form without a draft.
func (v *visit) plain() *ui.Form {
	f := ui.NewForm(nil)
	if v.r.Method == http.MethodPost {
		f.Values = v.r.PostForm
	}
	f.Action = v.r.URL.Path
	return f
}

// faults are the fields that err names. For a choice it does not list the allowed codes:
// they mean nothing to people, and the page shows the options.
func (v *visit) faults(err error) []casework.Fault {
	said := casework.SayFaults(v.display.Lang, err)
	for i, f := range casework.Faults(err) {
		if f.OneOf() {
			said[i].Words = v.t("ui.chooseone")
		}
	}
	return said
}

// markFaults reports whether err is about what was typed, and puts it at the fields.
// The page is then shown again.
func (v *visit) markFaults(f *ui.Form, err error) bool {
	if !errors.Is(err, casework.Invalid) {
		return false
	}
	f.Faults = v.faults(err)
	if len(f.Faults) == 0 {
		f.Words = v.say(err)
	}
	return f.Bad()
}

// showFaults shows a form again if err is about what was typed, and otherwise returns err.
func (v *visit) showFaults(f *ui.Form, err error, show func(*ui.Form) error) error {
	if v.markFaults(f, err) {
		return show(f)
	}
	return err
}

// finish ends the handler of a form: it shows the form again with its faults, or is done.
func (v *visit) finish(f *ui.Form, err error, show func(*ui.Form) error, path, told string) error {
	if err != nil {
		return v.showFaults(f, err, show)
	}
	return v.done(f, path, told)
}

// pressed is finish for a button, which has no fields to mend.
func (v *visit) pressed(err error, path, told string) error {
	if err != nil {
		return err
	}
	return v.done(nil, path, told)
}

// unfilled is the handler of a page whose form starts empty.
func unfilled[V interface{ plain() *ui.Form }](show func(V, *ui.Form) error) func(V) error {
	return func(v V) error { return show(v, v.plain()) }
}

// show writes a page: 200, or 422 if its form must be mended.
func (v *visit) show(p ui.PageProps, body templ.Component) error {
	status := http.StatusOK
	if p.Form.Bad() {
		status = http.StatusUnprocessableEntity
	}
	return v.write(status, p, body)
}

// present is show for a page whose last read may have failed.
func (v *visit) present(err error, p ui.PageProps, body templ.Component) error {
	if err != nil {
		return err
	}
	return v.show(p, body)
}

// caseNumberInWhose finds the only part of visit.whose that a title may hold: it tells
// tabs apart, and the history of a shared computer keeps no name.
var caseNumberInWhose = regexp.MustCompile(`(?:^| · )([A-Z0-9]+-\d{4}-\d+)(?:$| · )`)

func (v *visit) write(status int, p ui.PageProps, body templ.Component) error {
	v.drawnAt, p.Practice = v.cfg.Clock(), v.practises()
	p.Public, p.Help = v.isPublic, v.helpForPage()
	p.Look, p.Balai, p.Style, p.Script = v.display, v.cfg.Name, styleFile, scriptFile
	if v.r.Method == http.MethodGet {
		p.Here = v.r.URL.Path
	}
	var inner, page bytes.Buffer // the fields tell their labels to the summary above them
	frame := v.frame(p)
	ctx := ui.WithSubject(v.ctx, strings.TrimPrefix(v.whose, p.Head+" · "), v.alert) // the head of a case is the name
	if frame != nil {
		p.Frame, p.OwnHead, ctx = frame, p.OwnHead || v.isTab(), ui.InFrame(v.ctx)
	}
	if number := caseNumberInWhose.FindStringSubmatch(v.whose); number != nil && !strings.Contains(p.Title, number[1]) {
		p.Title, p.Head = words.Dotted(p.Title, number[1]), cmp.Or(p.Head, p.Title)
	}
	if v.signedIn() {
		p.User, p.Live = v.by.Name, true
		v.drawMenu(&p)
		if !v.cfg.Practice { // the script would touch what this browser keeps for the real balai
			p.Account = string(v.by.User)
		}
		if flash, err := v.cfg.Sessions.Pop(v.ctx, v.cookie, "flash"); err == nil {
			p.Flash = flash
		}
	}
	if err := ui.Body(body).Render(ctx, &inner); err != nil {
		return err
	}
	if err := ui.Page(p).Render(templ.WithChildren(ctx, templ.Raw(inner.String())), &page); err != nil {
		return err
	}
	v.drainUpload()
	v.rememberTextLabels(p.Form)
	whole := v.numberForms(withParts(page.Bytes()))
	if v.fresh {
		v.made = whole
	}
	v.w.Header().Set("Content-Type", "text/html; charset=utf-8")
	v.w.WriteHeader(status)
	_, _ = v.w.Write(whole) // fails only if the reader has gone
	return nil
}

// to redirects after a form was sent.
func (v *visit) to(path string) error {
	v.drainUpload()
	v.led = path
	http.Redirect(v.w, v.r, path, http.StatusSeeOther)
	return nil
}

// done drops the draft of a form and leads on to a page, which tells once what
// was done. f may be nil.
func (v *visit) done(f *ui.Form, path, told string) error {
	if f != nil && f.Draft != "" && v.signedIn() {
		v.stored = !f.Values.Has("_versi") // else a stale edit is noticed
		v.warnIf(v.cfg.Cases.DropDraft(v.ctx, v.by, f.Draft, f.Case), "a draft could not be dropped")
	}
	v.tell(told)
	return v.to(path)
}

// tell keeps words for the next page.
func (v *visit) tell(told string) {
	if told != "" && v.cookie != "" {
		v.warnIf(v.cfg.Sessions.Put(v.ctx, v.cookie, "flash", told), "a notice could not be kept")
	}
}

// source is where the visitor comes from, for throttling sign-ins.
func (v *visit) source() string {
	host, _, err := net.SplitHostPort(v.r.RemoteAddr)
	if err != nil {
		return v.r.RemoteAddr
	}
	return host
}

// localPath returns path if it leads to a page of ours, else "/".
func localPath(path string) string {
	u, err := url.Parse(path)
	if err != nil || u.Host != "" || u.Scheme != "" || !strings.HasPrefix(path, "/") || strings.HasPrefix(path, "//") || strings.ContainsAny(path, "\\\r\n") {
		return "/"
	}
	return path
}

// say is what the visitor may read of an error.
func (v *visit) say(err error) string {
	_, said := casework.Say(v.display.Lang, err)
	return said
}

// showWall writes the page of a wall display, which has no frame.
func (v *visit) showWall(wall templ.Component) error {
	var page bytes.Buffer
	if err := ui.WriteWallPage(v.ctx, &page, styleFile, v.practises(), wall); err != nil {
		return err
	}
	return v.sendBytes("text/html; charset=utf-8", withParts(page.Bytes()))
}
