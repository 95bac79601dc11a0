package fhir

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"serasi/node/api/apigateway"
	"serasi/node/domain"
	"serasi/node/referrals/partnerapp"
	"serasi/node/referrals/partnerintake"
)

// The media types of resources and of PATCH.
const (
	mediaType = "application/fhir+json"
	patchType = "application/json-patch+json"
)

// Config is what the API needs. All of it is required.
type Config struct {
	Desk  *partnerintake.PartnerService
	Balai domain.BalaiCode
	Name  func(domain.BalaiCode) string
	Zone  *time.Location
	Clock func() time.Time
}

type server struct {
	Config
	sightings sightings
}

// API returns the API at /fhir.
func API(cfg Config) apigateway.API {
	d := &server{Config: cfg, sightings: sightings{seen: map[partnerintake.ID]sighting{}}}
	routes := []apigateway.Route{{
		Method: http.MethodPost, MaxBody: apigateway.LargeBody, Serve: d.transaction, Example: apigateway.Example{Body: exampleBundle},
	}}
	for _, kind := range kinds {
		routes = append(routes, d.routesOf(kind)...)
	}
	for i := range routes {
		routes[i].Scope = partnerapp.FHIR
	}
	routes = append(routes, apigateway.Route{Method: http.MethodGet, Path: "/metadata", Serve: d.metadata})
	for i := range routes {
		routes[i].Serve = inJSON(routes[i].Serve)
	}
	return apigateway.API{Path: "/fhir", Type: mediaType + "; charset=utf-8", Routes: routes, Refuse: outcomeOf}
}

func (srv *server) routesOf(kind string) []apigateway.Route {
	with := func(serve func(*apigateway.Call, string) (apigateway.Response, error)) func(*apigateway.Call) (apigateway.Response, error) {
		return func(c *apigateway.Call) (apigateway.Response, error) { return serve(c, kind) }
	}
	all, one := "/"+kind, "/"+kind+"/{id}"
	routes := []apigateway.Route{
		{Method: http.MethodGet, Path: one, Serve: with(srv.read)},
		{Method: http.MethodGet, Path: all, Serve: with(srv.search)},
		{
			Method: http.MethodPost, Path: all + "/_search", Serve: with(srv.search), Reads: true,
			Example: apigateway.Example{Type: "application/x-www-form-urlencoded", Body: "_id={id}"},
		},
	}
	if !slices.Contains(bothRequests, kind) {
		return routes
	}
	return append(routes,
		apigateway.Route{
			Method: http.MethodPost, Path: all, Serve: with(srv.writeOne), MaxBody: apigateway.LargeBody,
			Example: apigateway.Example{Body: exampleRequests[kind]},
		},
		apigateway.Route{
			Method: http.MethodPut, Path: one, Serve: with(srv.writeOne), MaxBody: maxUpdate,
			Example: apigateway.Example{Body: fmt.Sprintf(exampleUpdate, kind)},
		},
		apigateway.Route{
			Method: http.MethodPatch, Path: one, Serve: with(srv.writeOne), Example: apigateway.Example{Type: patchType, Body: examplePatch},
		},
	)
}

// maxUpdate has room for a Task that is sent back with all the notes that it can have.
const maxUpdate = 1 << 20

// inJSON refuses whoever speaks or wants XML alone. Any other type is read as JSON, as SATUSEHAT does.
func inJSON(serve func(*apigateway.Call) (apigateway.Response, error)) func(*apigateway.Call) (apigateway.Response, error) {
	onlyXML := func(types string) bool {
		return strings.Contains(types, "xml") && !strings.Contains(types, "json") && !strings.Contains(types, "*/*")
	}
	return func(c *apigateway.Call) (apigateway.Response, error) {
		refusal := domain.Invalid.Because("this API supports only JSON")
		switch {
		case len(c.Data) > 0 && onlyXML(c.Header.Get("Content-Type")):
			return apigateway.Response{}, apigateway.WithStatus(http.StatusUnsupportedMediaType, refusal)
		case onlyXML(cmp.Or(c.URL.Query().Get("_format"), c.Header.Get("Accept"))):
			return apigateway.Response{}, apigateway.WithStatus(http.StatusNotAcceptable, refusal)
		}
		return serve(c)
	}
}

func (srv *server) us() balai { return balai{srv.Balai, srv.Name(srv.Balai)} }

func (srv *server) heard(r partnerintake.InboundReferral, us balai) heard {
	return heard{InboundReferral: r, labels: r.Labels(), sighting: srv.sightings.of(r, srv.Clock()), us: us}
}

func (srv *server) metadata(c *apigateway.Call) (apigateway.Response, error) {
	return apigateway.Response{Body: statement(srv.us(), c.Base, c.Routes)}, nil
}

func (srv *server) get(c *apigateway.Call, id partnerintake.ID) (heard, error) {
	if err := srv.Desk.KnowsNews(); err != nil {
		return heard{}, err
	}
	r, err := srv.Desk.Get(c.Context(), c.Caller.Agent, id)
	if err != nil {
		return heard{}, err
	}
	return srv.heard(r, srv.us()), nil
}

func tell(c *apigateway.Call, h heard, kind string) apigateway.Response {
	c.Gave(h.InboundReferral)
	return apigateway.Response{
		Body: h.as(kind), Header: http.Header{"Etag": {h.etag()}, "Last-Modified": {h.changed.UTC().Format(http.TimeFormat)}},
	}
}

// namesVersion reports whether a header with entity tags has that of h.
func namesVersion(tags string, h heard) bool {
	return tags == "*" || strings.Contains(tags, `"`+h.version+`"`)
}

func (srv *server) read(c *apigateway.Call, kind string) (apigateway.Response, error) {
	h, err := srv.get(c, partnerintake.ID(c.PathValue("id")))
	if err := cmp.Or(c.CheckQuery("_include", "_revinclude"), err); err != nil {
		return apigateway.Response{}, err
	}
	out := tell(c, h, kind)
	if namesVersion(c.Header.Get("If-None-Match"), h) {
		out.Status, out.Body = http.StatusNotModified, nil
	}
	return out, nil
}

func (srv *server) search(c *apigateway.Call, kind string) (apigateway.Response, error) {
	s, err := parseSearch(kind, c.URL.RawQuery+"&"+strings.TrimSpace(string(c.Data)), srv.Zone)
	if err != nil {
		return apigateway.Response{}, err
	}
	if c.Prefers("handling=strict") {
		s.unapplied = append(s.unapplied, s.ignored...)
	}
	if len(s.unapplied) > 0 && !c.Lenient() {
		return apigateway.Response{}, apigateway.Unapplied(s.unapplied...)
	}
	page, total, err := srv.find(c, s)
	if err != nil {
		return apigateway.Response{}, err
	}
	for _, h := range page.Items {
		c.Gave(h.InboundReferral)
	}
	return apigateway.Response{Body: s.answer(page, total, c.Base)}, nil
}

func (srv *server) find(c *apigateway.Call, s *search) (page domain.Page[heard], total int, err error) {
	pick := func(list []partnerintake.InboundReferral) (given []partnerintake.InboundReferral, err error) {
		all := make([]heard, len(list))
		for i, r := range list {
			all[i] = srv.heard(r, srv.us())
		}
		page, total, err = s.cut(all)
		for _, h := range page.Items {
			given = append(given, h.InboundReferral)
		}
		return given, err
	}
	_, err = srv.Desk.Find(c.Context(), c.Caller.Agent, s.mayMatch, pick)
	return page, total, err
}

// write reads the body of any write as a bundle, and receives it. Kind is empty for a transaction.
func (srv *server) write(c *apigateway.Call, kind string) (receipt, error) {
	root, err := decode(c.Data)
	if err := cmp.Or(c.CheckQuery(), err); err != nil {
		return receipt{}, err
	}
	var b *bundle
	switch {
	case kind == "":
		b, err = readBundle(root)
	case c.Method == http.MethodPost:
		b, err = readAlone(root, kind, object{"ifNoneExist": c.Header.Get("If-None-Exist")})
	default:
		b, err = srv.readUpdate(c, root, kind)
	}
	if err != nil {
		return receipt{}, err
	}
	return srv.receive(c, b)
}

func (srv *server) readUpdate(c *apigateway.Call, root element, kind string) (*bundle, error) {
	h, err := srv.get(c, partnerintake.ID(c.PathValue("id")))
	if err != nil {
		return nil, err
	}
	request := object{"method": http.MethodPut, "url": h.to(kind).Reference, "ifMatch": c.Header.Get("If-Match")}
	if c.Method == http.MethodPatch {
		return readPatch(root, h, kind, request)
	}
	if root.text("id") != string(h.ID) {
		return nil, errOtherID
	}
	return readAlone(root, kind, request)
}

func (srv *server) transaction(c *apigateway.Call) (apigateway.Response, error) {
	a, err := srv.write(c, "")
	if err != nil {
		return apigateway.Response{}, err
	}
	h, status := a.referral, a.status
	c.Gave(h.InboundReferral)
	out := &sentBundle{head: head{ResourceType: "Bundle"}, Type: "transaction-response"}
	given := map[string]bool{} // several requests of one person are one here, and no address may stand twice in a Bundle
	for _, e := range a.entries {
		sent := sentEntry{Response: response{Status: "200 OK"}}
		if address := h.to(e.kind).Reference; e.fate == served {
			sent.Response = response{Status: fmt.Sprint(status, " ", http.StatusText(status)), Location: address, ETag: h.etag(), LastModified: instant(h.changed)}
			if !given[e.kind] && !strings.Contains(c.Header.Get("Prefer"), "return=minimal") {
				sent.FullURL, sent.Resource, given[e.kind] = c.Base+"/"+address, h.as(e.kind), true
			}
		}
		sent.Response.Outcome = a.outcomeOf(e)
		out.Entry = append(out.Entry, sent)
	}
	return apigateway.Response{Body: out}, nil
}

// writeOne serves POST, PUT and PATCH of one resource.
func (srv *server) writeOne(c *apigateway.Call, kind string) (apigateway.Response, error) {
	done, err := srv.write(c, kind)
	if err != nil {
		return apigateway.Response{}, err
	}
	out := tell(c, done.referral, kind)
	out.Status = done.status
	if c.Method == http.MethodPost {
		out.Header.Set("Location", c.Base+"/"+done.referral.to(kind).Reference)
	}
	return out, nil
}
