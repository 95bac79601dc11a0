package web

import (
	"cmp"
	"errors"
	"maps"
	"net/http"
	"net/url"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

// An act that waits for a step-up is kept as a draft, named pendingDraft plus a number.
// The page that asks for the password carries that number, so it names and does that act
// even if other pages have asked for a step-up since.
const (
	pendingDraft = caseload.HeldRequest
	fieldPending = "untuk"
)

// Fields of such a draft: method, address and the page it came from; and its name.
const (
	fieldWay   = "_jalan"
	fieldNamed = "_perihal"
)

// stepUpActs are the acts that ask for a password, by the route that does them.
var stepUpActs = map[string]string{
	"POST /rujukan/kolektif": "offer", "POST /kasus/{id}/rujuk": "offer",
	"POST /rujukan/disiapkan/{siapan}": "offer", "POST /kasus/{id}/rujuk/mitra": "offer",
	"POST /rujukan/luar/{id}": "outside", "POST /kasus/{id}/tanya/rujuk": "offer", "POST /antrean": "queue", "POST /kasus/{id}/darurat": "emergency", "POST /rahasia": "secrecy", "POST /kasus/{id}/rahasia": "secrecy", "POST /izin": "grant", "POST /izin/cabut": "ungrant",
	"POST /privasi/permintaan/{case}/{request}/hapus": "erase",

	"POST /izin/perpanjang": "grant",

	"POST /kasus/{id}/arsip": "archive", "POST /kasus/{id}/privasi/hapus": "erase", "POST /privasi/hapus/{erasure}": "confirmerase",
	"POST /impor/{impor}/jalankan": "import", "POST /impor/{impor}/batalkan": "unimport", "POST /laporan/{bulan}/register": "register",
	"POST /laporan/{bulan}/ralat":       "sign",
	"POST /laporan/{bulan}/tandatangan": "sign", "POST /laporan/{bulan}/daftar": "list", "POST /anggota/{balai}": "member",
	"POST /akun/kode": "factor", "POST /akun/kode/sah": "factor", "POST /akun/token": "token", "POST /pengguna/kode": "policy", "POST /pengguna/baru": "user",
	"POST /aplikasi": "app", "POST /mitra/{mitra}/aplikasi": "app", "POST /mitra/{mitra}/webhook": "webhook",
	"POST /nasional/{bulan}/ralat": "national", "POST /nasional/{bulan}/tabel": "national",
	"POST /pemulihan": "review", "POST /pengguna/{id}": "changeuser", "POST /pengguna/{id}/kode": "dropfactor", "POST /pengguna/{id}/tautan": "link",
}

// pendingActName is what the visitor is about to do, in words.
func (v *PageRequest) pendingActName() string {
	step := cmp.Or(v.Part("langkah"), v.Request.PostForm.Get("langkah"))
	about := v.Subject
	id, known := stepUpActs[v.route]
	switch {
	case known:
		id = "again.act." + id
	case step != "" && strings.HasPrefix(v.route, "POST /rujukan/{id}"):
		id = "handoff.step." + step
		if h, err := v.site.cfg.Handoffs.Get(v.Ctx, v.By, domain.HandoffID(v.Part("id"))); err == nil {
			about = v.NamedHandoffSubject(h)
		}
	case v.Request.Method == http.MethodGet:
		id = "again.act.see"
	default:
		id = "again.act.other"
	}
	if about == "" {
		return v.T(id)
	}
	return v.T(id) + ": " + about
}

// AskStepUp stores the request as a draft and leads to the page that asks for
// the password once more.
func (v *PageRequest) AskStepUp() error {
	fields := url.Values{}
	maps.Copy(fields, v.Request.PostForm)
	fields[fieldWay] = []string{v.Request.Method, v.Request.URL.RequestURI(), v.back()}
	if v.Upload != nil {
		fields[fieldWay] = []string{http.MethodGet, v.back(), v.back()} // files are not kept
	}
	fields[fieldNamed] = []string{v.pendingActName()}
	number := strings.ToLower(v.RequestID)
	v.isUnfinished = true
	if err := v.site.cfg.Cases.Drafts().Hold(v.Ctx, v.By, pendingDraft+number, fields); err != nil {
		return err
	}
	return v.Redirect("/masuk/ulang?" + fieldPending + "=" + number)
}

// pendingAct returns what a page that asks for the password is for; nothing if it was done.
func (v *PageRequest) pendingAct(number string) (way []string, fields url.Values, err error) {
	if number == "" || strings.Trim(number, "abcdefghijklmnopqrstuvwxyz0123456789") != "" {
		return nil, nil, nil
	}
	d, err := v.site.cfg.Cases.Drafts().Get(v.Ctx, v.By, pendingDraft+number, "")
	if way = d.Fields[fieldWay]; len(way) != 3 {
		way = nil
	}
	return way, d.Fields, err
}

func (v *PageRequest) againPage() error {
	f := v.Form()
	f.Set(fieldPending, v.Query(fieldPending))
	return v.showStepUp(f)
}

func (v *PageRequest) showStepUp(f *ui.Form) error {
	way, fields, err := v.pendingAct(f.Value(fieldPending))
	if err != nil {
		return err
	}
	if way == nil {
		return v.Redirect("/")
	}
	return v.Show(ui.PageProps{Title: v.T("door.again"), Form: f}, againBody(f, fields.Get(fieldNamed), way[2]))
}

// again checks the password and then does the act that was waiting for it.
func (v *PageRequest) again() error {
	f := v.Form()
	way, fields, err := v.pendingAct(f.Value(fieldPending))
	if err != nil {
		return err
	}
	if way == nil {
		return v.Redirect("/")
	}
	err = v.site.cfg.Sessions.StepUp(v.Ctx, v.cookie, access.SignIn{
		Password: f.Value("password"),
		Code:     f.Trim("code"),
		Source:   v.RemoteHost(),
	})
	switch {
	case errors.Is(err, domain.Unknown), errors.Is(err, domain.TooMany), errors.Is(err, domain.Invalid):
		f.Words = v.ErrorText(err)
		return v.showStepUp(f)
	case err != nil:
		return err
	}
	if err := v.site.cfg.Cases.Drafts().Drop(v.Ctx, v.By, pendingDraft+f.Value(fieldPending), ""); err != nil {
		return err
	}
	to, err := url.ParseRequestURI(paths.Local(way[1]))
	if err != nil || way[0] != http.MethodPost {
		return v.Redirect(paths.Local(way[1]))
	}
	delete(fields, fieldWay)
	delete(fields, fieldNamed)
	r := v.Request.Clone(v.Request.Context())
	r.URL, r.Form, r.PostForm, r.Body = to, nil, fields, http.NoBody
	r.Header.Set("Referer", (&url.URL{Scheme: "http", Host: v.Request.Host, Path: paths.Local(way[2])}).String())
	v.route = ""
	v.site.route(v.Response, r)
	return nil
}
