package hsds

import (
	"errors"
	"net/http"
	"strings"
	"sync"
	"time"

	"serasi/node/api/apigateway"
	"serasi/node/domain"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/partnerapp"
)

// Config is what the API needs. All of it is required.
type Config struct {
	Balai domain.BalaiCode // this one
	// Roll returns every balai there is.
	Roll func() ([]directory.Candidate, error)
	// Name returns the Indonesian for a code of a list of the pages' catalogue, or else the code.
	Name  func(list, code string) string
	Clock func() time.Time
}

// keepFor is how long one reading of the directory serves. Strangers then cannot keep the node busy with it.
const keepFor = 5 * time.Second

type server struct {
	cfg Config

	mu     sync.Mutex // guards the two below
	latest *catalogue
	read   time.Time
}

func (s *server) catalogue() (*catalogue, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if now := s.cfg.Clock(); s.latest == nil || domain.Elapsed(now, s.read) >= keepFor {
		all, err := s.cfg.Roll()
		if err != nil {
			return nil, err
		}
		s.latest, s.read = catalogueOf(all, s.cfg.Name, now), now
	}
	return s.latest, nil
}

// about is the answer at the root.
var about = map[string]string{
	"version":     "3.0",
	"profile":     "https://docs.openreferral.org",
	"openapi_url": "https://raw.githubusercontent.com/openreferral/specification/3.0/schema/openapi.json",
}

// API returns the API at /hsds.
func API(cfg Config) apigateway.API {
	d := &server{cfg: cfg}
	routes := []apigateway.Route{route("", "", "", func(*apigateway.Call) (any, error) { return about, nil })}
	whole := partID(idOf("balai", string(cfg.Balai)), "balai", "", 1)
	const ofBalai = "search taxonomy_id taxonomy_term_id organization_id"
	for _, l := range []struct {
		path, example string
		list          list
		filters       string
	}{
		{"/organizations", idOf("balai", string(cfg.Balai)), organizations, ofBalai},
		{"/services", whole, services, ofBalai + " modified_after"},
		{"/service_at_locations", idOf(whole, "at main site"), servicesAtLocations, ofBalai + " modified_after postcode"},
		{"/taxonomies", components.ID, allTaxonomies, "search"},
		{"/taxonomy_terms", idOf(components.ID, "K1"), taxonomyTerms, "search taxonomy_id parent_id top_only"},
	} {
		routes = append(routes,
			route(l.path, "", l.filters, func(c *apigateway.Call) (any, error) { return d.page(l.list, c.URL.RawQuery) }),
			route(l.path+"/{uuid}", l.path+"/"+l.example, "", func(c *apigateway.Call) (any, error) {
				return d.one(l.list, c.PathValue("uuid"), c.URL.RawQuery)
			}),
		)
	}
	return apigateway.API{Path: "/hsds", Type: "application/json", Routes: routes, Refuse: refusalOf}
}

// route refuses every filter but those named. The parameters that shape an answer are taken everywhere.
func route(path, example, filters string, get func(*apigateway.Call) (any, error)) apigateway.Route {
	applied := strings.Fields(filters + " page per_page minimal full full_service")
	return apigateway.Route{
		Method: http.MethodGet, Path: path, Scope: partnerapp.Directory, Example: apigateway.Example{Path: example},
		Serve: func(c *apigateway.Call) (apigateway.Response, error) {
			body, err := get(c)
			if err == nil {
				err = c.CheckQuery(applied...)
			}
			if errors.Is(err, domain.Invalid) {
				err = apigateway.WithStatus(http.StatusBadRequest, err)
			}
			// Pages of other sites may read it: the API knows no cookies.
			return apigateway.Response{Body: body, Header: http.Header{"Access-Control-Allow-Origin": {"*"}}}, err
		},
	}
}

// A refusal has a shape of our own, because the standard has none.
type refusal struct {
	Status      int                 `json:"status"`
	Error       string              `json:"error"`
	FieldErrors []domain.FieldError `json:"faults,omitempty"`
}

func refusalOf(r apigateway.Refusal) any { return refusal{r.Status, r.Words, r.FieldErrors} }

func (s *server) page(of list, rawQuery string) (any, error) {
	q, err := parseQuery(rawQuery)
	if err != nil {
		return nil, err
	}
	c, err := s.catalogue()
	if err != nil {
		return nil, err
	}
	var all []any
	of(c, q, func(_ string, object any) { all = append(all, object) })
	return q.cut(all), nil
}

func (s *server) one(of list, id, rawQuery string) (found any, err error) {
	q, err := parseQuery(rawQuery)
	if err != nil {
		return nil, err
	}
	c, err := s.catalogue()
	if err != nil {
		return nil, err
	}
	of(c, query{full: true, fullService: q.fullService}, func(its string, object any) {
		if strings.EqualFold(its, id) {
			found = object
		}
	})
	if found == nil {
		return nil, domain.NotFound.Because("there is no such record")
	}
	return found, nil
}
