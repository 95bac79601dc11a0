package fhir

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"serasi/node/casework"
	"serasi/node/district"
	"serasi/node/doorway"
	"serasi/node/partnerapp"
)

// The media types of resources and of PATCH.
const (
	mediaType = "application/fhir+json"
	patchType = "application/json-patch+json"
)

// Config is what the door needs. All of it is required.
type Config struct {
	Desk  *district.Desk
	Balai casework.BalaiCode
	Name  string // of the balai
	Zone  *time.Location
	Clock func() time.Time
}

type door struct {
	Config
	sightings sightings
}

// Door returns the door at /fhir.
func Door(cfg Config) doorway.Door {
	d := &door{Config: cfg, sightings: sightings{seen: map[district.ID]sighting{}}}
	routes := []doorway.Route{{
		Method: http.MethodPost, MaxBody: doorway.LargeBody, Serve: d.transaction, Example: doorway.Example{Body: exampleBundle},
	}}
	for _, kind := range kinds {
		routes = append(routes, d.routesOf(kind)...)
	}
	for i := range routes {
		routes[i].Scope = partnerapp.FHIR
	}
	routes = append(routes, doorway.Route{Method: http.MethodGet, Path: "/metadata", Serve: d.metadata})
	for i := range routes {
		routes[i].Serve = inJSON(routes[i].Serve)
	}
	return doorway.Door{Path: "/fhir", Type: mediaType + "; charset=utf-8", Routes: routes, Refuse: outcomeOf}
}

func (d *door) routesOf(kind string) []doorway.Route {
	with := func(serve func(*doorway.Call, string) (doorway.Answer, error)) func(*doorway.Call) (doorway.Answer, error) {
		return func(c *doorway.Call) (doorway.Answer, error) { return serve(c, kind) }
	}
	all, one := "/"+kind, "/"+kind+"/{id}"
	routes := []doorway.Route{
		{Method: http.MethodGet, Path: one, Serve: with(d.read)},
		{Method: http.MethodGet, Path: all, Serve: with(d.search)},
		{Method: http.MethodPost, Path: all + "/_search", Serve: with(d.search), Reads: true, Example: doorway.Example{Type: "application/x-www-form-urlencoded", Body: "_id={id}"}},
	}
	if !slices.Contains(bothRequests, kind) {
		return routes
	}
	return append(routes,
		doorway.Route{Method: http.MethodPost, Path: all, Serve: with(d.create), MaxBody: doorway.LargeBody, Example: doorway.Example{Body: exampleRequests[kind]}},
		doorway.Route{Method: http.MethodPut, Path: one, Serve: with(d.update), MaxBody: maxUpdate, Example: doorway.Example{Body: fmt.Sprintf(exampleUpdate, kind)}},
		doorway.Route{Method: http.MethodPatch, Path: one, Serve: with(d.update), Example: doorway.Example{Type: patchType, Body: examplePatch}},
	)
}

// maxUpdate has room for a Task that is sent back with all the notes that it can have.
const maxUpdate = 1 << 20

// inJSON refuses whoever speaks or wants XML alone. Any other type is read as JSON, as SATUSEHAT does.
func inJSON(serve func(*doorway.Call) (doorway.Answer, error)) func(*doorway.Call) (doorway.Answer, error) {
	onlyXML := func(types string) bool {
		return strings.Contains(types, "xml") && !strings.Contains(types, "json") && !strings.Contains(types, "*/*")
	}
	return func(c *doorway.Call) (doorway.Answer, error) {
		refusal := casework.Invalid.Because("this door speaks JSON only")
		switch {
		case len(c.Data) > 0 && onlyXML(c.Header.Get("Content-Type")):
			return doorway.Answer{}, doorway.WithStatus(http.StatusUnsupportedMediaType, refusal)
		case onlyXML(cmp.Or(c.URL.Query().Get("_format"), c.Header.Get("Accept"))):
			return doorway.Answer{}, doorway.WithStatus(http.StatusNotAcceptable, refusal)
		}
		return serve(c)
	}
}

func (d *door) us() balai { return balai{d.Balai, d.Name} }

func (d *door) heard(r district.InboundReferral, us balai) heard {
	return heard{InboundReferral: r, labels: r.Labels(), sighting: d.sightings.of(r, d.Clock()), us: us}
}

func (d *door) metadata(c *doorway.Call) (doorway.Answer, error) {
	return doorway.Answer{Body: statement(d.us(), c.Base)}, nil
}

// get returns the referral of the address.
func (d *door) get(c *doorway.Call) (heard, error) {
	if err := d.Desk.KnowsNews(); err != nil {
		return heard{}, err
	}
	r, err := d.Desk.Get(c.Context(), c.Caller.Agent, district.ID(c.PathValue("id")))
	if err != nil {
		return heard{}, err
	}
	return d.heard(r, d.us()), nil
}

func tell(c *doorway.Call, h heard, kind string) doorway.Answer {
	c.Gave(h.InboundReferral)
	return doorway.Answer{Body: h.as(kind), Header: http.Header{"Etag": {h.etag()}, "Last-Modified": {h.changed.UTC().Format(http.TimeFormat)}}}
}

// namesVersion reports whether a header with entity tags has that of h.
func namesVersion(tags string, h heard) bool {
	return tags == "*" || strings.Contains(tags, `"`+h.version+`"`)
}

func (d *door) read(c *doorway.Call, kind string) (doorway.Answer, error) {
	h, err := d.get(c)
	if err != nil {
		return doorway.Answer{}, err
	}
	out := tell(c, h, kind)
	if namesVersion(c.Header.Get("If-None-Match"), h) {
		out.Status, out.Body = http.StatusNotModified, nil
	}
	return out, nil
}

func (d *door) search(c *doorway.Call, kind string) (doorway.Answer, error) {
	query, err := url.ParseQuery(c.URL.RawQuery + "&" + strings.TrimSpace(string(c.Data)))
	if err != nil { // its words repeat the query
		return doorway.Answer{}, badRequest(casework.Invalid.Because("the query is not written as the fields of a form"))
	}
	s, err := readSearch(kind, query, d.Zone)
	if err != nil {
		return doorway.Answer{}, err
	}
	if s.unknown && strings.Contains(c.Header.Get("Prefer"), "handling=strict") {
		return doorway.Answer{}, badRequest(errUnknownParameter)
	}
	var page casework.Page[heard]
	total, us := 0, d.us()
	given, err := d.Desk.Find(c.Context(), c.Caller.Agent, s.mayMatch, func(list []district.InboundReferral) (given []district.InboundReferral, err error) {
		all := make([]heard, len(list))
		for i, r := range list {
			all[i] = d.heard(r, us)
		}
		page, total, err = s.cut(all)
		for _, h := range page.Items {
			given = append(given, h.InboundReferral)
		}
		return given, err
	})
	if err != nil {
		return doorway.Answer{}, err
	}
	c.Gave(given...)
	return doorway.Answer{Body: s.answer(page, total, c.Base)}, nil
}

// take makes a referral of what has arrived, or adds it to the one that it follows.
func (d *door) take(c *doorway.Call, read func(element) (*bundle, error)) (a *arrival, h heard, fresh bool, err error) {
	root, err := decode(c.Data)
	if err != nil {
		return nil, h, false, err
	}
	b, err := read(root)
	if err != nil {
		return nil, h, false, err
	}
	us := d.us()
	if a, err = readArrival(b, us, casework.DayOf(d.Clock().In(d.Zone))); err != nil {
		return nil, h, false, err
	}
	r, fresh, err := d.file(c, a)
	if err == nil && !fresh {
		err = d.Desk.KnowsNews()
	}
	if err != nil {
		return nil, h, false, err
	}
	if fresh {
		c.Took()
	}
	return a, d.heard(r, us), fresh, nil
}

func (d *door) file(c *doorway.Call, a *arrival) (r district.InboundReferral, fresh bool, err error) {
	if id := a.approved(); id != "" {
		if err = d.Desk.KnowsNews(); err == nil {
			r, err = d.Desk.Get(c.Context(), c.Caller.Agent, id)
		}
		samePerson := r.NIK == "" || a.text.NIK == "" || r.NIK == a.text.NIK
		if err == nil && r.Labels()[codeLabel] == asksApproval && samePerson {
			return d.Desk.AddTo(c.Context(), c.Caller.Agent, id, a.addition())
		}
		if err != nil && !errors.Is(err, casework.NotFound) {
			return r, false, err
		}
	}
	in, err := a.delivery()
	if err != nil {
		return r, false, err
	}
	return d.Desk.HandIn(c.Context(), c.Caller.Agent, in)
}

func statusOf(fresh bool) int {
	if fresh {
		return http.StatusCreated
	}
	return http.StatusOK
}

func (d *door) transaction(c *doorway.Call) (doorway.Answer, error) {
	a, h, fresh, err := d.take(c, readBundle)
	if err != nil {
		return doorway.Answer{}, err
	}
	c.Gave(h.InboundReferral)
	out := &sentBundle{head: head{ResourceType: "Bundle"}, Type: "transaction-response"}
	given := map[string]bool{} // several requests of one person are one here, and no address may stand twice in a Bundle
	for _, e := range a.entries {
		sent := sentEntry{Response: response{Status: "200 OK"}}
		if address := h.to(e.kind).Reference; e.fate == served {
			status := statusOf(fresh)
			sent.Response = response{Status: fmt.Sprint(status, " ", http.StatusText(status)), Location: address, ETag: h.etag(), LastModified: instant(h.changed)}
			if !given[e.kind] && !strings.Contains(c.Header.Get("Prefer"), "return=minimal") {
				sent.FullURL, sent.Resource, given[e.kind] = c.Base+"/"+address, h.as(e.kind), true
			}
		}
		sent.Response.Outcome = a.outcomeOf(e)
		out.Entry = append(out.Entry, sent)
	}
	return doorway.Answer{Body: out}, nil
}

func (d *door) create(c *doorway.Call, kind string) (doorway.Answer, error) {
	_, h, fresh, err := d.take(c, func(root element) (*bundle, error) { return readAlone(root, kind, c.Header.Get("If-None-Exist")) })
	if err != nil {
		return doorway.Answer{}, err
	}
	out := tell(c, h, kind)
	out.Status = statusOf(fresh)
	out.Header.Set("Location", c.Base+"/"+h.to(kind).Reference)
	return out, nil
}

// update serves PUT and PATCH.
func (d *door) update(c *doorway.Call, kind string) (doorway.Answer, error) {
	h, err := d.get(c)
	if err != nil {
		return doorway.Answer{}, err
	}
	if tags := c.Header.Get("If-Match"); tags != "" && !namesVersion(tags, h) {
		return doorway.Answer{}, errChanged
	}
	want, err := readChange(c.Method, c.Data, h, kind)
	if err == nil {
		err = d.apply(c, want, h)
	}
	if err == nil {
		h, err = d.get(c)
	}
	if err != nil {
		return doorway.Answer{}, err
	}
	return tell(c, h, kind), nil
}

// apply writes first, because a referral that was withdrawn takes no more words. No reason stands in the way of cancelling.
func (d *door) apply(c *doorway.Call, want change, h heard) error {
	more := want.news(h)
	if want.cancels() {
		more.Text = shortened(more.Text, district.MaxText)
	}
	if more.Text != "" && (h.TakesMessages() || !want.cancels()) {
		_, fresh, err := d.Desk.AddTo(c.Context(), c.Caller.Agent, h.ID, more)
		if err != nil && !(want.cancels() && errors.Is(err, casework.Conflict)) {
			return err
		}
		if fresh {
			c.Took()
		}
	}
	if !want.cancels() {
		return nil
	}
	return d.Desk.Withdraw(c.Context(), c.Caller.Agent, h.ID)
}
