package nodetest

import (
	"io"
	"net/http"
	"strings"

	"serasi/node/api/apigateway"
	"serasi/node/referrals/partnerapp"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
)

// ProgramAPIs are the APIs for other people's programs. The node must be running.
func (b *Balai) ProgramAPIs() []apigateway.API {
	node, release := b.node.hold()
	defer release()
	return node.ProgramAPIs()
}

// A Program is the system of a partner.
type Program struct {
	Partner string // its code at the balai
	Token   string
	URL     string // of the public port
	b       *Balai
}

// Connect has the head register a partner, give its program some scopes and a token, and open the public port.
func (b *Balai) Connect(name string, scopes ...partnerapp.Scope) Program {
	b.c.T.Helper()
	p := Program{Partner: b.Allow(name, scopes...), URL: b.PublicURL(), b: b}
	return p.Renewed()
}

// Allow registers a partner whose program has scopes but no token, and returns its code.
func (b *Balai) Allow(name string, scopes ...partnerapp.Scope) string {
	b.c.T.Helper()
	var made struct{ Code string }
	b.Must("head", http.MethodPost, "/partners", map[string]string{"name": name, "kind": "dinsos"}, &made)
	b.Must("head", http.MethodPut, "/partners/"+made.Code+"/app", partnerapp.AppTerms{Purpose: "uji pintu", Scopes: scopes}, nil)
	return made.Code
}

// Renewed returns p with a new token.
func (p Program) Renewed() Program {
	p.b.c.T.Helper()
	var app partnerapp.App
	p.b.Must("head", http.MethodPost, "/partners/"+p.Partner+"/app/tokens", partnerapp.NewAppToken{}, &app)
	p.Token = app.Tokens[len(app.Tokens)-1].Secret
	return p
}

// Stranger is a program without a token at the public port, which it opens.
func (b *Balai) Stranger() Program { return Program{URL: b.PublicURL(), b: b} }

// Heard is the answer to a program.
type Heard struct {
	Status int
	Header http.Header
	Body   string
}

// Send makes one call at a path of the public port. An empty media type is JSON.
func (p Program) Send(method, path, media, body string) Heard {
	t := p.b.c.T
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), method, p.URL+path, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	if req.Close = true; media == "" {
		media = "application/json"
	}
	if req.Header.Set("Content-Type", media); p.Token != "" {
		req.Header.Set("Authorization", "Bearer "+p.Token)
	}
	resp, err := virtual.Client(t).Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }() // it was only read
	text, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal(err)
	}
	return Heard{resp.StatusCode, resp.Header, string(text)}
}

// Call is Send, and sends again while the limit of the rate refuses it.
func (p Program) Call(method, path, media, body string) (h Heard) {
	p.b.c.T.Helper()
	wait.For(p.b.c.T, "the rate of a program to allow a call", func() bool {
		h = p.Send(method, path, media, body)
		return h.Status != http.StatusTooManyRequests || h.Header.Get("Retry-After") != "1"
	})
	return h
}
