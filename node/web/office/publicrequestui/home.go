package publicrequestui

import (
	"cmp"
	"errors"
	"net/http"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/office/publicrequest"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func homeRoutes(r router) {
	r.Open("GET /{$}", (*pageRequest).askFromHomePage, web.OnlyForm)
	r.Open("GET /minta", (*pageRequest).askFromHomePage, web.OnlyForm)
	r.Open("POST /minta", (*pageRequest).askFromHome, "takeDownPublicRequest")
	r.Open("GET /adu", (*pageRequest).askFromHomePage, web.OnlyForm)
	r.Open("POST /adu", (*pageRequest).askFromHome, "takeDownPublicRequest")
	r.Open("GET /status", (*pageRequest).followPage, "getPublicRequest")
	r.Open("POST /status", (*pageRequest).follow, web.OnlyPublic)
	r.Open("POST /keluar", (*pageRequest).leavePublic, web.QuickExit)
}

// A code stays in a cookie for a short time, and never in an address: the history of a shared
// telephone must not open a request.
const codeCookieAge = 20 * time.Minute

func (v *pageRequest) codeCookie() string { return v.CookieName() + "-kode" }

// probeCookies reports whether the browser has shown that it keeps cookies. The probe is a cookie
// of its own, because a page can stay open for longer than the code's cookie lasts.
func (v *pageRequest) probeCookies() bool {
	name := v.CookieName() + "-ada"
	_, err := v.Request.Cookie(name)
	if err != nil {
		v.SendCookie(name, "1")
	}
	return err == nil
}

// leavePublic is the quick exit. It also lets a volunteer go on to the next code.
func (v *pageRequest) leavePublic() error {
	v.SendCookie(v.codeCookie(), "")
	if v.Form().Value("buat") == "lain" {
		return v.Redirect(paths.Status)
	}
	return v.Redirect("/tutup")
}

func (v *pageRequest) askFromHomePage() error {
	v.probeCookies()
	return v.showAskFromHome(v.Form(), http.StatusOK)
}

func (v *pageRequest) showAskFromHome(f *ui.Form, status int) error {
	p, err := v.Directory.Profile(v.Ctx, v.By)
	if err != nil {
		return err
	}
	title := v.T("home.complain")
	if f.Action != paths.Complain {
		f.Action, title = paths.Ask, v.T("home.ask")
	}
	return v.ShowStatus(status, ui.PageProps{Title: title, OwnHead: true, Form: f}, askFromHomeBody(v, f, p))
}

// fieldContact says whether the form has already asked for a missing way to reach the person. It asks once.
const fieldContact, contactUnasked, contactAsked = "kontak", "belum", "sudah"

func mustAskForContact(f *ui.Form) bool {
	lacksOnlyContact := f.Trim("need") != "" && f.Trim("reach") == ""
	return lacksOnlyContact && f.Value(fieldContact) == contactUnasked
}

func promisesCall(f *ui.Form) bool { return f.Value(fieldContact) != contactAsked }

func (v *pageRequest) askFromHome() error {
	f := v.Form()
	if mustAskForContact(f) {
		f.Values.Set(fieldContact, contactAsked)
		f.FieldErrors = []domain.FieldError{{Field: "reach", Words: v.T("home.reach.missing")}}
		return v.showAskFromHome(f, http.StatusUnprocessableEntity)
	}
	in := ui.Read[publicrequest.Submission](f)
	in.Complaint = f.Action == paths.Complain
	code, err := v.Requests.Ask(v.Ctx, v.RemoteHost(), f.Value(web.FieldNumber), in)
	if status := v.refuseInForm(f, err); status != 0 {
		return v.showAskFromHome(f, status)
	} else if err != nil {
		return err
	}
	return v.leadToStatus(code)
}

// refuseInForm puts a refusal into the form, so that what was typed and the balai's telephone number
// stay in sight. It returns the status, or 0 if err is no refusal.
func (v *pageRequest) refuseInForm(f *ui.Form, err error) int {
	switch {
	case v.MarkFaults(f, err):
		return http.StatusUnprocessableEntity
	case errors.Is(err, domain.TooMany):
		f.Words = v.ErrorText(err)
		return http.StatusTooManyRequests
	}
	return 0
}

// leadToStatus answers in place if the browser keeps no cookies, because a redirect would lose the code.
func (v *pageRequest) leadToStatus(code string) error {
	if !v.probeCookies() {
		return v.showStatus(ui.NewForm(nil), code, http.StatusOK)
	}
	v.KeepCookie(v.codeCookie(), strings.ToUpper(strings.ReplaceAll(code, " ", "")), codeCookieAge)
	return v.Redirect(paths.Status)
}

func (v *pageRequest) followPage() error {
	v.probeCookies()
	return v.showStatus(v.Form(), v.CookieValue(v.codeCookie()), http.StatusOK)
}

func (v *pageRequest) follow() (err error) {
	f := v.Form()
	code := f.Trim("code")
	switch f.Value("buat") {
	case "tambah":
		err = v.Requests.Add(v.Ctx, code, f.Trim("text"))
	case "janji":
		err = v.Requests.Book(v.Ctx, code, publicrequest.ParseAppointment(f.Value("appointment")))
	case "tarik":
		err = v.Requests.Withdraw(v.Ctx, code)
	default:
		_, err = v.Requests.Follow(code)
	}
	if status := v.refuseInForm(f, err); status != 0 {
		return v.showStatus(f, code, status)
	} else if err != nil {
		return err
	}
	return v.leadToStatus(code)
}

// showStatus asks for the code if the given one opens nothing.
func (v *pageRequest) showStatus(f *ui.Form, code string, status int) error {
	f.Action = paths.Status
	page := ui.PageProps{Title: v.T("home.follow"), OwnHead: true, Form: f}
	p, err := v.Directory.Profile(v.Ctx, v.By)
	if err != nil {
		return err
	}
	st, err := v.Requests.Follow(code)
	if errors.Is(err, domain.Invalid) {
		return v.ShowStatus(status, page, enterCodeBody(v, f, p))
	} else if err != nil {
		return err
	}
	if st.Balai != "" {
		p.Phone, p.Opening, p.Asks = cmp.Or(v.Directory.Phone(st.Balai), p.Phone), "", ""
	}
	return v.ShowStatus(status, page, followBody(v, f, st, p))
}

func (v *pageRequest) appointmentWords(a publicrequest.Appointment) string {
	if a.Day == "" {
		return ""
	}
	day := strings.TrimRight(i18n.Day(v.Ctx, a.Day.In(v.Zone)), " 0123456789") // it is near, so without the year
	return v.T("home.at", "day", day, "time", strings.Replace(a.Time, ":", ".", 1))
}

func (v *pageRequest) appointmentAhead(st publicrequest.Status) bool {
	return !st.Withdrawn && st.Appointment.Day >= v.Today() && st.Progress.Served+st.Progress.Referred == ""
}

// statusAnswer is the heading of the status page and the sentence below it.
func (v *pageRequest) statusAnswer(st publicrequest.Status) (head, lead string) {
	p, balai := st.Progress, cmp.Or(v.BalaiName(st.Balai), v.SiteName)
	since := func(day domain.Day) string { return v.T("home.since", "day", v.Day(day), "balai", balai) }
	switch {
	case st.Withdrawn:
		return v.T("home.is.withdrawn"), v.T("home.withdraw.more")
	case p.Referred != "":
		return v.T("home.is.referred"), v.Day(p.Referred)
	case p.Left != "":
		return v.T("home.is.left"), v.Day(p.Left)
	case p.Housed != "":
		return v.T("home.is.housed"), since(p.Housed)
	case p.Served != "":
		return v.T("home.is.served"), since(p.Served)
	case v.appointmentAhead(st):
		return v.T("home.is.expected", "when", v.appointmentWords(st.Appointment)), v.T("home.is.expected.more", "balai", balai)
	case v.isAhead(st.Cancelled):
		return v.T("home.is.cancelled", "when", v.appointmentWords(st.Cancelled)), v.T("home.is.cancelled.more")
	case p.Accepted != "":
		return v.T("home.is.accepted"), since(p.Accepted)
	case st.Complaint && len(st.Replies) > 0:
		return v.T("home.is.answered"), ""
	case st.Complaint:
		return v.T("home.is.complained"), v.T("home.complain.readers")
	case st.Balai != "":
		return v.T("home.is.passed", "balai", balai), v.contactPromise(st, "home.is.passed.more")
	}
	return v.T("home.is.received"), v.contactPromise(st, "home.is.received.more")
}

// contactPromise is the text id, unless staff may be unable to keep it.
func (v *pageRequest) contactPromise(st publicrequest.Status, id string) string {
	switch {
	case !st.NoContact:
		return v.T(id)
	case st.Added > 0: // an addition may hold a number
		return v.T("home.nocall.read")
	}
	return i18n.Sentences(v.T("home.nocall"), v.T("home.nocall.read"))
}

// statusStages returns the four stages, and the last that was reached.
func (v *pageRequest) statusStages(st publicrequest.Status) (now int, stages []ui.Stage) {
	days := []domain.Day{st.Received, st.Appointment.Day, cmp.Or(st.Progress.Served, st.Progress.Accepted), st.Progress.Referred}
	for i, name := range parts.Codes(v.PageRequest, "home.stage", []string{"received", "appointment", "served", "referred"}) {
		stages = append(stages, ui.Stage{Name: name, Skipped: days[i] == ""})
		if days[i] != "" {
			now, stages[i].Note = i+1, i18n.ShortDate(v.Ctx, days[i].In(v.Zone))
		}
	}
	return now, stages
}

func (v *pageRequest) appointmentOptions(free []publicrequest.Appointment) []ui.Option {
	return sliceutil.Map(free, func(a publicrequest.Appointment) ui.Option {
		return ui.Option{Value: a.Key(), Label: v.appointmentWords(a)}
	})
}

func (v *pageRequest) confirmAppointmentAct(st publicrequest.Status) ui.Act {
	if st.Confirmed {
		return ui.Act{}
	}
	return ui.PostTo(paths.Status, v.T("home.confirm"), "code", st.Code, "buat", "janji", "appointment", st.Appointment.Key()).Filled()
}
