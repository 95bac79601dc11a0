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

// Config is what the door needs. All of it is required.
type Config struct {
	Desk  *partnerintake.Desk
	Balai domain.BalaiCode
	Name  func(domain.BalaiCode) string
	Zone  *time.Location
	Clock func() time.Time
}

type door struct {
	Config
	sightings sightings
}

// Door returns the door at /fhir.
func Door(cfg Config) apigateway.Door {
	d := &door{Config: cfg, sightings: sightings{seen: map[partnerintake.ID]sighting{}}}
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
	return apigateway.Door{Path: "/fhir", Type: mediaType + "; charset=utf-8", Routes: routes, Refuse: outcomeOf}
}

func (d *door) routesOf(kind string) []apigateway.Route {
	with := func(serve func(*apigateway.Call, string) (apigateway.Answer, error)) func(*apigateway.Call) (apigateway.Answer, error) {
		return func(c *apigateway.Call) (apigateway.Answer, error) { return serve(c, kind) }
	}
	all, one := "/"+kind, "/"+kind+"/{id}"
	routes := []apigateway.Route{
		{Method: http.MethodGet, Path: one, Serve: with(d.read)},
		{Method: http.MethodGet, Path: all, Serve: with(d.search)},
		{Method: http.MethodPost, Path: all + "/_search", Serve: with(d.search), Reads: true, Example: apigateway.Example{Type: "application/x-www-form-urlencoded", Body: "_id={id}"}},
	}
	if !slices.Contains(bothRequests, kind) {
		return routes
	}
	return append(routes,
		apigateway.Route{Method: http.MethodPost, Path: all, Serve: with(d.writeOne), MaxBody: apigateway.LargeBody, Example: apigateway.Example{Body: exampleRequests[kind]}},
		apigateway.Route{Method: http.MethodPut, Path: one, Serve: with(d.writeOne), MaxBody: maxUpdate, Example: apigateway.Example{Body: fmt.Sprintf(exampleUpdate, kind)}},
		apigateway.Route{Method: http.MethodPatch, Path: one, Serve: with(d.writeOne), Example: apigateway.Example{Type: patchType, Body: examplePatch}},
	)
}

// maxUpdate has room for a Task that is sent back with all the notes that it can have.
const maxUpdate = 1 << 20

// inJSON refuses whoever speaks or wants XML alone. Any other type is read as JSON, as SATUSEHAT does.
func inJSON(serve func(*apigateway.Call) (apigateway.Answer, error)) func(*apigateway.Call) (apigateway.Answer, error) {
	onlyXML := func(types string) bool {
		return strings.Contains(types, "xml") && !strings.Contains(types, "json") && !strings.Contains(types, "*/*")
	}
	return func(c *apigateway.Call) (apigateway.Answer, error) {
		refusal := domain.Invalid.Because("this API supports only JSON")
		switch {
		case len(c.Data) > 0 && onlyXML(c.Header.Get("Content-Type")):
			return apigateway.Answer{}, apigateway.WithStatus(http.StatusUnsupportedMediaType, refusal)
		case onlyXML(cmp.Or(c.URL.Query().Get("_format"), c.Header.Get("Accept"))):
			return apigateway.Answer{}, apigateway.WithStatus(http.StatusNotAcceptable, refusal)
		}
		return serve(c)
	}
}

func (d *door) us() balai { return balai{d.Balai, d.Name(d.Balai)} }

func (d *door) heard(r partnerintake.InboundReferral, us balai) heard {
	return heard{InboundReferral: r, labels: r.Labels(), sighting: d.sightings.of(r, d.Clock()), us: us}
}

func (d *door) metadata(c *apigateway.Call) (apigateway.Answer, error) {
	return apigateway.Answer{Body: statement(d.us(), c.Base, c.Routes)}, nil
}

func (d *door) get(c *apigateway.Call, id partnerintake.ID) (heard, error) {
	if err := d.Desk.KnowsNews(); err != nil {
		return heard{}, err
	}
	r, err := d.Desk.Get(c.Context(), c.Caller.Agent, id)
	if err != nil {
		return heard{}, err
	}
	return d.heard(r, d.us()), nil
}

func tell(c *apigateway.Call, h heard, kind string) apigateway.Answer {
	c.Gave(h.InboundReferral)
	return apigateway.Answer{Body: h.as(kind), Header: http.Header{"Etag": {h.etag()}, "Last-Modified": {h.changed.UTC().Format(http.TimeFormat)}}}
}

// namesVersion reports whether a header with entity tags has that of h.
func namesVersion(tags string, h heard) bool {
	return tags == "*" || strings.Contains(tags, `"`+h.version+`"`)
}

func (d *door) read(c *apigateway.Call, kind string) (apigateway.Answer, error) {
	h, err := d.get(c, partnerintake.ID(c.PathValue("id")))
	if err := cmp.Or(c.CheckQuery("_include", "_revinclude"), err); err != nil {
		return apigateway.Answer{}, err
	}
	out := tell(c, h, kind)
	if namesVersion(c.Header.Get("If-None-Match"), h) {
		out.Status, out.Body = http.StatusNotModified, nil
	}
	return out, nil
}

func (d *door) search(c *apigateway.Call, kind string) (apigateway.Answer, error) {
	s, err := parseSearch(kind, c.URL.RawQuery+"&"+strings.TrimSpace(string(c.Data)), d.Zone)
	if err != nil {
		return apigateway.Answer{}, err
	}
	if c.Prefers("handling=strict") {
		s.unapplied = append(s.unapplied, s.ignored...)
	}
	if len(s.unapplied) > 0 && !c.Lenient() {
		return apigateway.Answer{}, apigateway.Unapplied(s.unapplied...)
	}
	page, total, err := d.find(c, s)
	if err != nil {
		return apigateway.Answer{}, err
	}
	for _, h := range page.Items {
		c.Gave(h.InboundReferral)
	}
	return apigateway.Answer{Body: s.answer(page, total, c.Base)}, nil
}

func (d *door) find(c *apigateway.Call, s *search) (page domain.Page[heard], total int, err error) {
	pick := func(list []partnerintake.InboundReferral) (given []partnerintake.InboundReferral, err error) {
		all := make([]heard, len(list))
		for i, r := range list {
			all[i] = d.heard(r, d.us())
		}
		page, total, err = s.cut(all)
		for _, h := range page.Items {
			given = append(given, h.InboundReferral)
		}
		return given, err
	}
	_, err = d.Desk.Find(c.Context(), c.Caller.Agent, s.mayMatch, pick)
	return page, total, err
}

// write reads the body of any write as a bundle, and receives it. Kind is empty for a transaction.
func (d *door) write(c *apigateway.Call, kind string) (receipt, error) {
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
		b, err = d.readUpdate(c, root, kind)
	}
	if err != nil {
		return receipt{}, err
	}
	return d.receive(c, b)
}

func (d *door) readUpdate(c *apigateway.Call, root element, kind string) (*bundle, error) {
	h, err := d.get(c, partnerintake.ID(c.PathValue("id")))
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

func (d *door) transaction(c *apigateway.Call) (apigateway.Answer, error) {
	a, err := d.write(c, "")
	if err != nil {
		return apigateway.Answer{}, err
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
	return apigateway.Answer{Body: out}, nil
}

// writeOne serves POST, PUT and PATCH of one resource.
func (d *door) writeOne(c *apigateway.Call, kind string) (apigateway.Answer, error) {
	done, err := d.write(c, kind)
	if err != nil {
		return apigateway.Answer{}, err
	}
	out := tell(c, done.referral, kind)
	out.Status = done.status
	if c.Method == http.MethodPost {
		out.Header.Set("Location", c.Base+"/"+done.referral.to(kind).Reference)
	}
	return out, nil
}
