package web

import (
	"context"
	"errors"
	"mime"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/office/training"
	"serasi/node/platform/access"
	"serasi/node/web/parts/sliceutil"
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

func trainingRoutes(r router) {
	r.Page("GET /latihan", (*PageRequest).trainingPage, "getTraining", domain.ReadStatus)
	r.Page("POST /latihan", (*PageRequest).switchTraining, "switchTraining resetTraining", access.RunTraining)
	r.Page("POST /latihan/peran", (*PageRequest).chooseTrainingRole, onlyPractice, NoRight)
}

func (s *Site) trainingCookie() string { return s.cookieName() + "-latihan" }

// traineeRole returns the role in which a browser practises, or "".
func (s *Site) traineeRole(r *http.Request) domain.Role {
	c, err := r.Cookie(s.trainingCookie())
	if err != nil || !slices.Contains(training.Roles, domain.Role(c.Value)) {
		return ""
	}
	return domain.Role(c.Value)
}

func isRealPage(path string) bool {
	first, _, _ := strings.Cut(strings.TrimPrefix(path, "/"), "/")
	return slices.Contains(realPages, first) && path != "/masuk/ulang" // a step-up goes on with the act that asked for it
}

// WithTraining sends the requests of trainees to the practice ground, and all others to pages.
func (s *Site) WithTraining(pages http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		role := s.traineeRole(r)
		if s.asksToSignOut(r) { // that ends the training too, and only the real site knows its cookies
			role = ""
		}
		isUpdate := r.URL.Path == changesPath
		isOfRealTab := isUpdate && !r.URL.Query().Has(queryPractice)
		if role == "" || isOfRealTab || isRealPage(r.URL.Path) && r.URL.Path != "/akun" {
			pages.ServeHTTP(w, r)
			return
		}
		ground, err := s.cfg.Training.Ground(r.Context())
		if err != nil && !errors.Is(err, domain.Conflict) {
			s.cfg.Log.Error("the practice ground could not be built", "err", err)
		}
		if err != nil && isUpdate { // the training is switched off, and its open tabs must still learn of a sign-out
			pages.ServeHTTP(w, r)
			return
		}
		if err != nil || r.URL.Path == "/akun" {
			http.Redirect(w, r, trainingPath, http.StatusSeeOther)
			return
		}
		r = r.Clone(context.WithValue(s.withTrainee(r), lockCookieKey{}, s.lockCookie()))
		if session, err := r.Cookie(s.cookieName()); err == nil {
			r.AddCookie(&http.Cookie{Name: s.cookieNameAt(training.Balai), Value: session.Value})
		}
		ground.Serve(&practiceResponse{ResponseWriter: w}, r, role)
	})
}

type traineeKey struct{}

// withTrainee notes whose session a request has. The practice ground knows only the invented colleague whom they play.
func (s *Site) withTrainee(r *http.Request) context.Context {
	ctx := r.Context()
	cookie, err := r.Cookie(s.cookieName())
	if err != nil {
		return ctx
	}
	_, session, err := s.cfg.Sessions.Session(access.Unattended(ctx), cookie.Value)
	if err != nil { // the ground reads the session again, and answers as it should
		return ctx
	}
	return context.WithValue(ctx, traineeKey{}, session.User)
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
func (v *PageRequest) checkFormOrigin() error {
	sent := v.Request.PostForm
	foreign := func(form url.Values) bool {
		return strings.HasPrefix(form.Get(FieldNumber), practiceMark) != v.Practice
	}
	if kept, _ := url.ParseQuery(sent.Get(FieldKept)); foreign(kept) {
		sent.Del(FieldKept) // signing in would store it as a draft
	}
	if v.Request.Method != http.MethodPost || !foreign(sent) || isRealPage(v.Request.URL.Path) {
		return nil
	}
	sent.Del("_draf") // the error page would store it too
	if v.Practice {
		return domain.Conflict.Because("this form is from your real work, and you are in training now; leave the training and send it again")
	}
	return domain.Conflict.Because("this form is from the training, which you have left; nothing was stored")
}

// practises reports whether a page bears the marks of training.
func (v *PageRequest) practises() bool {
	return v.Practice || (v.Request.URL.Path == trainingPath || v.Request.URL.Path == "/tampilan") && v.site.traineeRole(v.Request) != ""
}

func (v *PageRequest) leaveTraining() {
	if v.site.traineeRole(v.Request) != "" {
		v.SendCookie(v.site.trainingCookie(), "")
	}
}

func (v *PageRequest) trainingPage() error {
	setting, err := v.site.cfg.Training.Setting(v.Ctx, v.By)
	if err != nil {
		return err
	}
	f := v.Form()
	f.Action = "/latihan/peran"
	for _, role := range training.Roles {
		if role == v.site.traineeRole(v.Request) || f.Value("role") == "" && slices.Contains(v.By.Roles, role) {
			f.Set("role", string(role))
		}
	}
	props := ui.PageProps{Title: v.T("training.title"), Lead: v.T("training.lead")}
	return v.Show(props, trainingBody(v, f, setting.On, v.Options("role", sliceutil.Strings(training.Roles)...)))
}

func (v *PageRequest) switchTraining() (err error) {
	step := v.Form().Value("langkah")
	switch step {
	case "reset":
		err = v.site.cfg.Training.Reset(v.Ctx, v.By)
	case "on", "off":
		_, err = v.site.cfg.Training.Switch(v.Ctx, v.By, training.Setting{On: step == "on"})
	default:
		err = ErrNoPage
	}
	return v.Pressed(err, trainingPath, v.T("training.done."+step))
}

// chooseTrainingRole enters the training, or leaves it if no role was sent.
func (v *PageRequest) chooseTrainingRole() error {
	role := v.Form().Value("role")
	if role == "" {
		v.leaveTraining()
		return v.Done("/", v.T("training.left"))
	}
	if !slices.Contains(training.Roles, domain.Role(role)) {
		return ErrNoPage
	}
	if _, err := v.site.cfg.Training.Ground(v.Ctx); err != nil {
		return err
	}
	// It holds no secret, and the script of the offline form must be able to read it.
	http.SetCookie(v.Response, &http.Cookie{
		Name:     v.site.trainingCookie(),
		Value:    role,
		Path:     "/",
		Secure:   v.Secure,
		SameSite: http.SameSiteLaxMode,
	})
	return v.Redirect("/")
}

// TrainingCookie is the name of the cookie that says in which role a browser practises.
func (v *PageRequest) TrainingCookie() string { return v.site.trainingCookie() }
