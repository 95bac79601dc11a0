package apigateway

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/referrals/partnerapp"
)

// A central counter has its token at one balai, and names another in the query. The first passes the call on
// while the counter waits, and stores nothing of it: if the line is down the counter hears so, and sends again.
// The other balai knows the counter as a partner of its own, with scopes, a purpose and a trail of its own.

// BalaiParam is the parameter of the query by which a central counter names another balai.
const BalaiParam = "balai"

// Members is what a gateway needs of the federation.
type Members interface {
	Codes() []domain.BalaiCode
	// Relay gives the parts of a request to Gateway.Hear at another balai. The error is NotFound if that has no gateway.
	Relay(ctx context.Context, to domain.BalaiCode, request ...[]byte) ([]byte, error)
}

const (
	relayFormat   = 1
	maxRelayHead  = 16 << 10 // bytes
	relaysAtOnce  = 16
	relayPatience = 20 * time.Second // and a second more for each relayBytes
	relayBytes    = 16 << 10         // half of what 256 kbit/s moves
)

// relayHead is the first line of a call between balai. The body follows it.
type relayHead struct {
	Format  int              `json:"format"`
	Counter domain.BalaiCode `json:"counter"` // its code as a partner of the balai that sends
	Method  string           `json:"method"`
	Target  string           `json:"target"` // path and query
	Type    string           `json:"type,omitempty"`
}

// relayAnswer is what comes back.
type relayAnswer struct {
	Status int             `json:"status"`
	Retry  string          `json:"retry,omitempty"` // Retry-After
	Body   json.RawMessage `json:"body,omitempty"`
}

// otherBalai returns the balai that a call is for, or "" if that is this one.
func (g *Gateway) otherBalai(v *visit) domain.BalaiCode {
	to := domain.BalaiCode(strings.ToUpper(v.URL.Query().Get(BalaiParam)))
	if !v.api.Relays || v.route == nil || v.route.Scope == "" || to == g.cfg.Balai {
		return ""
	}
	return to
}

var errLineDown = domain.Unavailable.Because("that balai cannot be reached now, and nothing is kept here; send the same message again later, it counts once")

func (g *Gateway) forward(v *visit, to domain.BalaiCode) (Response, error) {
	if !slices.Contains(g.cfg.Members.Codes(), to) {
		return Response{}, domain.JoinFieldErrors(domain.FieldError{Field: BalaiParam, Words: "is not the code of a balai that has a node"})
	}
	v.noted.Balai = to
	query := v.URL.Query()
	query.Del(BalaiParam)
	head, _ := json.Marshal(relayHead{ // of words
		Format: relayFormat, Counter: v.Caller.Partner.Code, Method: v.route.Method,
		Target: (&url.URL{Path: v.URL.Path, RawQuery: query.Encode()}).String(), Type: v.Header.Get("Content-Type"),
	})
	ctx, cancel := context.WithTimeout(v.Context(), relayPatience+time.Duration(len(v.Data)/relayBytes)*time.Second)
	defer cancel()
	return g.relays.run(ctx, func() (Response, error) {
		text, err := g.cfg.Members.Relay(ctx, to, append(head, '\n'), v.Data)
		if errors.Is(err, domain.NotFound) {
			return Response{}, domain.NotFound.Because("that balai runs a release that takes no calls of programs")
		}
		a, understood := readRelayAnswer(text)
		if err != nil || !understood {
			return Response{}, errLineDown
		}
		return a, nil
	})
}

func readRelayAnswer(text []byte) (a Response, understood bool) {
	var in relayAnswer
	if json.Unmarshal(text, &in) != nil || in.Status < 200 || in.Status > 599 || in.Status/100 == 3 {
		return a, false
	}
	a = Response{Status: in.Status, Header: http.Header{}, Body: []byte(in.Body)}
	if in.Retry != "" && strings.Trim(in.Retry, "0123456789") == "" {
		a.Header.Set("Retry-After", in.Retry)
	}
	return a, true
}

var errNotRelayed = domain.Invalid.Because("this balai does not take this message")

func readRelayed(ctx context.Context, request io.Reader) (*http.Request, domain.BalaiCode, error) {
	body := bufio.NewReaderSize(request, maxRelayHead)
	line, err := body.ReadSlice('\n')
	var head relayHead
	if err != nil || json.Unmarshal(line, &head) != nil || head.Format != relayFormat || len(head.Counter) > 8 {
		return nil, "", errNotRelayed
	}
	r, err := http.NewRequestWithContext(ctx, head.Method, head.Target, io.NopCloser(body))
	if err != nil || r.URL.Host != "" || r.URL.Query().Has(BalaiParam) { // it goes no further
		return nil, "", errNotRelayed
	}
	r.Header.Set("Content-Type", head.Type)
	return r, head.Counter, nil
}

// Hear answers a call that another balai has passed on for its central counter. The error is Invalid if that is
// no such call; a refusal of the counter is an answer.
func (g *Gateway) Hear(ctx context.Context, from domain.BalaiCode, request io.Reader) ([]byte, error) {
	r, counter, err := readRelayed(ctx, request)
	if err != nil {
		return nil, err
	}
	d := g.apiAt(r.URL.Path)
	if d == nil || !d.Relays {
		return nil, errNotRelayed
	}
	r.RemoteAddr = string(from)
	caller, refused := g.cfg.Apps.AdmitThrough(from, counter)
	out := g.answer(&visit{Call: Call{Request: r, Caller: caller}, api: d, relayed: true}, refused)
	return json.Marshal(relayAnswer{out.Status, out.Header.Get("Retry-After"), out.Body})
}

// scopeFor is what a caller needs for a route.
func scopeFor(route *Route, to domain.BalaiCode) partnerapp.Scope {
	if to != "" { // the other balai asks for that of the route
		return partnerapp.Central
	}
	return route.Scope
}
