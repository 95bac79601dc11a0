package tasks_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
)

// What staff and programs can see of one person, without the history and the audit trail.
var (
	readsOfCase = strings.Fields(`. plan ending stays tasks consents people danger incident-reports notes medicines services provisions
		relations restriction forms team`)
	readsOfCopy = strings.Fields(". stays notes medicines danger consents")
	readsOfRole = []string{"/errands?limit=200", "/notices"}
)

// A view maps each value that somebody can read, named by its call and its path, to how often it stands there.
type view map[string]int

// counters differ between any two people, or count changes.
var counters = strings.Fields("version revision changed event step bytes total next hash made register epoch")

// alwaysStays is the history that other answers repeat.
var alwaysStays = []string{
	`"kind":"retraction review"`,
	`"inError":true`, "..consents", "MGL ..consents", // the line that says that a consent was entered in error, and the number of lines
	"medicines.basis",                                              // a digest of ids
	"stays.care.stays[].handoff", "MGL stays.care.stays[].handoff", // the transfer during which a row was last written
	"handoff.ticks.read", "MGL handoff.ticks.read", // somebody has opened the page
}

var (
	anID    = regexp.MustCompile(`[0-9a-f]{32}`)
	aTime   = regexp.MustCompile(`\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-]\d\d:\d\d)`)
	aNumber = regexp.MustCompile(`(SRK|MGL)-\d{4}-\d+|Wisma \d+|O-[0-9A-F]{8}`)
)

// add flattens an answer. Lists are compared without their order, which follows random ids.
func (v view) add(at string, value any, mayStay []string) {
	switch x := value.(type) {
	case map[string]any:
		for key, field := range x {
			if !slices.Contains(counters, key) {
				v.add(at+"."+key, field, mayStay)
			}
		}
	case []any:
		for _, item := range x {
			text, _ := json.Marshal(item) // it was read as JSON
			if !slices.ContainsFunc(mayStay, func(stays string) bool { return strings.Contains(string(text), stays) }) {
				v.add(at+"[]", item, mayStay)
			}
		}
	default:
		text := aNumber.ReplaceAllString(aTime.ReplaceAllString(anID.ReplaceAllString(fmt.Sprint(x), "ID"), "TIME"), "NUMBER")
		if !slices.Contains(mayStay, at) {
			v[at+" = "+text]++
		}
	}
}

// observe reads all about the person of vars, at both balai.
func (w *world) observe(vars map[string]string, mayStay []string, lists map[string]any) (view, error) {
	seen, mayStay := view{}, slices.Concat(mayStay, alwaysStays)
	read := func(login, name, path string) error {
		var answer json.RawMessage
		_, err := w.user(login).call(http.MethodGet, path, "", "", &answer)
		if err != nil && !strings.HasPrefix(err.Error(), "404") {
			return fmt.Errorf("%s: %w", name, err)
		}
		seen.addAbout(name, answer, vars, mayStay)
		return nil
	}
	err := read("worker", "shift", "/houses/"+vars["house"]+"/shift")
	for _, part := range readsOfCase {
		err = errors.Join(err, read("worker", part, strings.TrimSuffix("/cases/"+vars["case"]+"/"+part, "/.")))
	}
	if vars["there"] != "" {
		err = errors.Join(err, read("head", "handoff", "/handoffs/"+vars["handoff"]),
			read("head@MGL", "MGL handoff", "/handoffs/"+vars["handoff"]))
		for _, part := range readsOfCopy {
			err = errors.Join(err, read("worker@MGL", "MGL "+part, strings.TrimSuffix("/cases/"+vars["there"]+"/"+part, "/.")))
		}
	}
	for name, items := range lists {
		for _, item := range items.([]any) {
			text, _ := json.Marshal(item) // it was read as JSON
			isAbout := func(v string) bool { return vars[v] != "" && strings.Contains(string(text), vars[v]) }
			if slices.ContainsFunc([]string{"case", "there", "handoff"}, isAbout) {
				seen.addAbout(name, fmt.Appendf(nil, "[%s]", text), vars, mayStay)
			}
		}
	}
	return seen, err
}

func (v view) addAbout(name string, answer []byte, vars map[string]string, mayStay []string) {
	var value any
	_ = json.Unmarshal([]byte(strings.ReplaceAll(string(answer), vars["name"], "NAME")), &value) // none is nil
	v.add(name, value, mayStay)
}

// listsOfRoles reads the tasks and notices of those who work on the cases.
func (w *world) listsOfRoles() (map[string]any, error) {
	lists := map[string]any{}
	for _, login := range []string{"worker", "supervisor", "head", "worker@MGL", "head@MGL"} {
		for _, path := range readsOfRole {
			var all []any
			for next := path; next != ""; {
				var page struct {
					Items []any
					Next  string
				}
				if _, err := w.user(login).call(http.MethodGet, next, "", "", &page); err != nil {
					return nil, fmt.Errorf("%s %s: %w", login, path, err)
				}
				all, next = append(all, page.Items...), ""
				if page.Next != "" {
					next = path + "&cursor=" + page.Next
				}
			}
			name, _, _ := strings.Cut(path, "?")
			lists[login+" "+name] = all
		}
	}
	return lists, nil
}

func (w *world) compare(p pair) error {
	lists, err := w.listsOfRoles()
	if err != nil {
		return err
	}
	untouched, err1 := w.observe(p.untouched, p.mayStay, lists)
	fixed, err2 := w.observe(p.fixed, p.mayStay, lists)
	return errors.Join(err1, err2, differences("the person", untouched, fixed))
}

// figures are the month's report of both balai.
func (w *world) figures() (view, error) {
	seen := view{}
	for _, head := range []string{"head", "head@MGL"} {
		var report struct {
			Figures []struct {
				Code  string
				Value float64
			}
		}
		if _, err := w.user(head).call(http.MethodGet, w.expand("/reports/$month"), "", "", &report); err != nil {
			return nil, err
		}
		if len(report.Figures) == 0 {
			return nil, errors.New("the report has no figures")
		}
		for _, figure := range report.Figures {
			seen[fmt.Sprint(head, " ", figure.Code, " = ", figure.Value)]++
		}
	}
	return seen, nil
}

func differences(what string, want, got view) error {
	var lines []string
	for sign, pair := range map[string][2]view{"lacks": {want, got}, "has": {got, want}} {
		for value, n := range pair[0] {
			if n > pair[1][value] {
				lines = append(lines, fmt.Sprintf("  %.160s (%s)", value, sign))
			}
		}
	}
	if len(lines) == 0 {
		return nil
	}
	slices.Sort(lines)
	return fmt.Errorf("%s:\n%s", what, strings.Join(lines[:min(len(lines), 14)], "\n"))
}
