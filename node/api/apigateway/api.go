package apigateway

import (
	"errors"
	"net/http"

	"serasi/node/domain"
	"serasi/node/referrals/partnerapp"
	"serasi/node/referrals/partnerintake"
)

// An API is one standard's way in.
type API struct {
	Path   string // "/fhir"
	Type   string // media type of its answers
	Routes []Route
	Refuse func(Refusal) any // the body of an error
	Relays bool              // a central counter may name another balai, in the query parameter "balai"

	// StrictQuery refuses a parameter that the route does not list in Query.
	StrictQuery bool
	// Credential finds the token of a request that has no bearer token. It must leave the body readable. It may be nil.
	Credential func(*http.Request) string
}

// A Route is one thing that an API answers.
type Route struct {
	Method  string
	Path    string           // below that of the API, as for http.ServeMux; "" is the API itself
	Scope   partnerapp.Scope // "": anybody may, while the API is on
	MaxBody int64            // bytes; 0: UsualBody
	Reads   bool             // it changes nothing although it is no GET, such as a search
	Serve   func(*Call) (Response, error)
	Example Example

	// For an API that has an OpenAPI document.
	Name, Summary string
	Creates       bool // it answers 201, and 200 to the same message again
	Query         []Param
	In, Out       any // a value of the type of each body, or nil
}

// Sizes of bodies, in bytes.
const (
	UsualBody = 64 << 10
	LargeBody = 15 << 20 // has room for partnerintake.MaxDocumentBytes in base64
)

// A Param is a parameter of a query.
type Param struct{ Name, Doc string }

// An Example is a valid call of a route, for the tests that try all of them. In its texts {id}, {uuid} and
// {number} stand for a referral that the program has handed in, {request} for a request of its own, {letter} and
// {case} for a proposal that went to its partner, and {new} for a number that it has not used.
type Example struct {
	Path string // below that of the API, with its query; "": that of the route
	Type string // of the body; "": that of the API
	Body string
}

// A Call is a request that the gateway has let in. Its body has been read.
type Call struct {
	*http.Request
	Caller partnerapp.Caller // zero if it came without a token
	Data   []byte            // the body
	Base   string            // the address of the API: https://layanan.example.go.id/fhir
	Routes []Route           // all of the API

	given partnerapp.Given
}

// Gave counts, for the head's page, what an answer tells of referrals.
func (c *Call) Gave(list ...partnerintake.InboundReferral) {
	for _, r := range list {
		c.Told(r.Hears && r.State != partnerintake.Sent)
	}
}

// Told is Gave for anything else about a person: news, or only that it has reached the balai.
func (c *Call) Told(news bool) {
	if news {
		c.given.News++
	} else {
		c.given.Receipts++
	}
}

// Took counts something new that the program has handed in.
func (c *Call) Took() { c.given.HandedIn++ }

// A Response is what a route says.
type Response struct {
	Status int // 0: 200
	Header http.Header
	Body   any // []byte as it is, nil as nothing, all else as JSON
}

// A Refusal is an error as a program may know it.
type Refusal struct {
	Status      int
	Kind        domain.ErrorKind
	Words       string
	FieldErrors []domain.FieldError
}

type statusError struct {
	error
	status int
}

func (e statusError) Unwrap() error { return e.error }

// WithStatus answers err with another status than that of its kind, such as 400, 412 or 415. The words of an error
// and the names of its fields stand on the head's page, so only the words of a fault may repeat what was sent.
func WithStatus(status int, err error) error { return statusError{err, status} }

func refusalOf(err error) Refusal {
	r := Refusal{FieldErrors: domain.FieldErrors(err)}
	r.Kind, r.Words = domain.Explain(err)
	if r.Status = r.Kind.HTTPStatus(); r.Kind == domain.Internal {
		r.Words = "something went wrong at the balai; send the same message again later"
	}
	if own, ok := errors.AsType[statusError](err); ok {
		r.Status = own.status
	}
	return r
}
