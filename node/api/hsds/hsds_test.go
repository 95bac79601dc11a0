package hsds_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/api/apigateway"
	"serasi/node/api/hsds"
	"serasi/node/domain"
	"serasi/node/referrals/directory"
)

var (
	now     = time.Date(2026, 8, 17, 3, 0, 0, 0, time.UTC)
	counted = now.AddDate(0, 0, -9)
)

// country has a balai that has said everything, one that has said little, and one without a node.
func country() []directory.Candidate {
	check := directory.SiteCheck{SiteReport: directory.SiteReport{Site: "Gedung utama", Day: "2026-03-01", Remark: "diperiksa Pak Wagiman", Findings: []directory.SiteFinding{
		{Item: "ramp", Condition: directory.Good}, {Item: "toilet", Condition: directory.NeedsRepair}, {Item: "parkir", Condition: directory.Absent},
	}}}
	return []directory.Candidate{
		{Connected: true, Described: true, Profile: directory.Profile{
			Code: "SRK", Name: "Sentra Soeharso", Region: "33.72", Areas: []string{"33", "34.04"}, Sites: []string{"Bengkel Manahan"},
			Earlier:  []directory.OldName{{Name: "BBRSPDF"}},
			Clusters: []string{"disabilitas"}, Components: []string{"K1", "K5"}, Capabilities: []string{"braille", "hidroterapi"},
			Places:   []directory.Places{{Name: "Melati", Sex: "P", AgeMin: 6, AgeMax: 17, Total: 20, Free: 3}, {Name: "melati", Total: 4}},
			PlacesAt: counted, Updated: now.AddDate(0, -1, 0),
			Address: "Jalan Contoh 1", Postcode: "57126", Latitude: -7.55, Longitude: 110.85, Phone: "000-0001", Opening: "setiap hari", Asks: "KTP, boleh menyusul",
			Registers: directory.Registers{
				Workshop:     []directory.WorkshopQueue{{Device: "kursi_roda", Waiting: 1, Days: 7}},
				Courses:      []directory.OpenCourse{{Name: "Menjahit dasar", Trade: "menjahit", From: "2026-09-01", Until: "2026-12-01"}},
				SiteChecks:   []directory.SiteCheck{check},
				Institutions: []directory.Institution{{Name: "LKS Bu Wagiman"}},
			},
		}},
		{Connected: true, Described: true, Profile: directory.Profile{
			Code: "GWA", Name: "Sentra Gau Mabaji", Region: "73.06", Address: "Jalan Contoh 3", Opening: "pagi", Clusters: []string{"lansia"},
			Places: []directory.Places{{Name: "Wisma", Total: 8, Free: 8}},
		}},
		{Location: "Medan", Region: "12", Profile: directory.Profile{Name: "Sentra Insyaf", Region: "12"}},
	}
}

type world struct {
	t   testing.TB
	api apigateway.API
	now time.Time
	all []directory.Candidate
}

func newWorld(t testing.TB) *world {
	w := &world{t: t, now: now, all: country()}
	w.api = hsds.API(hsds.Config{
		Balai: "SRK", Clock: func() time.Time { return w.now },
		Roll: func() ([]directory.Candidate, error) { return w.all, nil },
		Name: func(_, code string) string { return code },
	})
	return w
}

// try calls the route of a path, as the gateway does.
func (w *world) try(path, query string) ([]byte, error) {
	r := &http.Request{Method: http.MethodGet, URL: &url.URL{RawQuery: query}}
	if list, id, one := strings.Cut(strings.TrimPrefix(path, "/"), "/"); one {
		path = "/" + list + "/{uuid}"
		r.SetPathValue("uuid", id)
	}
	route, _ := domain.First(w.api.Routes, func(r apigateway.Route) bool { return r.Path == path })
	a, err := route.Serve(&apigateway.Call{Request: r})
	if err != nil {
		return nil, err
	}
	return json.Marshal(a.Body)
}

// An object is JSON, read by paths such as "contents.0.name".
type object struct{ any }

func (w *world) get(address string) (o object) {
	w.t.Helper()
	path, query, _ := strings.Cut(address, "?")
	body, err := w.try(path, query)
	if err != nil || json.Unmarshal(body, &o.any) != nil {
		w.t.Fatalf("%s: %v", address, err)
	}
	return o
}

func (o object) at(path string) object {
	for step := range strings.SplitSeq(path, ".") {
		fields, _ := o.any.(map[string]any)
		next := fields[step]
		for i, item := range o.items() {
			if fmt.Sprint(i) == step {
				next = item.any
			}
		}
		o.any = next
	}
	return o
}

func (o object) items() (all []object) {
	list, _ := o.any.([]any)
	for _, item := range list {
		all = append(all, object{item})
	}
	return all
}

func (o object) String() string { return fmt.Sprint(o.any) }

const absent = "<nil>"

func (w *world) want(o object, fields map[string]string) {
	w.t.Helper()
	for path, want := range fields {
		if got := o.at(path).String(); got != want {
			w.t.Errorf("%s is %q, want %q", path, got, want)
		}
	}
}

func (w *world) first(list, search string) object {
	return w.get(list + "/" + w.get(list+"?search="+search).at("contents.0.id").String())
}

func TestABalaiHasItsAddressAndItsAccess(t *testing.T) {
	w := newWorld(t)
	w.want(w.first("/organizations", "bbrspdf"), map[string]string{
		"id":             "3add252b-4577-57fe-8c29-e4c71f577543", // readers keep it
		"alternate_name": "BBRSPDF", "organization_identifiers.0.identifier": "SRK", "phones.0.number": "000-0001",
		"locations.0.latitude": "-7.55", "locations.0.addresses.0.address_1": "Jalan Contoh 1", "locations.0.addresses.0.city": "Kota Surakarta",
		"locations.0.addresses.0.state_province": "Jawa Tengah", "locations.0.addresses.0.postal_code": "57126", "locations.0.addresses.0.country": "ID",
		"locations.0.accessibility.0.description": "ramp", "locations.0.accessibility.1.description": "toilet (perlu perbaikan)", "locations.0.accessibility.2": absent,
		"locations.1.name": "Bengkel Manahan", "locations.1.addresses": absent, "services.0.phones": absent,
	})
	w.want(w.first("/organizations", "gowa"), map[string]string{ // half an address is none
		"locations.0.addresses": absent, "locations.0.latitude": absent, "locations.0.description": "Jalan Contoh 3, Kabupaten Gowa",
	})
	w.want(w.first("/services", "medan"), map[string]string{"organization.name": "Sentra Insyaf", "capacities": absent, "last_modified": absent})
}

func TestFreePlacesHaveTheirTrueDate(t *testing.T) {
	w := newWorld(t)
	w.want(w.first("/services", "melati"), map[string]string{
		"capacities.0.available": "3", "capacities.0.maximum": "20", "capacities.0.updated": "2026-08-08T03:00:00Z", "last_modified": "2026-08-08T03:00:00Z",
		"description": "3 dari 20 tempat tidur kosong saat dihitung pada 2026-08-08 10.00 WIB.",
		"minimum_age": "6", "maximum_age": "17", "attributes.1.taxonomy_term.code": "P", "schedules.0.timezone": "7",
		"application_process": "KTP, boleh menyusul", "service_areas.1.name": "Kabupaten Sleman",
	})
	w.want(w.first("/services", "wisma"), map[string]string{"capacities": absent, "description": absent, "schedules.0.timezone": "8"}) // never counted

	w.all[0].Profile.Places[0].Free = 2
	w.now = now.Add(time.Minute)
	w.want(w.first("/services", "melati"), map[string]string{"capacities.0.available": "2"})
}

func TestFiltersAddUp(t *testing.T) {
	w := newWorld(t)
	id := func(list, search string) string { return w.first(list, search).at("id").String() }
	devices, srk := id("/taxonomy_terms", "alat_bantu"), id("/organizations", "srk")
	for address, want := range map[string]int{
		"/services":                                                          10,
		"/services?organization_id=" + srk:                                   7,
		"/services?taxonomy_term_id=" + devices:                              2, // the balai as a whole, and its workshop
		"/services?search=gowa&taxonomy_term_id=" + devices:                  0,
		"/services?taxonomy_id=" + id("/taxonomies", "kelamin"):              1,
		"/services?modified_after=2026-08-08T10:00:00+07:00":                 2,
		"/services?modified_after=2026-08-09":                                0,
		"/services?search=MELATI+surakarta":                                  2,
		"/service_at_locations?postcode=57126":                               7,
		"/organizations?taxonomy_term_id=" + id("/taxonomy_terms", "lansia"): 1,
		"/organizations?search=hidroterapi":                                  1,
		"/taxonomy_terms?parent_id=" + devices:                               8,
		"/taxonomy_terms?top_only=true&search=alat_bantu":                    1,
		"/taxonomy_terms?taxonomy_id=" + id("/taxonomies", "komponen"):       9,
	} {
		if got := len(w.get(address).at("contents").items()); got != want {
			t.Errorf("%s has %d, want %d", address, got, want)
		}
	}
}

func TestPages(t *testing.T) {
	w := newWorld(t)
	for query, want := range map[string]string{
		"per_page=4":               "10 3 1 4 true false false",
		"per_page=4&page=3":        "10 3 3 2 false true false",
		"per_page=4&page=4":        "10 3 4 0 false true true",
		"search=nothing":           "0 1 1 0 true true true",
		"page=9223372036854775807": "10 1 9.223372036854776e+18 0 false true true",
	} {
		p := w.get("/services?" + query)
		got := fmt.Sprint(p.at("total_items"), p.at("total_pages"), p.at("page_number"), p.at("size"), p.at("first_page"), p.at("last_page"), p.at("empty"))
		if got != want || p.at("contents").any == nil {
			t.Errorf("%s: %s, want %s", query, got, want)
		}
	}
	w.want(w.get("/services?search=melati"), map[string]string{"contents.0.capacities": absent, "contents.0.organization.name": "Sentra Soeharso"})
	w.want(w.get("/services?search=melati&full=true"), map[string]string{"contents.0.capacities.0.available": "3"})
	w.want(w.get("/services?search=melati&minimal=true"), map[string]string{"contents.0.organization": absent, "contents.0.last_modified": "2026-08-08T03:00:00Z"})
	w.want(w.get("/organizations?search=srk&full_service=true"), map[string]string{"contents.0.services.0.phones.0.number": "000-0001"})

	for _, query := range []string{"page=0", "per_page=x", "full=perhaps", "modified_after=yesterday", "proximity=500", "format=ndjson", "search=%zz"} {
		if _, err := w.try("/services", query); !errors.Is(err, domain.Invalid) {
			t.Errorf("%s: %v", query, err)
		}
	}
	if _, err := w.try("/services/"+w.first("/organizations", "srk").at("id").String(), ""); !errors.Is(err, domain.NotFound) {
		t.Errorf("an organization as a service: %v", err)
	}
}

func TestEveryFilterNarrowsOrIsRefusedByName(t *testing.T) {
	w := newWorld(t)
	for _, list := range []string{"/organizations", "/services", "/service_at_locations", "/taxonomies", "/taxonomy_terms"} {
		all := w.get(list + "?format=json&full=true&_=1&utm_source=a").at("total_items").String()
		for _, query := range strings.Fields(`search=zq taxonomy_id=zq taxonomy_term_id=zq organization_id=zq parent_id=zq top_only=true
			postcode=0 proximity=1 modified_after=2999-01-01 status=inactive search=&search=zq`) {
			name, _, _ := strings.Cut(query, "=")
			_, err := w.try(list, query)
			if err != nil && !strings.Contains(fmt.Sprint(domain.FieldErrors(err)), name) {
				t.Errorf("%s?%s: %v", list, query, err)
			}
			if err == nil && w.get(list+"?"+query).at("total_items").String() == all {
				t.Errorf("%s?%s matches everything", list, query)
			}
		}
	}
}

func TestEveryObjectIsFoundByItsOwnIDAndNamesNobody(t *testing.T) {
	w := newWorld(t)
	isUUID := regexp.MustCompile(`^[0-9a-f]{8}-[0-9a-f]{4}-5[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$`)
	var seen []string
	for _, r := range w.api.Routes {
		if r.Example.Path != "" {
			w.get(r.Example.Path)
			continue
		}
		for _, item := range w.get(r.Path + "?per_page=100").at("contents").items() {
			id := item.at("id").String()
			whole := w.get(r.Path + "/" + id + "?full_service=true")
			if !isUUID.MatchString(id) || slices.Contains(seen, id) || whole.at("id").String() != id || strings.Contains(whole.String(), "Wagiman") {
				t.Errorf("%s/%s: %s", r.Path, id, whole)
			}
			seen = append(seen, id)
		}
	}
	if len(seen) < 60 {
		t.Errorf("only %d objects", len(seen))
	}
}

func FuzzQuery(f *testing.F) {
	f.Add("search=melati&page=2&per_page=1&full=true")
	f.Add("modified_after=2026-08-08T10:00:00+07:00&minimal=1&postcode=57126")
	w := newWorld(f)
	f.Fuzz(func(t *testing.T, query string) {
		for _, list := range []string{"/organizations", "/services", "/service_at_locations", "/taxonomies", "/taxonomy_terms"} {
			if _, err := w.try(list, query); err != nil && !errors.Is(err, domain.Invalid) {
				t.Errorf("%s: %v", list, err)
			}
		}
	})
}

// Another balai may run another version, or mean harm.
func FuzzProfile(f *testing.F) {
	for _, c := range country() {
		seed, _ := json.Marshal(c.Profile)
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, body []byte) {
		var p directory.Profile
		if json.Unmarshal(body, &p) != nil || len(p.Check()) > 0 {
			return
		}
		w := newWorld(t)
		w.all = append(w.all, directory.Candidate{Profile: p})
		w.get("/organizations?full_service=true")
	})
}
