package fhir

import (
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/api/apigateway"
	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/referrals/partnerintake"
)

// A parameter is something to search by. It looks only at what the partner may hear.
type parameter struct {
	name   string
	kind   string   // token, reference, string or date
	of     []string // the types of resource that have it
	tokens func(h heard, kind string) []identifier
	time   func(heard) time.Time
	born   bool // it is the date of birth, which may be a whole year
	early  bool // it needs only the id, the number and the labels, which spares opening the others
}

var (
	requestKinds = []string{"Task", "ServiceRequest", "CarePlan"}
	onlyTask     = []string{"Task"}
	onlyRequest  = []string{"ServiceRequest"}
	onlyPatient  = []string{"Patient"}
	bothRequests = []string{"Task", "ServiceRequest"}
)

func pointsTo(to string) func(heard, string) []identifier {
	return func(h heard, _ string) []identifier { return tokensOf(h.to(to)) }
}

// tokensOf are the ways to name what a reference points to.
func tokensOf(ref reference) []identifier {
	_, id, _ := strings.Cut(ref.Reference, "/")
	return []identifier{{Value: ref.Reference}, {Value: id}, ref.Identifier}
}

func ownerTokens(h heard, _ string) []identifier {
	return append(tokensOf(h.owner()), identifier{Value: "Organization/" + string(h.us.Code)})
}

func personTokens(h heard, _ string) []identifier { return h.identifiers("Patient") }
func changedAt(h heard) time.Time                 { return h.changed }
func sentAt(h heard) time.Time                    { return h.Sent }

var parameters = []parameter{
	{name: "_id", kind: "token", of: kinds, early: true, tokens: func(h heard, _ string) []identifier { return []identifier{{Value: string(h.ID)}} }},
	{name: "_lastUpdated", kind: "date", of: kinds, time: changedAt},
	{name: "identifier", kind: "token", of: onlyPatient, tokens: personTokens},
	{name: "identifier", kind: "token", of: requestKinds, early: true, tokens: func(h heard, _ string) []identifier {
		// A referral is found by any of its numbers, from either side.
		return slices.Concat(h.identifiers("Task"), h.identifiers("ServiceRequest"), h.identifiers("CarePlan"))
	}},
	{name: "status", kind: "token", of: requestKinds, tokens: func(h heard, kind string) []identifier {
		if kind == "Task" {
			return []identifier{{taskStatuses, h.status(kind)}}
		}
		return []identifier{{"http://hl7.org/fhir/request-status", h.status(kind)}}
	}},
	{name: "business-status", kind: "token", of: onlyTask, tokens: func(h heard, _ string) []identifier {
		return []identifier{{stageSystem, h.task().BusinessStatus.Coding[0].Code}}
	}},
	{name: "code", kind: "token", of: onlyTask, tokens: func(h heard, _ string) []identifier {
		code := h.task().Code.Coding[0]
		return []identifier{{code.System, code.Code}}
	}},
	{name: "owner", kind: "reference", of: onlyTask, tokens: ownerTokens},
	{name: "performer", kind: "reference", of: onlyRequest, tokens: ownerTokens},
	{name: "requester", kind: "reference", of: bothRequests, tokens: func(h heard, _ string) []identifier { return tokensOf(h.requester()) }},
	{name: "focus", kind: "reference", of: onlyTask, early: true, tokens: pointsTo("ServiceRequest")},
	{name: "based-on", kind: "reference", of: bothRequests, tokens: func(h heard, _ string) []identifier {
		if !h.asksApproval() {
			return nil
		}
		return tokensOf(h.to("CarePlan"))
	}},
	{name: "patient", kind: "reference", of: requestKinds, tokens: patientTokens},
	{name: "subject", kind: "reference", of: requestKinds, tokens: patientTokens},
	{name: "patient.identifier", kind: "token", of: requestKinds, tokens: personTokens},
	{name: "subject.identifier", kind: "token", of: requestKinds, tokens: personTokens},
	{name: "encounter", kind: "reference", of: requestKinds, early: true, tokens: func(h heard, _ string) []identifier {
		return tokensOf(h.encounter())
	}},
	{name: "priority", kind: "token", of: bothRequests, tokens: func(h heard, _ string) []identifier {
		const system = "http://hl7.org/fhir/request-priority"
		if h.Urgency == domain.Within24h { // the balai does not tell the two apart
			return []identifier{{system, "asap"}, {system, "stat"}}
		}
		return []identifier{{system, priorities[h.Urgency]}}
	}},
	{name: "name", kind: "string", of: onlyPatient, tokens: func(h heard, _ string) []identifier { return []identifier{{Value: h.Name}} }},
	{name: "gender", kind: "token", of: onlyPatient, tokens: func(h heard, _ string) []identifier {
		return []identifier{{"http://hl7.org/fhir/administrative-gender", h.patient().Gender}}
	}},
	{name: "birthdate", kind: "date", of: onlyPatient, born: true},
	{name: "authored-on", kind: "date", of: onlyTask, time: sentAt},
	{name: "authored", kind: "date", of: onlyRequest, time: sentAt},
	{name: "modified", kind: "date", of: onlyTask, time: changedAt},
}

// modifiers are those that each kind of parameter takes.
var modifiers = map[string][]string{
	"token":     {"not"},
	"string":    {"exact", "contains"},
	"reference": append([]string{"identifier", "Organization", "Encounter"}, kinds...),
}

// includes are the values of _include, and the type of resource that each brings.
var includes = map[string]string{
	"Task:focus": "ServiceRequest", "Task:based-on": "CarePlan", "Task:patient": "Patient", "Task:subject": "Patient",
	"ServiceRequest:based-on": "CarePlan", "ServiceRequest:patient": "Patient", "ServiceRequest:subject": "Patient",
	"CarePlan:patient": "Patient", "CarePlan:subject": "Patient",
}

// The length of a page, and how much one search may ask.
const (
	usualCount = 50
	maxCount   = 100
	maxTerms   = 200
)

// A search is a query that was understood.
type search struct {
	kind     string
	zone     *time.Location
	tests    []func(heard) bool // all must hold
	early    []func(heard) bool // those of them that need no more than a partnerintake.Heading
	also     []string           // types of resource to include
	key      func(heard) paging.Key
	count    int
	cursor   string
	ofPerson bool
	used     url.Values

	unapplied []string // parameters that would have narrowed the result
	ignored   []string // and those that would only have shaped it
}

func parseSearch(kind, rawQuery string, zone *time.Location) (*search, error) {
	query, err := url.ParseQuery(rawQuery)
	if err != nil { // its words repeat the query
		return nil, badRequest(domain.Invalid.Because("the query is not written as the fields of a form"))
	}
	return readSearch(kind, query, zone)
}

// shapesOnly reports whether a parameter leaves the set of matches as it is.
func shapesOnly(parameter string) bool {
	name, _, _ := strings.Cut(parameter, ":")
	return apigateway.Harmless(name) || slices.Contains([]string{"_sort", "_include", "_revinclude", "_count", "_cursor", "_containedType"}, name)
}

// readSearch reads a query. No error repeats a value of it, which may be a NIK.
func readSearch(kind string, query url.Values, zone *time.Location) (*search, error) {
	s := &search{kind: kind, zone: zone, count: usualCount, used: url.Values{}, key: orders["-authored-on"]}
	terms := 0
	for _, name := range slices.Sorted(maps.Keys(query)) {
		for _, value := range query[name] {
			if terms += 1 + strings.Count(value, ","); terms > maxTerms {
				return nil, badRequest(domain.Invalid.Because("a search may have at most %d values", maxTerms))
			}
			if value == "" && shapesOnly(name) || name == "_format" || name == "_pretty" || name == "_total" {
				continue
			}
			known, err := s.read(name, value)
			if err != nil {
				return nil, err
			}
			switch {
			case !known && shapesOnly(name):
				s.ignored = append(s.ignored, name)
			case !known:
				s.unapplied = append(s.unapplied, name)
			case s.namesPerson(name): // no link repeats it
				s.ofPerson = true
			default:
				s.used.Add(name, value)
			}
		}
	}
	return s, nil
}

var orders = map[string]func(heard) paging.Key{
	"_lastUpdated":  func(h heard) paging.Key { return paging.By.Oldest(h.changed).Text(string(h.ID)) },
	"-_lastUpdated": func(h heard) paging.Key { return paging.By.Newest(h.changed).Text(string(h.ID)) },
	"authored-on":   func(h heard) paging.Key { return paging.By.Oldest(h.Sent).Text(string(h.ID)) },
	"-authored-on":  func(h heard) paging.Key { return paging.By.Newest(h.Sent).Text(string(h.ID)) },
}

var sortAliases = strings.NewReplacer("authored-on", "authored-on", "authored", "authored-on", "modified", "_lastUpdated")

func (s *search) read(name, value string) (known bool, _ error) {
	switch name {
	case "_count":
		n, err := strconv.Atoi(value)
		if err != nil || n < 0 {
			return false, badRequest(domain.Invalid.Because("_count must be a whole number"))
		}
		s.count = min(n, maxCount) // _summary comes later in the alphabet, and so has the last word
	case "_summary":
		if value == "count" {
			s.count = 0
		}
		return value == "count" || value == "false", nil
	case "_cursor":
		s.cursor = value
	case "_sort":
		value = sortAliases.Replace(value)
		if orders[value] == nil {
			return false, nil
		}
		s.key = orders[value]
	case "_include", "_include:iterate", "_revinclude":
		return s.include(name, value), nil
	default:
		return s.filter(name, value)
	}
	return true, nil
}

func (s *search) include(name, value string) (known bool) {
	parts := append(strings.Split(value, ":"), "")
	from, to := parts[0], includes[parts[0]+":"+parts[1]]
	if name == "_revinclude" {
		from, to = to, from
	}
	if known = to != "" && (from == s.kind || name == "_include:iterate" && slices.Contains(s.also, from)); known && to != s.kind && !slices.Contains(s.also, to) {
		s.also = append(s.also, to)
	}
	return known
}

var chains = strings.NewReplacer("patient:identifier", "patient.identifier", "subject:identifier", "subject.identifier", ":Patient.", ".")

func (s *search) namesPerson(parameter string) bool {
	name, _, _ := strings.Cut(chains.Replace(parameter), ":")
	return strings.HasSuffix(name, ".identifier") || name == "patient" || name == "subject" ||
		name != "gender" && !strings.HasPrefix(name, "_") && s.kind == "Patient"
}

func (s *search) filter(written, value string) (known bool, _ error) {
	name, modifier, _ := strings.Cut(chains.Replace(written), ":")
	i := slices.IndexFunc(parameters, func(p parameter) bool { return p.name == name && slices.Contains(p.of, s.kind) })
	if i < 0 || value == "" { // a program that lacks the id of a visit must not get the referrals of all
		return false, nil
	}
	p, not := parameters[i], modifier == "not"
	if modifier != "" && !slices.Contains(modifiers[p.kind], modifier) {
		return false, apigateway.Unapplied(written)
	}
	var either []func(heard) bool
	for _, one := range splitEscaped(value, ',') {
		test, err := s.testOf(p, modifier, one)
		if err != nil {
			return false, err
		}
		either = append(either, test)
	}
	holds := func(h heard) bool {
		return not != slices.ContainsFunc(either, func(test func(heard) bool) bool { return test(h) })
	}
	if s.tests = append(s.tests, holds); p.early {
		s.early = append(s.early, holds)
	}
	return true, nil
}

// splitEscaped splits s at each separator that has no backslash before it. The parts keep their backslashes.
func splitEscaped(s string, separator byte) (parts []string) {
	start := 0
	for i := 0; i < len(s); i++ {
		switch s[i] {
		case '\\':
			i++
		case separator:
			parts, start = append(parts, s[start:i]), i+1
		}
	}
	return append(parts, s[start:])
}

var unescaped = strings.NewReplacer(`\\`, `\`, `\,`, ",", `\|`, "|", `\$`, "$")

func (s *search) testOf(p parameter, modifier, value string) (func(heard) bool, error) {
	if p.kind == "string" {
		return func(h heard) bool { return hasString(p.tokens(h, s.kind)[0].Value, modifier, unescaped.Replace(value)) }, nil
	}
	if p.born {
		return birthTest(value, s.zone)
	}
	if p.kind == "date" {
		holds, err := dateTest(value, s.zone)
		return func(h heard) bool { return holds(p.time(h).Truncate(time.Millisecond)) }, err
	}
	parts := splitEscaped(value, '|')
	want, withSystem := identifier{Value: unescaped.Replace(parts[len(parts)-1])}, len(parts) > 1
	if withSystem {
		want.System = unescaped.Replace(parts[0])
	} else if p.kind == "reference" {
		want.Value = keyIn(want.Value)
		if modifier != "" && modifier != "identifier" { // a type
			want.Value = modifier + "/" + strings.TrimPrefix(want.Value, modifier+"/")
		}
	}
	return func(h heard) bool {
		return slices.ContainsFunc(p.tokens(h, s.kind), func(id identifier) bool {
			return id.Value != "" && (!withSystem || id.System == want.System) && (id.Value == want.Value || withSystem && want.Value == "")
		})
	}, nil
}

// hasString matches the start of any word, because a name is kept in one piece.
func hasString(text, modifier, want string) bool {
	switch {
	case strings.TrimSpace(want) == "":
		return false
	case modifier == "exact":
		return text == want
	case modifier == "":
		text, want = " "+text, " "+want
	}
	return strings.Contains(strings.ToLower(text), strings.ToLower(want))
}

// birthTest compares two spans: eq, sa and eb must hold for all of the birth, the other prefixes for a part.
func birthTest(value string, zone *time.Location) (func(heard) bool, error) {
	holds, err := dateTest(value, zone)
	partly := slices.Contains([]string{"ne", "lt", "le", "gt", "ge"}, value[:min(2, len(value))])
	return func(h heard) bool {
		from, until, known := spanOf(h.patient().BirthDate, zone)
		first, last := holds(from), holds(until.Add(-time.Nanosecond))
		return known && (first && last || partly && (first || last))
	}, err
}

// dateTest reads a date with its prefix. A date stands for the whole span of its precision, and one
// without a zone is in that of the balai.
func dateTest(value string, zone *time.Location) (func(time.Time) bool, error) {
	prefix := "eq"
	if len(value) > 2 && value[0] >= 'a' && value[0] <= 'z' {
		prefix, value = value[:2], value[2:]
	}
	from, until, ok := spanOf(strings.ReplaceAll(value, " ", "+"), zone) // few clients escape the plus of a zone
	early := func(t time.Time) bool { return t.Before(from) }
	late := func(t time.Time) bool { return !t.Before(until) }
	test := map[string]func(time.Time) bool{
		"lt": early, "eb": early, "gt": late, "sa": late,
		"eq": func(t time.Time) bool { return !early(t) && !late(t) },
		"ne": func(t time.Time) bool { return early(t) || late(t) },
		"ge": func(t time.Time) bool { return !early(t) },
		"le": func(t time.Time) bool { return !late(t) },
	}[prefix]
	if !ok || test == nil {
		return nil, badRequest(domain.Invalid.Because("write a date in a search as ge2026-03-19 or gt2026-03-19T08:00:00+07:00"))
	}
	return test, nil
}

func spanOf(value string, zone *time.Location) (from, until time.Time, ok bool) {
	for layout, span := range map[string][3]int{"2006": {1, 0, 0}, "2006-01": {0, 1, 0}, time.DateOnly: {0, 0, 1}} {
		if t, err := time.ParseInLocation(layout, value, zone); err == nil {
			return t, t.AddDate(span[0], span[1], span[2]), true
		}
	}
	second := time.Second
	if _, fraction, found := strings.Cut(value, "."); found {
		for range min(9, len(fraction)-len(strings.TrimLeft(fraction, "0123456789"))) {
			second /= 10
		}
	}
	for layout, span := range map[string]time.Duration{"2006-01-02T15:04": time.Minute, "2006-01-02T15:04:05": second} {
		for _, offset := range []string{"Z07:00", ""} {
			if t, err := time.ParseInLocation(layout+offset, value, zone); err == nil {
				return t, t.Add(span), true
			}
		}
	}
	return from, until, false
}

func allHold(tests []func(heard) bool, h heard) bool {
	return !slices.ContainsFunc(tests, func(holds func(heard) bool) bool { return !holds(h) })
}

// mayMatch is false of a referral that need not be opened.
func (s *search) mayMatch(k partnerintake.Heading) bool {
	h := heard{labels: k.Labels}
	h.ID, h.Number = k.ID, k.Number
	return allHold(s.early, h)
}

// cut returns the page of those that match, and how many they are.
func (s *search) cut(all []heard) (page domain.Page[heard], total int, err error) {
	all = slices.DeleteFunc(all, func(h heard) bool { return !allHold(s.tests, h) })
	limit := s.count
	if limit == 0 {
		return page, len(all), nil
	}
	if s.ofPerson { // a link to a next page would carry the NIK through every proxy on the way
		limit = 0
	}
	if page, err = paging.Cut(all, s.key, s.cursor, limit); err != nil {
		return page, 0, badRequest(err)
	}
	return page, len(all), nil
}

// answer makes the Bundle of a page. Base is the address of the API.
func (s *search) answer(page domain.Page[heard], total int, base string) *sentBundle {
	out := &sentBundle{head: head{ResourceType: "Bundle"}, Type: "searchset", Total: &total}
	out.Link = []link{{"self", strings.TrimSuffix(base+"/"+s.kind+"?"+s.used.Encode(), "?")}}
	if page.Next != "" {
		s.used.Set("_cursor", page.Next)
		out.Link = append(out.Link, link{"next", base + "/" + s.kind + "?" + s.used.Encode()})
	}
	mode := "match"
	for _, kind := range append([]string{s.kind}, s.also...) {
		for _, h := range page.Items {
			out.Entry = append(out.Entry, sentEntry{FullURL: base + "/" + h.to(kind).Reference, Resource: h.as(kind), Search: found{mode}})
		}
		mode = "include"
	}
	if len(s.unapplied)+len(s.ignored) > 0 {
		out.Entry = append(out.Entry, sentEntry{FullURL: warningURL, Resource: warning(errUnknownParameter), Search: found{"outcome"}})
	}
	return out
}

// warningURL names the one warning of a search, because each entry of a searchset needs an address.
const warningURL = "urn:uuid:5e7a5100-0000-4000-8000-000000000001"

var errUnknownParameter = domain.Invalid.Because("a parameter of this search is not supported; /metadata lists those that are")
