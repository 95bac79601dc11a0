package apigateway

import (
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"serasi/node/domain"
)

// QueryField is the field of a fault that names a parameter.
const QueryField = "query"

var (
	harmless = regexp.MustCompile(
		`^(_|_?(format|pretty)|_(total|elements|summary)|fields|lang|locale|nocache|cachebust|(request|trace)_?[iI]d|utm_\w+)$`)
	// A name with digits may be a NIK that has lost its parameter.
	parameterName = regexp.MustCompile(`^[A-Za-z_.:\[\]-]{1,60}$`)
)

// Harmless reports whether a parameter of any API cannot narrow a result, so that it may be ignored.
func Harmless(name string) bool { return harmless.MatchString(name) }

// Lenient reports whether a caller who only reads has asked that unknown parameters be ignored (RFC 7240).
func (c *Call) Lenient() bool { return c.Prefers("handling=lenient") }

// Prefers reports whether a Prefer header has a preference, given in lower case.
func (c *Call) Prefers(preference string) bool {
	all := strings.ToLower(strings.Join(c.Header.Values("Prefer"), ","))
	return strings.Contains(strings.NewReplacer(" ", "", `"`, "").Replace(all), preference)
}

// Unapplied is the refusal of parameters that would be ignored. Their names stand in the words of its faults,
// which only the caller reads.
func Unapplied(names ...string) error {
	var f domain.Checker
	for _, name := range names[:min(len(names), 10)] {
		if !parameterName.MatchString(name) {
			name = "…"
		}
		f.Addf(QueryField, "has the parameter %s, which cannot be applied here as it is written", name)
	}
	return WithStatus(http.StatusBadRequest, domain.Invalid.Detailed("the request was not carried out; correct its query", f, nil))
}

// CheckQuery refuses a parameter that is neither applied nor harmless, and one with several values, of
// which only the first would count.
func (c *Call) CheckQuery(applied ...string) error {
	if c.Lenient() && c.Method == http.MethodGet {
		return nil
	}
	query, err := url.ParseQuery(c.URL.RawQuery)
	if err != nil {
		return WithStatus(http.StatusBadRequest, domain.Invalid.Because("the query is not written as the fields of a form"))
	}
	ignored := slices.DeleteFunc(slices.Sorted(maps.Keys(query)), func(name string) bool {
		return Harmless(name) || slices.Contains(applied, name) && len(slices.Compact(query[name])) == 1
	})
	if len(ignored) > 0 {
		return Unapplied(ignored...)
	}
	return nil
}

// checkUnderstood refuses a call that its route would carry out otherwise than it was meant.
func (v *visit) checkUnderstood() error {
	if meant := v.Header.Get("X-HTTP-Method-Override"); meant != "" && !strings.EqualFold(meant, v.Method) {
		return WithStatus(http.StatusBadRequest, domain.Invalid.Because("X-HTTP-Method-Override is not supported; use the method itself"))
	}
	if !v.api.StrictQuery || v.relayed { // the first balai has checked it, and only that one sees Prefer
		return nil
	}
	applied := []string{BalaiParam}
	for _, p := range v.route.Query {
		applied = append(applied, p.Name)
	}
	return v.CheckQuery(applied...)
}
