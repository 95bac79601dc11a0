package web

import (
	"cmp"
	"errors"
	"net/http"
	"strings"
	"time"

	"serasi/node/casework"
	"serasi/node/request"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// The addresses of asking from home.
const (
	askPath      = "/minta"
	complainPath = "/adu"
	statusPath   = "/status"
)

func (s *Site) homeRoutes() {
	s.open("GET /{$}", (*visit).askFromHomePage, OnlyForm)
	s.open("GET /minta", (*visit).askFromHomePage, OnlyForm)
	s.open("POST /minta", (*visit).askFromHome, "takeDownPublicRequest")
	s.open("GET /adu", (*visit).askFromHomePage, OnlyForm)
	s.open("POST /adu", (*visit).askFromHome, "takeDownPublicRequest")
	s.open("GET /status", (*visit).followPage, "getPublicRequest")
	s.open("POST /status", (*visit).follow, onlyPublic)
	s.open("POST /keluar", (*visit).leavePublic, quickExit)
}

// A code stays in a cookie for a short time, and never in an address: the history of a shared
// telephone must not open a request.
const codeCookieAge = 20 * time.Minute

func (v *visit) codeCookie() string { return v.cookieName() + "-kode" }

// probeCookies reports whether the browser has shown that it keeps cookies. The probe is a cookie
// of its own, because a page can stay open for longer than the code's cookie lasts.
func (v *visit) probeCookies() bool {
	name := v.cookieName() + "-ada"
	_, err := v.r.Cookie(name)
	if err != nil {
		v.sendCookie(name, "1")
	}
	return err == nil
}

// leavePublic is the quick exit. It also lets a volunteer go on to the next code.
func (v *visit) leavePublic() error {
	v.sendCookie(v.codeCookie(), "")
	if v.plain().Value("buat") == "lain" {
		return v.to(statusPath)
	}
	return v.to("/tutup")
}

func (v *visit) askFromHomePage() error {
	v.probeCookies()
	return v.showAskFromHome(v.plain(), http.StatusOK)
}

func (v *visit) showAskFromHome(f *ui.Form, status int) error {
	p, err := v.cfg.Directory.Profile(v.ctx, v.by)
	if err != nil {
		return err
	}
	title := v.t("home.complain")
	if f.Action != complainPath {
		f.Action, title = askPath, v.t("home.ask")
	}
	return v.write(status, ui.PageProps{Title: title, OwnHead: true, Form: f}, askFromHomeBody(v, f, p))
}

func (v *visit) askFromHome() error {
	f := v.plain()
	in := ui.Read[request.Submission](f)
	in.Complaint = f.Action == complainPath
	code, err := v.cfg.Requests.Ask(v.ctx, v.source(), f.Value(fieldNumber), in)
	if status := v.refuseInForm(f, err); status != 0 {
		return v.showAskFromHome(f, status)
	} else if err != nil {
		return err
	}
	return v.leadToStatus(code)
}

// refuseInForm puts a refusal into the form, so that what was typed and the balai's telephone number
// stay in sight. It returns the status, or 0 if err is no refusal.
func (v *visit) refuseInForm(f *ui.Form, err error) int {
	switch {
	case v.markFaults(f, err):
		return http.StatusUnprocessableEntity
	case errors.Is(err, casework.TooMany):
		f.Words = v.say(err)
		return http.StatusTooManyRequests
	}
	return 0
}

// leadToStatus answers in place if the browser keeps no cookies, because a redirect would lose the code.
func (v *visit) leadToStatus(code string) error {
	if !v.probeCookies() {
		return v.showStatus(ui.NewForm(nil), code, http.StatusOK)
	}
	v.keepCookie(v.codeCookie(), strings.ToUpper(strings.ReplaceAll(code, " ", "")), codeCookieAge)
	return v.to(statusPath)
}

func (v *visit) followPage() error {
	v.probeCookies()
	return v.showStatus(v.plain(), v.cookieValue(v.codeCookie()), http.StatusOK)
}

func (v *visit) follow() (err error) {
	f := v.plain()
	code := f.Trim("code")
	switch f.Value("buat") {
	case "tambah":
		err = v.cfg.Requests.Add(v.ctx, code, f.Trim("text"))
	case "janji":
		err = v.cfg.Requests.Book(v.ctx, code, request.ParseAppointment(f.Value("appointment")))
	case "tarik":
		err = v.cfg.Requests.Withdraw(v.ctx, code)
	default:
		_, err = v.cfg.Requests.Follow(code)
	}
	if status := v.refuseInForm(f, err); status != 0 {
		return v.showStatus(f, code, status)
	} else if err != nil {
		return err
	}
	return v.leadToStatus(code)
}

// showStatus asks for the code if the given one opens nothing.
func (v *visit) showStatus(f *ui.Form, code string, status int) error {
	f.Action = statusPath
	page := ui.PageProps{Title: v.t("home.follow"), OwnHead: true, Form: f}
	p, err := v.cfg.Directory.Profile(v.ctx, v.by)
	if err != nil {
		return err
	}
	st, err := v.cfg.Requests.Follow(code)
	if errors.Is(err, casework.Invalid) {
		return v.write(status, page, enterCodeBody(v, f, p))
	} else if err != nil {
		return err
	}
	if st.Balai != "" {
		p.Phone, p.Opening, p.Asks = cmp.Or(v.cfg.Directory.Phone(st.Balai), p.Phone), "", ""
	}
	return v.write(status, page, followBody(v, f, st, p))
}

func (v *visit) appointmentWords(a request.Appointment) string {
	if a.Day == "" {
		return ""
	}
	day := strings.TrimRight(words.Day(v.ctx, a.Day.In(v.cfg.Zone)), " 0123456789") // it is near, so without the year
	return v.t("home.at", "day", day, "time", strings.Replace(a.Time, ":", ".", 1))
}

func (v *visit) appointmentAhead(st request.Status) bool {
	return !st.Withdrawn && st.Appointment.Day >= v.thisDay() && st.Progress.Served+st.Progress.Referred == ""
}

// statusAnswer is the heading of the status page and the sentence below it.
func (v *visit) statusAnswer(st request.Status) (head, lead string) {
	p, balai := st.Progress, cmp.Or(balaiWords(st.Balai), v.cfg.Name)
	since := func(day casework.Day) string { return v.t("home.since", "day", v.day(day), "balai", balai) }
	switch {
	case st.Withdrawn:
		return v.t("home.is.withdrawn"), v.t("home.withdraw.more")
	case p.Referred != "":
		return v.t("home.is.referred"), v.day(p.Referred)
	case p.Left != "":
		return v.t("home.is.left"), v.day(p.Left)
	case p.Housed != "":
		return v.t("home.is.housed"), since(p.Housed)
	case p.Served != "":
		return v.t("home.is.served"), since(p.Served)
	case v.appointmentAhead(st):
		return v.t("home.is.expected", "when", v.appointmentWords(st.Appointment)), v.t("home.is.expected.more", "balai", balai)
	case v.isAhead(st.Cancelled):
		return v.t("home.is.cancelled", "when", v.appointmentWords(st.Cancelled)), v.t("home.is.cancelled.more")
	case p.Accepted != "":
		return v.t("home.is.accepted"), since(p.Accepted)
	case st.Complaint && len(st.Replies) > 0:
		return v.t("home.is.answered"), ""
	case st.Complaint:
		return v.t("home.is.complained"), v.t("home.complain.readers")
	case st.Balai != "":
		return v.t("home.is.passed", "balai", balai), v.t("home.is.passed.more")
	}
	return v.t("home.is.received"), v.t("home.is.received.more")
}

// statusStages returns the four stages, and the last that was reached.
func (v *visit) statusStages(st request.Status) (now int, stages []ui.Stage) {
	days := []casework.Day{st.Received, st.Appointment.Day, cmp.Or(st.Progress.Served, st.Progress.Accepted), st.Progress.Referred}
	for i, name := range v.codes("home.stage", []string{"received", "appointment", "served", "referred"}) {
		stages = append(stages, ui.Stage{Name: name, Skipped: days[i] == ""})
		if days[i] != "" {
			now, stages[i].Note = i+1, words.ShortDate(v.ctx, days[i].In(v.cfg.Zone))
		}
	}
	return now, stages
}

func (v *visit) appointmentOptions(free []request.Appointment) []ui.Option {
	return mapped(free, func(a request.Appointment) ui.Option { return ui.Option{Value: a.Key(), Label: v.appointmentWords(a)} })
}

func (v *visit) confirmAppointmentAct(st request.Status) ui.Act {
	if st.Confirmed {
		return ui.Act{}
	}
	return ui.PostTo(statusPath, v.t("home.confirm"), "code", st.Code, "buat", "janji", "appointment", st.Appointment.Key()).Filled()
}

// publicAddress is the whole address of a public page, or "" while the port is closed.
func (v *visit) publicAddress(path string) string {
	if base := v.cfg.Requests.PublicURL(); base != "" {
		return base + path
	}
	return ""
}
