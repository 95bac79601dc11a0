package demo

import (
	"bytes"
	"context"
	"embed"
	"errors"
	"fmt"
	"html/template"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

//go:embed lobby.html
var lobbyHTML string

//go:embed lobby.css lobby.js
var lobbyAssets embed.FS

const lobbyPolicy = "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; img-src data:; frame-ancestors 'none'"

// displayCookie, with the code of a balai after it, gives that node the language of a visitor whose account has none.
const displayCookie = "tampilan-"

// A lobby is the first page of the demo. It belongs to the demo's own process: it signs a visitor in as
// a browser does, with the ordinary password, and passes the cookies on, which hold for every port of a host.
type lobby struct {
	*Cluster
	books i18n.Books
	page  *template.Template

	observer *observer
	lifetime context.Context // ends when the page closes
	powerMu  sync.Mutex      // lets one power button act at a time

	marks   atomic.Pointer[bookmarks] // replaced, never changed
	marksMu sync.Mutex                // lets one press at a time replace them
	arrived sync.Map                  // has the stepKey of each step whose work has arrived
}

// openLobby serves the first page on the port below the first balai's, or on any. It returns its address.
func (d *Cluster) openLobby() (address string, stop func(), err error) {
	at := Loopback(0)
	if staff, err := netip.ParseAddrPort(d.State.Nodes[0].People); err == nil && d.Port != 0 && PortIsFree(int(staff.Port())-1) {
		at = Loopback(int(staff.Port()) - 1)
	}
	books, err1 := i18n.Open(format.WIB)
	page, err2 := template.New("").Funcs((&lobby{}).helpers(context.Background())).Parse(lobbyHTML)
	if err := errors.Join(err1, err2); err != nil {
		return "", nil, err
	}
	marks, err := readBookmarks(d.Dir)
	if err != nil {
		return "", nil, err
	}
	ln, err := net.Listen("tcp", at)
	if err != nil {
		return "", nil, fmt.Errorf("the start page: %w", err)
	}
	lifetime, end := context.WithCancel(context.Background())
	d.lobbyHost = ln.Addr().String()
	l := &lobby{Cluster: d, books: books, page: page, observer: newObserver(d), lifetime: lifetime}
	l.marks.Store(marks)
	mux := http.NewServeMux()
	mux.HandleFunc("GET /{$}", l.show)
	mux.HandleFunc("POST /masuk", l.signIn)
	mux.HandleFunc("POST /listrik", l.switchPower)
	mux.Handle("GET /{asset}", http.FileServerFS(lobbyAssets))
	server := &http.Server{Handler: http.NewCrossOriginProtection().Handler(l.underItsName(mux)), ReadHeaderTimeout: time.Minute}
	go func() { _ = server.Serve(ln) }() // ends with stop
	stop = func() {
		end()
		l.powerMu.Lock() // a node that is being switched on must be known before all are stopped
		defer l.powerMu.Unlock()
		_ = server.Close()
	}
	return "http://" + d.lobbyHost, stop, nil
}

// underItsName sends a visitor of another name, such as localhost, to the host for which the cookies hold.
// That also keeps out a stranger's site whose name is made to point here.
func (l *lobby) underItsName(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Host != l.lobbyHost {
			http.Redirect(w, r, "http://"+l.lobbyHost, http.StatusSeeOther)
			return
		}
		w.Header().Set("Content-Security-Policy", lobbyPolicy)
		next.ServeHTTP(w, r)
	})
}

func (l *lobby) helpers(ctx context.Context) template.FuncMap {
	either := func(id, en string) string {
		if i18n.Lang(ctx) == "en" {
			return en
		}
		return id
	}
	return template.FuncMap{
		"t":     either,
		"town":  townOf,
		"towns": townsOf,
		"lang":  func() string { return string(i18n.Lang(ctx)) },
		"label": func(id string) string { return i18n.T(ctx, id) },
		"role":  func(role string) string { return i18n.Code(ctx, "role", role) },
		"say":   func(text [2]string) template.HTML { return stepHTML(ctx, either(text[0], text[1])) },
	}
}

// A lobbyRole is an account to sign in with.
type lobbyRole struct {
	Login, Role string
	Day         [2]string
}

// language is that of the terminal, unless the visitor has chosen the other.
func (l *lobby) language(r *http.Request) domain.Language {
	if chosen := domain.Language(r.URL.Query().Get("lang")); l.books[chosen] != nil {
		return chosen
	}
	return i18n.Pick(l.Lang, r)
}

func (l *lobby) show(w http.ResponseWriter, r *http.Request) {
	ctx := i18n.With(r.Context(), l.books[l.language(r)])
	var roles, professions []lobbyRole
	for _, p := range Accounts {
		roles = append(roles, lobbyRole{p.login, p.role, p.day})
	}
	for _, p := range demoProfessions {
		professions = append(professions, lobbyRole{Login: p.role, Role: p.role})
	}
	p := l.progress.Load()
	now := l.observer.look(ctx)
	now.Arrived = l.arrivedSteps(ctx, now)
	tours := toursAt(p.Reached, now, l.marks.Load())
	serverMap := ui.ServerMap(i18n.T(ctx, "watch.map"), "", web.MapOutline, now.mapped(p.Reached == checked))
	var body, drawing bytes.Buffer
	page, err := l.page.Clone()
	if err == nil {
		err = serverMap.Render(ctx, &drawing)
	}
	if err == nil {
		err = page.Funcs(l.helpers(ctx)).Execute(&body, map[string]any{
			"Now": now, "Map": template.HTML(drawing.String()), "AllOpen": p.Reached >= fiveBalai, "IsOutdated": p.IsOutdated,
			"IsReady": p.Reached == checked, "Percent": l.percent(p), "Doing": p.doing(),
			"Balai": p.Balai, "Roles": roles, "Professions": professions, "Tours": tours,
			"IsWaiting": slices.ContainsFunc(tours, shownTour.isWaiting), "StartTab": ui.DemoStartTab,
			"Password": l.State.Password, "Code": p.HomeCode, "Partner": PartnerLogin, "Folder": l.typed,
			"Relayed": p.Relayed, "Token": p.AppToken, "Command": l.sampleCommand(), "File": filepath.Join(l.typed, "demo.json"),
		})
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	_, _ = body.WriteTo(w) // the visitor may have left
}

func (l *lobby) sampleCommand() string {
	dir := filepath.Join(l.typed, l.State.Nodes[0].Code)
	return fmt.Sprintf("%s --dir %s --token-file %s case list", program(), quoted(dir), quoted(filepath.Join(dir, "tokens", "worker")))
}

// SignIn takes "BALAI LOGIN /path". The login "-" is a visitor of the public pages, and stayAsIs signs nobody in.
func (l *lobby) signIn(w http.ResponseWriter, r *http.Request) {
	as, balai := strings.Fields(r.PostFormValue("as")), l.progress.Load().Balai
	at := slices.IndexFunc(balai, func(n *Node) bool { return len(as) == 3 && n.Code == as[0] })
	if at < 0 || !strings.HasPrefix(as[2], "/") {
		http.Error(w, "no such balai or page", http.StatusBadRequest)
		return
	}
	n, login, path := balai[at], as[1], l.fillPath(r.Context(), as[0], as[2])
	origin, form := "http://"+n.People, "/masuk"
	if login == PartnerLogin || login == "-" {
		origin, form = n.Public, "/meja/masuk"
	}
	if login != "-" && login != stayAsIs {
		cookies, err := l.sendPassword(r.Context(), origin+form, login)
		if err != nil {
			http.Error(w, fmt.Sprintf(l.T("%s tidak dapat masuk di %s: %v. Coba sendiri di %s", "%s cannot sign in at %s: %v. Try by hand at %s"),
				login, n.Code, err, origin+form), http.StatusBadGateway)
			return
		}
		w.Header()["Set-Cookie"] = cookies
	}
	if err := l.notePress(r); err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	if r.URL.Query().Has("lang") { // the stories quote the pages, so both need one language
		for _, node := range balai {
			name := displayCookie + node.Code
			http.SetCookie(w, &http.Cookie{Name: name, Value: string(l.language(r)), Path: "/", SameSite: http.SameSiteLaxMode})
		}
	}
	http.Redirect(w, r, origin+path, http.StatusSeeOther)
}

func (l *lobby) sendPassword(ctx context.Context, at, login string) (cookies []string, err error) {
	form := url.Values{"login": {login}, "password": {l.State.Password}}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, at, strings.NewReader(form.Encode()))
	if err != nil {
		return nil, err
	}
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	resp, err := FreshConnections.Transport.RoundTrip(req) // follows no redirect
	if err != nil {
		return nil, errors.New(l.T("servernya tidak menjawab", "its server does not answer"))
	}
	_ = resp.Body.Close() // only its head is wanted
	if resp.StatusCode != http.StatusSeeOther {
		return nil, errors.New(l.T("kata sandi demo ditolak", "the demo's password was refused"))
	}
	return resp.Header["Set-Cookie"], nil
}
