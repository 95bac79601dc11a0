package hsds

import (
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
)

const (
	usualPerPage = 50
	maxPerPage   = 100
	maxWhole     = 10  // organizations with all that hangs on their services
	maxSearch    = 200 // characters
)

// A query holds the parameters of a call. Its filters add up.
type query struct {
	page, perPage                       int
	words                               []string
	term, taxonomy, organization        string
	parent, postcode                    string
	modifiedAfter                       time.Time
	minimal, full, fullService, topOnly bool
}

// parseQuery refuses what the standard knows and this API cannot do: to pass it over would give a
// wrong answer that looks right.
func parseQuery(raw string) (q query, _ error) {
	var f domain.Checker
	v, err := url.ParseQuery(raw)
	if err != nil {
		f.Addf("query", "cannot be read")
	}
	number := func(name string, usual int) int {
		n, err := strconv.Atoi(v.Get(name))
		if v.Get(name) != "" && (err != nil || n < 1) {
			f.Addf(name, "must be a whole number from 1")
		}
		if n < 1 {
			return usual
		}
		return n
	}
	flag := func(name string) bool {
		word := strings.ToLower(v.Get(name))
		f.OneOfOrEmpty(name, word, "true", "false", "1", "0")
		return word == "true" || word == "1"
	}
	id := func(name string) string { return strings.ToLower(v.Get(name)) }
	q = query{
		page: number("page", 1), perPage: min(number("per_page", usualPerPage), maxPerPage),
		words: strings.Fields(strings.ToLower(v.Get("search"))),
		term:  id("taxonomy_term_id"), taxonomy: id("taxonomy_id"), organization: id("organization_id"),
		parent: id("parent_id"), postcode: v.Get("postcode"),
		minimal: flag("minimal"), full: flag("full"), fullService: flag("full_service"), topOnly: flag("top_only"),
	}
	f.Text("search", v.Get("search"), maxSearch)
	f.OneOfOrEmpty("format", v.Get("format"), "json")
	if v.Get("proximity") != "" {
		f.Addf("proximity", "is not offered; locations have latitude and longitude")
	}
	if after := v.Get("modified_after"); after != "" {
		if q.modifiedAfter, err = parseTime(after); err != nil {
			f.Addf("modified_after", "must be a day or a time with its offset, such as 2026-08-17T10:00:00Z")
		}
	}
	if q.fullService {
		q.perPage = min(q.perPage, maxWhole)
	}
	if q.minimal && !q.fullService && v.Get("per_page") == "" {
		q.perPage = 0
	}
	return q, domain.JoinFieldErrors(f...)
}

func parseTime(text string) (time.Time, error) {
	if day, err := time.Parse(time.DateOnly, text); err == nil {
		return day, nil
	}
	return time.Parse(time.RFC3339, strings.Replace(text, " ", "+", 1)) // a plus that was not escaped
}

func (q query) finds(texts ...string) bool {
	if len(q.words) == 0 {
		return true
	}
	text := strings.ToLower(strings.Join(texts, " "))
	return !slices.ContainsFunc(q.words, func(word string) bool { return !strings.Contains(text, word) })
}

// fits asks the filters that organizations and services share. A parent term finds its children.
func (q query) fits(o *organization, attributes []attribute, texts ...string) bool {
	hasTerm, hasTaxonomy := q.term == "", q.taxonomy == ""
	for _, a := range attributes {
		hasTerm = hasTerm || a.Term.ID == q.term || a.Term.ParentID == q.term
		hasTaxonomy = hasTaxonomy || a.Term.TaxonomyID == q.taxonomy
		texts = append(texts, a.Term.Name)
	}
	return hasTerm && hasTaxonomy && (q.organization == "" || q.organization == o.ID) && q.finds(append(texts, o.known)...)
}

func (q query) wantsService(o *organization, s service) bool {
	return !s.LastModified.Before(q.modifiedAfter) && q.fits(o, s.Attributes, s.Name)
}

func (q query) wantsTerm(t term) bool {
	return (q.taxonomy == "" || q.taxonomy == t.TaxonomyID) && (q.parent == "" || q.parent == t.ParentID) &&
		(!q.topOnly || t.ParentID == "") && q.finds(t.Name, t.Code)
}

// A page is numbered, as the standard wants it.
type page struct {
	TotalItems int   `json:"total_items"`
	TotalPages int   `json:"total_pages"`
	Number     int   `json:"page_number"`
	Size       int   `json:"size"`
	First      bool  `json:"first_page"`
	Last       bool  `json:"last_page"`
	Empty      bool  `json:"empty"`
	Contents   []any `json:"contents"`
}

// cut returns an empty page behind the last.
func (q query) cut(all []any) page {
	perPage := q.perPage
	if perPage == 0 {
		perPage = max(len(all), 1)
	}
	p := page{TotalItems: len(all), TotalPages: max(1, (len(all)+perPage-1)/perPage), Number: q.page, Contents: []any{}}
	if q.page <= p.TotalPages {
		p.Contents = append(p.Contents, all[(q.page-1)*perPage:min(q.page*perPage, len(all))]...)
	}
	p.Size = len(p.Contents)
	p.First, p.Last, p.Empty = q.page == 1, q.page >= p.TotalPages, p.Size == 0
	return p
}
