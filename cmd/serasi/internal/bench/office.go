package bench

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"regexp"
	"strings"
	"time"

	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/server/bench"
)

// A benchOffice is one running node with staff and with invented cases.
type benchOffice struct {
	*Fleet
	only             *demo.Node
	logins           []string      // every 25th is a supervisor; the others lead cases
	names            []string      // to search for
	served, searched time.Duration // after the start
}

// ownCases is how many cases the first worker leads, however many the balai has.
const ownCases = 40

func isBenchSupervisor(i int) bool { return i%25 == 24 }

func (f *Fleet) newOffice(ctx context.Context, staff, cases int) (*benchOffice, error) {
	o, err := f.fillOffice(ctx, officePlan{Staff: staff, Cases: cases})
	if err != nil {
		return nil, err
	}
	return o, o.startUp(ctx)
}

// An officePlan says what an invented balai holds.
type officePlan struct {
	Staff, Cases int
	Years        bool // five years of mostly closed cases, instead of cases that are all in service
}

// fillOffice leaves the node stopped.
func (f *Fleet) fillOffice(ctx context.Context, plan officePlan) (*benchOffice, error) {
	o := &benchOffice{Fleet: f, only: f.State.Nodes[0]}
	var leads []client.User
	for i := range plan.Staff {
		login, role := fmt.Sprint("petugas", i), demo.Worker
		if isBenchSupervisor(i) {
			role = "supervisor"
		}
		u, err := f.Session(o.only.Code, demo.Admin).CreateUser(ctx, client.NewUser{
			Login:    login,
			Name:     login,
			Roles:    []string{role},
			Unit:     fmt.Sprint("unit ", i/25),
			Password: f.State.Password,
		})
		if err != nil {
			return nil, err
		}
		if o.logins = append(o.logins, login); role == demo.Worker {
			leads = append(leads, u)
		}
	}
	if err := errors.Join(f.CreateAllAccounts(ctx, o.only), f.StopAll()); err != nil {
		return nil, err
	}
	cfg, err := f.Prepare(o.only)
	if err != nil {
		return nil, err
	}
	if plan.Years {
		o.names, err = bench.Bench{}.FillYears(ctx, cfg, plan.Cases, func(i int) (user, unit string) {
			u := leads[i%len(leads)]
			return u.ID, u.Unit
		})
		return o, err
	}
	o.names, err = bench.Bench{}.FillServed(ctx, cfg, plan.Cases, func(i int) (user, unit string) {
		if i < ownCases {
			return leads[0].ID, leads[0].Unit
		}
		u := leads[1+i%(len(leads)-1)]
		return u.ID, u.Unit
	})
	return o, err
}

// startUp starts the node and waits until it knows names and what waits.
func (o *benchOffice) startUp(ctx context.Context) (err error) {
	o.served, o.searched, _, err = o.timedStart(ctx, o.only)
	return err
}

// timedStart starts a node, and says when it served pages, found names, and knew what waits.
func (f *Fleet) timedStart(ctx context.Context, n *demo.Node) (served, searched, ready time.Duration, err error) {
	began := time.Now()
	if err := f.Start(ctx, n); err != nil {
		return 0, 0, 0, err
	}
	served = time.Since(began)
	err = poll.Within(ctx, 10*time.Minute, "the index", func() (bool, error) {
		s, err := f.status(ctx, n.Code)
		return err == nil && s.Indexed, nil
	})
	if searched = time.Since(began); err == nil {
		err = poll.Within(ctx, 10*time.Minute, "what waits", func() (bool, error) {
			h, err := f.As(n.Code, "").Healthz(ctx)
			return err == nil && h.Ready, nil
		})
	}
	return served, searched, time.Since(began), err
}

// A benchVisitor is somebody who has signed in to the pages.
type benchVisitor struct {
	http  *http.Client
	url   string
	cases []string // paths, from the first page of the visitor's list

	updates string // the address at which the visitor's pages ask what has changed
	inbox   string // the count that they last got there
}

var (
	caseLinks      = regexp.MustCompile(`/kasus/[0-9a-f]{32}`)
	updatesAddress = regexp.MustCompile(`/perubahan\?untuk=\w+`)
	inboxCount     = regexp.MustCompile(`"inbox":(\d+)`)
)

func (o *benchOffice) signIn(ctx context.Context, login, list string) (*benchVisitor, error) {
	jar, _ := cookiejar.New(nil) // never fails
	v := &benchVisitor{http: &http.Client{Jar: jar, Transport: demo.KeptConnections.Transport}, url: "http://" + o.only.People}
	if err := v.visit(ctx, "/masuk", url.Values{"login": {login}, "password": {o.State.Password}}); err != nil {
		return nil, err
	}
	var page strings.Builder
	if err := v.fetch(ctx, list, nil, &page); err != nil {
		return nil, err
	}
	v.updates = updatesAddress.FindString(page.String())
	if v.cases = caseLinks.FindAllString(page.String(), -1); len(v.cases) == 0 {
		return nil, fmt.Errorf("%s sees no case", login)
	}
	return v, nil
}

// awaitNews asks what has changed until ctx ends, as the script of a visible tab does.
func (v *benchVisitor) awaitNews(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(300 * time.Millisecond):
		}
		var update strings.Builder
		_ = v.fetch(ctx, v.updates+"&kotak="+v.inbox, nil, &update) // the end of ctx breaks it off
		if count := inboxCount.FindStringSubmatch(update.String()); count != nil {
			v.inbox = count[1]
		}
	}
}

// visit gets a page, or sends a form and gets the page that follows.
func (v *benchVisitor) visit(ctx context.Context, path string, form url.Values) error {
	return v.fetch(ctx, path, form, io.Discard)
}

func (v *benchVisitor) fetch(ctx context.Context, path string, form url.Values, into io.Writer) error {
	method := http.MethodGet
	if form != nil {
		method = http.MethodPost
	}
	req, err := http.NewRequestWithContext(ctx, method, v.url+path, strings.NewReader(form.Encode()))
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	resp, err := v.http.Do(req)
	if err != nil {
		return err
	}
	defer func() { _ = resp.Body.Close() }()
	if resp.StatusCode != http.StatusOK || resp.Request.URL.Path == "/masuk" {
		return fmt.Errorf("%s %s: %s at %s", method, path, resp.Status, resp.Request.URL.Path)
	}
	_, err = io.Copy(into, resp.Body)
	return err
}

func anyOne(list []string) string { return list[rand.IntN(len(list))] }

func (v *benchVisitor) writeNote(ctx context.Context, kind string) error {
	return v.visit(ctx, anyOne(v.cases)+"/catatan", url.Values{"kind": {kind}, "text": {fmt.Sprint("Latihan berjalan ", rand.Int())}})
}

func (o *benchOffice) search(ctx context.Context, v *benchVisitor) error {
	return v.visit(ctx, "/kasus", url.Values{"text": {anyOne(o.names)}})
}

func (o *benchOffice) openCase(ctx context.Context) error {
	_, err := o.Session(o.only.Code, demo.Worker).OpenCase(ctx, o.anyIntake())
	return err
}

func (o *benchOffice) anyIntake() client.IntakeInput {
	return client.IntakeInput{
		Urgency: "normal",
		Basis:   "vital interest",
		Claims:  []client.ClaimInput{{Kind: "name", Value: anyOne(o.names), Standing: "stated"}},
	}
}

// The lists from which workers and their superiors pick cases.
const ownList, wholeList = "/kasus?milik=saya&keadaan=open", "/kasus"

func monthPage() string {
	return "/laporan/" + time.Now().In(time.FixedZone("WIB", 7*3600)).Format("2006-01")
}
