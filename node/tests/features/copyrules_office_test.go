package features_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"io"
	"maps"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/store"
	"serasi/node/platform/vault"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

type body = map[string]any

// An office is the balai TMG on a whole node, with the balai KPG to refer people to.
type office struct {
	*nodetest.Balai
	t       *testing.T
	cluster *nodetest.Cluster
}

func inOffice(t *testing.T, test func(office)) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.StartWithSeats(t, 1, nil, "TMG", "KPG")
		test(office{c.Of("TMG"), t, c})
	})
}

func at(id domain.CaseID) string { return "/cases/" + string(id) }

func (o office) prescribe(id domain.CaseID, name string) string {
	var made struct{ ID string }
	o.Must("worker", http.MethodPost, at(id)+"/medicines", body{"name": name, "dose": "5 mg", "prescriber": "dokter"}, &made)
	return made.ID
}

func (o office) retract(id domain.CaseID, entry, moveTo string) (r caseload.Retraction) {
	o.t.Helper()
	o.Must("worker", http.MethodPost, at(id)+"/retractions", body{"entry": entry, "reason": "wrong-person", "moveTo": moveTo}, &r)
	return r
}

func (o office) retractClaim(id domain.CaseID, value string) caseload.Retraction {
	var page domain.Page[caseload.FileEntry]
	o.Must("worker", http.MethodGet, at(id)+"/entries?kind=persons", nil, &page)
	entry, _ := domain.First(page.Items, func(e caseload.FileEntry) bool { return e.Text == value })
	return o.retract(id, entry.ID, "")
}

func (o office) current(id domain.CaseID) domain.Case {
	got, err := o.Case(id)
	o.ok(err)
	return got.Case
}

func (o office) restrict(id domain.CaseID) {
	o.Must("head", http.MethodPut, at(id)+"/restriction", body{"why": "diminta oleh PM sendiri"}, nil)
}

func (o office) read(login, path string) string {
	o.t.Helper()
	var raw json.RawMessage
	o.Must(login, http.MethodGet, path, nil, &raw)
	return string(raw)
}

func (o office) waitTask(kind string, wanted bool) {
	o.t.Helper()
	o.cluster.WaitFor(fmt.Sprint("the task ", kind, " to be ", wanted), func() bool {
		return strings.Contains(o.read("worker", "/errands"), `"`+kind+`"`) == wanted
	})
}

func (o office) ok(err error) {
	o.t.Helper()
	if err != nil {
		o.t.Fatal(err)
	}
}

func (o office) refused(err error, status int) string {
	o.t.Helper()
	problem, _ := errors.AsType[*client.Problem](err)
	if problem == nil || problem.Status != status {
		o.t.Fatalf("got %v, want status %d", err, status)
	}
	return fmt.Sprintf("%+v", *problem)
}

// says checks that a value has some texts, and none of those that begin with "!".
func (o office) says(value any, texts ...string) {
	o.t.Helper()
	got := fmt.Sprintf("%+v", value)
	for _, text := range texts {
		if text, absent := strings.CutPrefix(text, "!"); strings.Contains(got, text) == absent {
			o.t.Errorf("%q should be there: %v, in %.3000s", text, !absent, got)
		}
	}
}

// rewrite changes the store of the stopped node, to make rows as an earlier release left them.
func (o office) rewrite(change func(domain.Tx) error) {
	var key string
	o.Adjust(func(c *datadir.Config) { key = strings.TrimPrefix(c.Key, "file:") })
	o.Stop()
	keys, err := vault.Open(filepath.Join(o.Dir, "kek"), vault.File(key))
	o.ok(err)
	db, err := store.Open(store.Config{Dir: o.Dir, Vault: keys, MinFree: 1, Ballast: -1})
	o.ok(err)
	o.ok(errors.Join(db.Update(o.t.Context(), change), db.Close()))
	o.Start()
}

// editRow sets fields of a stored row. A nil value reads like a field that is absent.
func editRow(tx domain.Tx, t table.Name, owner domain.CaseID, id string, fields body) error {
	var row body
	if _, err := tx.Get(t, string(owner), id, &row); err != nil {
		return err
	}
	maps.Copy(row, fields)
	return tx.Put(t, string(owner), id, row)
}

// A officeBrowser opens a page, or sends a form to it if there is one. It returns the main part of the answer.
type officeBrowser func(path string, form url.Values) string

func (o office) browser(login string) officeBrowser {
	jar, _ := cookiejar.New(nil)
	c := &http.Client{Transport: virtual.Transport(o.t), Jar: jar}
	open := func(path string, form url.Values) string {
		method := http.MethodGet
		if form != nil {
			method = http.MethodPost
		}
		req, err := http.NewRequestWithContext(o.t.Context(), method, o.URL()+path, strings.NewReader(form.Encode()))
		o.ok(err)
		req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		resp, err := c.Do(req)
		o.ok(err)
		defer resp.Body.Close()
		page, err := io.ReadAll(resp.Body)
		o.ok(err)
		_, main, _ := strings.Cut(string(page), "<main")
		return main
	}
	open("/masuk", url.Values{"login": {login}, "password": {nodetest.Password}})
	return open
}

var (
	formControl = regexp.MustCompile(`(?s)<input([^>]*)>|<textarea([^>]*)>\n?(.*?)</textarea>`)
	attribute   = regexp.MustCompile(`([a-z-]+)(?:="([^"]*)")?`)
)

// formOf returns what the inputs and text areas of a page would send, with some pairs of name and value typed in.
func formOf(page string, typed ...string) url.Values {
	form := url.Values{}
	for _, control := range formControl.FindAllStringSubmatch(page, -1) {
		has := url.Values{"value": {control[3]}}
		for _, a := range attribute.FindAllStringSubmatch(control[1]+control[2], -1) {
			has.Set(a[1], a[2])
		}
		if kind := has.Get("type"); has.Has("checked") || kind != "radio" && kind != "checkbox" {
			form.Set(has.Get("name"), html.UnescapeString(has.Get("value")))
		}
	}
	for i := 0; i < len(typed); i += 2 {
		form.Set(typed[i], typed[i+1])
	}
	return form
}
