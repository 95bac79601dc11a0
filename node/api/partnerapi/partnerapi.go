// Package partnerapi serves the REST API for the systems of districts and of the ministry: /partner/v1 at the
// public port, with its own OpenAPI document. Its types are the whole contract, and no feature's type is
// published through it. It decides nothing: package apigateway lets a program in, and the features say what it
// hears.
package partnerapi

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"serasi/node/api/apigateway"
	"serasi/node/domain"
	"serasi/node/office/publicrequest"
	"serasi/node/office/report"
	"serasi/node/office/report/national"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/partnerapp"
	"serasi/node/referrals/partnerintake"
	"serasi/node/referrals/programme"
)

// Path is where the API stands.
const Path = "/partner/v1"

// Config is what the API needs. All of it is required.
type Config struct {
	Balai     domain.BalaiCode
	Clock     func() time.Time
	Desk      *partnerintake.PartnerService
	Requests  *publicrequest.Service
	Proposals *programme.Service
	Directory func() ([]directory.Candidate, error)
	Country   func(report.Month) (national.Country, error)
}

type api struct{ Config }

// API returns the API. Routes that another feature adds at Path stand in its OpenAPI document too.
func API(cfg Config) apigateway.API {
	a := api{cfg}
	routes := append(documentRoutes(), apigateway.Route{
		Method: http.MethodGet, Path: "/program", Scope: partnerapp.AnyScope, Serve: a.program,
		Name: "getProgram", Summary: "Who you are here, what you may do, and when your token ends", Out: Program{},
	})
	for _, more := range [][]apigateway.Route{a.referralRoutes(), a.requestRoutes(), a.figureRoutes(), a.resultRoutes()} {
		routes = append(routes, more...)
	}
	return apigateway.API{Path: Path, Type: "application/json", Relays: true, StrictQuery: true, Refuse: problemOf, Routes: routes}
}

// A Program is the caller, as the balai knows it.
type Program struct {
	Balai   string    `json:"balai" doc:"Code of the balai that answers"`
	Partner string    `json:"partner" doc:"Your code there. Another balai admits a central counter as balai/partner: SRK/M00004"`
	Name    string    `json:"name"`
	Purpose string    `json:"purpose"`
	Scopes  []string  `json:"scopes"`
	Expires time.Time `json:"expires" doc:"Ask the kepala balai for a new token before then"`
}

func (a api) program(c *apigateway.Call) (apigateway.Response, error) {
	p := c.Caller
	return apigateway.Response{
		Body: Program{string(a.Balai), string(p.Partner.Code), p.Partner.Name, p.Purpose, domain.StringsOf(p.Scopes...), p.Expires},
	}, nil
}

// A Problem is the body of every error.
type Problem struct {
	Code    string         `json:"code" doc:"invalid, unknown, forbidden, not found, conflict, too many, unavailable or internal"`
	Message string         `json:"message" doc:"What to do, in English"`
	Fields  []ProblemField `json:"fields,omitempty"`
}

// A ProblemField is one faulty field.
type ProblemField struct {
	Field   string `json:"field" doc:"Dotted if it is nested: documents.0.title"`
	Message string `json:"message"`
}

func problemOf(r apigateway.Refusal) any {
	p := Problem{Code: string(r.Kind), Message: r.Words}
	for _, f := range r.FieldErrors {
		p.Fields = append(p.Fields, ProblemField{f.Field, f.Words})
	}
	return p
}

// decode reads one JSON object strictly: a misspelt field would otherwise be lost without a word.
func decode[T any](data []byte) (in T, err error) {
	d := json.NewDecoder(bytes.NewReader(data))
	d.DisallowUnknownFields()
	if err = d.Decode(&in); err == nil {
		if _, end := d.Token(); errors.Is(end, io.EOF) && utf8.Valid(data) {
			return in, nil
		}
	}
	var f domain.Checker
	wrong, isWrong := errors.AsType[*json.UnmarshalTypeError](err)
	switch {
	case isWrong && wrong.Field != "":
		f.Addf(wrong.Field, "has the wrong type; see the OpenAPI document")
	case err != nil && strings.HasPrefix(err.Error(), "json: unknown field "):
		f.Addf("body", "has a field that is not known: %s", fmt.Sprintf("%.60s", strings.TrimPrefix(err.Error(), "json: unknown field ")))
	default:
		f.Addf("body", "must be one JSON object in UTF-8, with the content of documents in base64")
	}
	return in, apigateway.WithStatus(http.StatusBadRequest, domain.JoinFieldErrors(f...))
}

// taking makes a handler of f, which gets the body.
func taking[T any](f func(*apigateway.Call, T) (apigateway.Response, error)) func(*apigateway.Call) (apigateway.Response, error) {
	return func(c *apigateway.Call) (apigateway.Response, error) {
		in, err := decode[T](c.Data)
		if err != nil {
			return apigateway.Response{}, err
		}
		return f(c, in)
	}
}

// handedIn answers 201 for what is new, and 200 for what came before.
func handedIn(c *apigateway.Call, fresh bool, a apigateway.Response) apigateway.Response {
	if fresh {
		c.Took()
		a.Status = http.StatusCreated
	}
	return a
}

const usualLimit, maxLimit = 50, 200

func limitOf(c *apigateway.Call) (int, error) {
	text := c.URL.Query().Get("limit")
	if text == "" {
		return usualLimit, nil
	}
	var f domain.Checker
	n, _ := strconv.Atoi(text)
	if n < 1 || n > maxLimit {
		f.Addf("limit", "must be 1 to %d", maxLimit)
	}
	return n, domain.JoinFieldErrors(f...)
}
