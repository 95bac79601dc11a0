package leaks_test

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

const rest = "/api/v1"

// An account is somebody at one port of one balai, with a token for REST and a browser for the pages.
type account struct {
	t       *testing.T
	name    string // as the exceptions call them: "head", "desk@MGL", "stranger@public"
	balai   *nodetest.Balai
	origin  string
	login   string
	id      string
	is      struct{ Roles []domain.Role }
	token   string
	tokenID string
	browser *http.Client
	program *http.Client // without cookies, which REST refuses
}

// visitor is somebody who has not signed in.
func visitor(t *testing.T, name string, b *nodetest.Balai, origin string) *account {
	jar, _ := cookiejar.New(nil) // fails for no options
	line := virtual.Transport(t)
	stay := func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	return &account{
		t: t, name: name, balai: b, origin: origin,
		browser: &http.Client{Transport: line, Jar: jar, CheckRedirect: stay}, program: &http.Client{Transport: line},
	}
}

// signIn gives a token of every scope, so that only the role and the grants decide.
func signIn(t *testing.T, name string, b *nodetest.Balai, login string) *account {
	a := visitor(t, name, b, b.URL())
	var issued struct{ ID, Token string }
	b.Must("", http.MethodPost, "/tokens", map[string]any{
		"login": login, "password": nodetest.Password, "label": "uji", "scopes": []string{"read", "write", "handoff", "node", "stepup"},
	}, &issued)
	a.token, a.tokenID = issued.Token, issued.ID
	me := a.get(rest + "/me")
	a.id = me.text("user")
	if err := json.Unmarshal(me.body, &a.is); err != nil {
		t.Fatal(err)
	}
	a.login = login
	if got := a.openBrowser(); got.status != http.StatusSeeOther {
		t.Fatalf("%s signs in: %d %.300s", name, got.status, got.body)
	}
	return a
}

// openBrowser signs in on the pages, if there is an account.
func (a *account) openBrowser() answer {
	if a.login == "" {
		return answer{}
	}
	return a.submit("/masuk", url.Values{"login": {a.login}, "password": {nodetest.Password}})
}

type answer struct {
	status int
	header http.Header
	body   []byte

	asked, answered time.Time
}

func (a answer) ok() bool { return a.status >= http.StatusOK && a.status < http.StatusMultipleChoices }

// value returns what stands in a JSON answer at a place such as "items.first.id" or "items.last.id", or nil.
func (a answer) value(place string) (v any) {
	if json.Unmarshal(a.body, &v) != nil {
		return nil
	}
	for key := range strings.SplitSeq(place, ".") {
		if items, isList := v.([]any); isList && len(items) > 0 {
			if v = items[0]; key == "last" {
				v = items[len(items)-1]
			}
			continue
		}
		fields, _ := v.(map[string]any)
		v = fields[key]
	}
	return v
}

func (a answer) text(place string) string {
	if yes, _ := a.value(place).(bool); yes {
		return "true"
	}
	text, _ := a.value(place).(string)
	return text
}

// send may be called from any goroutine. A request that gets no answer fails the test, and has status 0.
func (a *account) send(method, address string, header http.Header, body []byte) answer {
	req, err := http.NewRequestWithContext(a.t.Context(), method, a.origin+address, bytes.NewReader(body))
	if err != nil {
		a.t.Errorf("%s %s: %v", method, address, err)
		return answer{}
	}
	if header != nil {
		req.Header = header
	}
	req.Header.Set("Accept-Encoding", "identity")
	virtual.Sleep(2 * time.Millisecond) // lists are sorted by time
	asked, sender := time.Now(), a.browser
	if strings.HasPrefix(address, rest) || address == "/metrics" {
		if sender = a.program; a.token != "" {
			req.Header.Set("Authorization", "Bearer "+a.token)
		}
	}
	resp, err := sender.Do(req)
	if err == nil {
		defer resp.Body.Close()
		body, err = io.ReadAll(resp.Body)
	}
	if err != nil {
		a.t.Errorf("%s %s by %s: %v", method, address, a.name, err)
		return answer{}
	}
	if resp.StatusCode == http.StatusInternalServerError {
		a.t.Errorf("%s %s by %s failed inside the node", method, address, a.name)
	}
	return answer{resp.StatusCode, resp.Header, body, asked, time.Now()}
}

func (a *account) get(address string) answer { return a.send(http.MethodGet, address, nil, nil) }

func (a *account) post(address, body string) answer {
	return a.send(http.MethodPost, address, http.Header{"Content-Type": {"application/json"}}, []byte(body))
}

func (a *account) submit(address string, form url.Values) answer {
	return a.send(http.MethodPost, address, http.Header{"Content-Type": {"application/x-www-form-urlencoded"}}, []byte(form.Encode()))
}
