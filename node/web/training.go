package web

import (
	"errors"
	"mime"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/training"
	"serasi/node/web/ui"
)

// A cookie says that a browser practises, and in which role. It outlasts the session: whoever signs
// in again after a break must not go on typing invented people into the real register.

const (
	trainingPath = "/latihan"
	// practiceMark begins the number of each form, and the name of each file, of the practice ground.
	practiceMark = "LATIHAN-"
)

// realPages are about the trainee's own account, so the real site serves them and all below them.
var realPages = []string{"latihan", "masuk", "keluar", "tutup", "awal", "akun", "tampilan", "aset"}

func (s *Site) trainingRoutes() {
	s.page("GET /latihan", (*visit).trainingPage, "getTraining", casework.ReadStatus)
	s.page("POST /latihan", (*visit).switchTraining, "switchTraining resetTraining", access.RunTraining)
	s.page("POST /latihan/peran", (*visit).chooseTrainingRole, onlyPractice, noRight)
}

func (s *Site) trainingCookie() string { return s.cookieName() + "-latihan" }

// traineeRole returns the role in which a browser practises, or "".
func (s *Site) traineeRole(r *http.Request) casework.Role {
	c, err := r.Cookie(s.trainingCookie())
	if err != nil || !slices.Contains(training.Roles, casework.Role(c.Value)) {
		return ""
	}
	return casework.Role(c.Value)
}

func isRealPage(path string) bool {
	first, _, _ := strings.Cut(strings.TrimPrefix(path, "/"), "/")
	return slices.Contains(realPages, first) && path != "/masuk/ulang" // a step-up goes on with the act that asked for it
}

// WithTraining sends the requests of trainees to the practice ground, and all others to pages.
func (s *Site) WithTraining(pages http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		role := s.traineeRole(r)
		if role == "" || isRealPage(r.URL.Path) && r.URL.Path != "/akun" {
			pages.ServeHTTP(w, r)
			return
		}
		ground, err := s.cfg.Training.Ground(r.Context())
		if err != nil && !errors.Is(err, casework.Conflict) {
			s.cfg.Log.Error("the practice ground could not be built", "err", err)
		}
		if err != nil || r.URL.Path == "/akun" {
			http.Redirect(w, r, trainingPath, http.StatusSeeOther)
			return
		}
		r = r.Clone(r.Context())
		if session, err := r.Cookie(s.cookieName()); err == nil {
			r.AddCookie(&http.Cookie{Name: s.sharedCookie() + "-" + string(training.Balai), Value: session.Value})
		}
		ground.Serve(&practiceResponse{ResponseWriter: w}, r, role)
	})
}

// practiceResponse marks the name of any file that is downloaded.
type practiceResponse struct {
	http.ResponseWriter
	begun bool
}

func (w *practiceResponse) WriteHeader(status int) {
	if how, params, _ := mime.ParseMediaType(w.Header().Get("Content-Disposition")); params["filename"] != "" {
		params["filename"] = practiceMark + strings.TrimPrefix(params["filename"], practiceMark)
		w.Header().Set("Content-Disposition", mime.FormatMediaType(how, params))
	}
	w.begun = true
	w.ResponseWriter.WriteHeader(status)
}

func (w *practiceResponse) Write(b []byte) (int, error) {
	if !w.begun {
		w.WriteHeader(http.StatusOK)
	}
	return w.ResponseWriter.Write(b)
}

// Unwrap lets http.ResponseController through.
func (w *practiceResponse) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// formMark begins the numbers of the forms of this site.
func (s *Site) formMark() string {
	if s.cfg.Practice {
		return practiceMark
	}
	return ""
}

// checkFormOrigin refuses a form that the other site drew. All tabs of a browser share the cookie, so
// an old tab could put an invented person into the real register, or lose a real note in training.
func (v *visit) checkFormOrigin() error {
	sent := v.r.PostForm
	foreign := func(form url.Values) bool {
		return strings.HasPrefix(form.Get(fieldNumber), practiceMark) != v.cfg.Practice
	}
	if kept, _ := url.ParseQuery(sent.Get(fieldKept)); foreign(kept) {
		sent.Del(fieldKept) // signing in would store it as a draft
	}
	if v.r.Method != http.MethodPost || !foreign(sent) || isRealPage(v.r.URL.Path) {
		return nil
	}
	sent.Del("_draf") // the error page would store it too
	if v.cfg.Practice {
		return casework.Conflict.Because("this form is from your real work, and you are in training now; leave the training and send it again")
	}
	return casework.Conflict.Because("this form is from the training, which you have left; nothing was stored")
}

// practises reports whether a page bears the marks of training.
func (v *visit) practises() bool {
	return v.cfg.Practice || (v.r.URL.Path == trainingPath || v.r.URL.Path == "/tampilan") && v.traineeRole(v.r) != ""
}

func (v *visit) leaveTraining() {
	if v.traineeRole(v.r) != "" {
		v.sendCookie(v.trainingCookie(), "")
	}
}

func (v *visit) trainingPage() error {
	setting, err := v.cfg.Training.Setting(v.ctx, v.by)
	if err != nil {
		return err
	}
	f := v.plain()
	f.Action = "/latihan/peran"
	for _, role := range training.Roles {
		if role == v.traineeRole(v.r) || f.Value("role") == "" && slices.Contains(v.by.Roles, role) {
			f.Set("role", string(role))
		}
	}
	props := ui.PageProps{Title: v.t("training.title"), Lead: v.t("training.lead")}
	return v.show(props, trainingBody(v, f, setting.On, v.options("role", stringsIn(training.Roles)...)))
}

func (v *visit) switchTraining() (err error) {
	step := v.plain().Value("langkah")
	switch step {
	case "reset":
		err = v.cfg.Training.Reset(v.ctx, v.by)
	case "on", "off":
		_, err = v.cfg.Training.Switch(v.ctx, v.by, training.Setting{On: step == "on"})
	default:
		err = errNoPage
	}
	return v.pressed(err, trainingPath, v.t("training.done."+step))
}

// chooseTrainingRole enters the training, or leaves it if no role was sent.
func (v *visit) chooseTrainingRole() error {
	role := v.plain().Value("role")
	if role == "" {
		v.leaveTraining()
		return v.done(nil, "/", v.t("training.left"))
	}
	if !slices.Contains(training.Roles, casework.Role(role)) {
		return errNoPage
	}
	if _, err := v.cfg.Training.Ground(v.ctx); err != nil {
		return err
	}
	// It holds no secret, and the script of the offline form must be able to read it.
	http.SetCookie(v.w, &http.Cookie{
		Name:     v.trainingCookie(),
		Value:    role,
		Path:     "/",
		Secure:   v.cfg.Secure,
		SameSite: http.SameSiteLaxMode,
	})
	return v.to("/")
}
