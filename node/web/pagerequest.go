package web

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"log/slog"
	"net"
	"net/http"
	"regexp"
	"strings"
	"time"

	"github.com/a-h/templ"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

// A PageRequest is one request for a page: who asks, how they want the pages, and what was sent. It gives
// a handler no service; the visit type of each area embeds it and adds those.
type PageRequest struct {
	Ctx       context.Context // with the words of the visitor's language
	By        domain.Actor    // empty unless a member of staff is signed in
	Lang      domain.Language
	Request   *http.Request
	Response  http.ResponseWriter
	RequestID string  // stands in the log and on an error page
	Upload    *Upload // the file of the form that was sent, or nil

	// The site, as Config describes it.
	Balai      domain.BalaiCode
	SiteName   string
	Zone       *time.Location
	Log        *slog.Logger
	Secure     bool
	Practice   bool
	PublicPort bool

	// A handler may set these before it answers.
	Subject    string // person and number of the case that this page is about
	MenuPath   string // the address that the menu marks, if it is not this page's own
	ShownOnce  bool   // the page shows what was just made, and is shown this once
	FormStored bool   // what was typed into a form with a draft is stored

	lastCommit context.Context // collects what follows a save, for one commit with the outcome; nil unless a form is being done once

	balaiNamer
	site      *Site
	session   access.Session
	partner   domain.UserID // the account of a partner who is signed in at the public port
	cookie    string        // of a valid session
	display   domain.Display
	route     string
	task      taskRef         // that the visitor is working on
	led       string          // where the answer leads to
	made      []byte          // the page that is ShownOnce
	alert     string          // what must be known at once about the Subject
	framed    *CaseFile       // the case of this page, once it is read
	casePart  string          // see ShowInCase
	authors   *access.Authors // nil until a page names one
	allergies string          // see ListsMedicines
	began     time.Time       // what the request writes is not older
	drawnAt   time.Time       // all lines of a page count from this one moment

	isOpenPage   bool // it needs no account, so its forms keep no drafts
	isUnfinished bool // the sent form is kept for later, although the answer leads on

	// NameCase sets these for AgeWords.
	subjectBorn      domain.Born
	subjectAgedUntil time.Time

	noticeCase domain.CaseID // see NameInNotice
}

func (s *Site) newVisit() *PageRequest {
	return &PageRequest{
		RequestID:  strings.ToUpper(rand.Text()[:8]),
		Balai:      s.cfg.Balai,
		SiteName:   s.cfg.Names.Of(s.cfg.Balai).Name,
		Zone:       s.cfg.Zone,
		Log:        s.cfg.Log,
		Secure:     s.cfg.Secure,
		Practice:   s.cfg.Practice,
		PublicPort: s.isPublic,
		balaiNamer: balaiNamer{s.cfg.Names, s.cfg.OtherMembers},
		site:       s,
	}
}

// serve lets the visitor in, runs a page, and shows its error if it has one.
func (v *PageRequest) serve(w http.ResponseWriter, r *http.Request, p func(*PageRequest) error, k routeKind) {
	span := cmp.Or(k.span, pageTime)
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	if span != noTimeLimit {
		ctx, cancel = context.WithTimeout(ctx, span)
		defer cancel()
	}
	v.Response, v.Request, v.display, v.began = w, r, v.site.displayOf(r), v.site.cfg.Clock()
	v.Lang = v.display.Lang.WithUnit(v.site.cfg.UnitName)
	ctx = i18n.WithBalaiNames(ctx, v.site.cfg.Names)
	v.Ctx = ui.WithLeads(i18n.WithNow(i18n.With(ctx, v.site.books[v.display.Lang]), v.Now()), v.Opens)
	v.isOpenPage = k.open
	err := v.enter(k)
	if err == nil {
		v.task = v.taskOfRequest()
		err = v.once(droppingProseDraft(p))
	}
	if err != nil {
		v.fail(err)
	}
}

// enter finds out who is asking, and reads what was typed. A file is for those who
// were let in: see parse.
func (v *PageRequest) enter(k routeKind) error {
	refused := v.identify(k)
	limit := k.body
	if limit == 0 || refused != nil || !strings.HasPrefix(v.Request.Header.Get("Content-Type"), "multipart/") {
		limit = maxForm
	}
	v.Request.Body = http.MaxBytesReader(v.Response, v.Request.Body, limit)
	if v.Request.Method == http.MethodPost && v.Request.PostForm == nil {
		if err := v.parse(); err != nil && refused == nil {
			return err
		}
	}
	if err := v.checkFormOwner(k); err != nil {
		return err
	}
	return cmp.Or(v.checkFormOrigin(), refused)
}

// identify returns nil if the visitor may have pages of kind k.
func (v *PageRequest) identify(k routeKind) error {
	if v.PublicPort { // a browser sends the cookies of staff to every port of a host
		if !k.open {
			return ErrNoPage
		}
		return nil
	}
	if err := v.applyLockCookie(); err != nil {
		return err
	}
	by, s, err := v.findSession(k.unattended || v.IsRefresh())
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
		v.By, v.session = by, s
		v.By.Via = "web"
		v.forgetAppliedLock()
		v.useDisplay(s.Display)
		if s.Enrol && !k.open && !strings.HasPrefix(v.Request.URL.Path, "/akun") {
			return errEnrol
		}
		if s.PasswordExpired && !k.open && !strings.HasPrefix(v.Request.URL.Path, "/akun") {
			return access.ErrPasswordExpired
		}
	}
	if v.By.User == "" && !k.open {
		return errNobody
	}
	return nil
}

var (
	errNobody = domain.Unknown.Because("sign in first")
	errEnrol  = domain.Unknown.Because("set up the second factor first")
	errLocked = domain.Unknown.Because("the session is locked; prove who you are")
)

// SignedIn reports whether the visitor is signed in.
func (v *PageRequest) SignedIn() bool { return v.By.User != "" }

// May reports whether the visitor may ever do act.
func (v *PageRequest) May(act domain.Action) bool {
	return v.SignedIn() && v.site.cfg.Allowed(v.By, act)
}

// T and N are texts in the visitor's language.
func (v *PageRequest) T(id string, pairs ...any) string        { return i18n.T(v.Ctx, id, pairs...) }
func (v *PageRequest) N(id string, n int, pairs ...any) string { return i18n.N(v.Ctx, id, n, pairs...) }

// TOf is a text about one value. Without the value it is "", which the parts of a page leave out.
func (v *PageRequest) TOf(id, name, value string) string {
	if value == "" {
		return ""
	}
	return v.T(id, name, value)
}

// WarnIf logs an error that the page can do without.
func (v *PageRequest) WarnIf(err error, what string) {
	if err != nil {
		v.Log.Warn(what, "request", v.RequestID, "err", err)
	}
}

// Now is the time of the node.
func (v *PageRequest) Now() time.Time {
	if !v.drawnAt.IsZero() {
		return v.drawnAt
	}
	return v.site.cfg.Clock()
}

// Part is a part of the address: {id} of the pattern.
func (v *PageRequest) Part(name string) string { return v.Request.PathValue(name) }

// CaseID is the {id} of the address.
func (v *PageRequest) CaseID() domain.CaseID { return domain.CaseID(v.Request.PathValue("id")) }

// Query is a field of a plain GET form.
func (v *PageRequest) Query(name string) string {
	return strings.TrimSpace(domain.StripInvisible(v.Request.URL.Query().Get(name)))
}

// Show writes a page: 200, or 422 if its form must be mended.
func (v *PageRequest) Show(p ui.PageProps, body templ.Component) error {
	status := http.StatusOK
	if p.Form.Bad() {
		status = http.StatusUnprocessableEntity
	}
	return v.ShowStatus(status, p, body)
}

// Present is show for a page whose last read may have failed.
func (v *PageRequest) Present(err error, p ui.PageProps, body templ.Component) error {
	if err != nil {
		return err
	}
	return v.Show(p, body)
}

// caseNumberInSubject finds the only part of PageRequest.Subject that a title may hold: it tells
// tabs apart, and the history of a shared computer keeps no name.
var caseNumberInSubject = regexp.MustCompile(`(?:^| · )([A-Z0-9]+-\d{4}-\d+)(?:$| · )`)

// ShowStatus is Show with an HTTP status of the caller's choice.
func (v *PageRequest) ShowStatus(status int, p ui.PageProps, body templ.Component) error {
	v.drawnAt, p.Practice, p.Demo = v.site.cfg.Clock(), v.practises(), v.site.cfg.Demo
	p.Replaced = v.site.cfg.Replaced != nil && v.site.cfg.Replaced()
	isStaff := v.SignedIn() && !v.PublicPort
	p.Behind = isStaff && !p.Replaced && v.site.cfg.Behind != nil && v.site.cfg.Behind()
	p.Damaged = isStaff && v.site.cfg.Damaged != nil && v.site.cfg.Damaged() > 0
	p.Public, p.Help = v.PublicPort, v.helpForPage()
	v.fillDemoBanner(&p)
	p.Look, p.Balai, p.Style, p.Script = v.display, v.SiteName, styleFile, scriptFile
	if v.Request.Method == http.MethodGet {
		p.Here = v.Request.URL.Path
	}
	p.OnDemand, p.IsAnswer = onDemandFile, v.Request.Method == http.MethodPost
	var inner, page bytes.Buffer // the fields tell their labels to the summary above them
	frame := v.frame(p)
	ctx := ui.WithSubject(v.Ctx, strings.TrimPrefix(v.Subject, p.Head+" · "), v.alert) // the head of a case is the name
	if frame != nil {
		p.Frame, p.OwnHead, ctx = frame, p.OwnHead || v.isTab(), ui.InFrame(v.Ctx)
	}
	if v.keepsDrafts() {
		ctx = ui.WithDrafts(ctx, proseDrafts{v})
	}
	if number := caseNumberInSubject.FindStringSubmatch(v.Subject); number != nil && !strings.Contains(p.Title, number[1]) {
		p.Title, p.Head = i18n.Dotted(p.Title, number[1]), cmp.Or(p.Head, p.Title)
	}
	if v.SignedIn() {
		p.User, p.Live, p.Updates = v.By.Name, true, v.updatesAddress()
		p.Lock, p.TimeLeft = v.lockCookie(), v.secondsLeft()
		v.drawMenu(&p)
		if !v.Practice { // the script would touch what this browser keeps for the real balai
			p.Account, p.DraftKey = string(v.By.User), v.draftKey()
		}
		told, mark, _ := strings.Cut(v.takeFlash(), savedSeparator)
		p.Flash, p.Slip = told, v.slipLink(p)
		p.Saved, p.Undo = v.savedLinks(mark)
		if p.State == "" { // else the page is about the federation, and has more to say
			p.NoMajority = v.majorityNotice()
		}
	}
	if err := ui.Body(body).Render(ctx, &inner); err != nil {
		return err
	}
	p.About = v.printedAbout(p)
	if err := ui.Page(p).Render(templ.WithChildren(ctx, templ.Raw(inner.String())), &page); err != nil {
		return err
	}
	v.drainUpload()
	v.rememberTextLabels(p.Form)
	whole := v.numberForms(withParts(page.Bytes()))
	if v.ShownOnce {
		v.made = whole
	}
	v.Response.Header().Set("Content-Type", "text/html; charset=utf-8")
	v.Response.WriteHeader(status)
	_, _ = v.Response.Write(whole) // fails only if the reader has gone
	return nil
}

// Redirect redirects after a form was sent.
func (v *PageRequest) Redirect(path string) error {
	v.drainUpload()
	path = v.task.redirectTarget(v, path)
	v.led = path
	http.Redirect(v.Response, v.Request, path, http.StatusSeeOther)
	return nil
}

// RemoteHost is where the visitor comes from, for throttling sign-ins.
func (v *PageRequest) RemoteHost() string {
	host, _, err := net.SplitHostPort(v.Request.RemoteAddr)
	if err != nil {
		return v.Request.RemoteAddr
	}
	return host
}

// ErrorText is what the visitor may read of an error.
func (v *PageRequest) ErrorText(err error) string {
	_, said := domain.Say(v.Lang, err)
	return v.forReader(said)
}

// ShowWall writes the page of a wall display, which has no frame.
func (v *PageRequest) ShowWall(wall templ.Component) error {
	var page bytes.Buffer
	p := ui.PageProps{Title: v.T("wall.title"), Style: styleFile, Practice: v.practises(), Demo: v.site.cfg.Demo}
	v.fillDemoBanner(&p)
	p.StartPage = "" // nobody presses anything on a wall display
	if err := ui.WriteWallPage(v.Ctx, &page, p, wall); err != nil {
		return err
	}
	return v.SendBytes("text/html; charset=utf-8", withParts(page.Bytes()))
}
