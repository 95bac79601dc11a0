package leaks_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"image"
	"image/png"
	"io"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/html"

	"serasi/node/domain"
	"serasi/node/office/batch"
	"serasi/node/tests/nodetest/dom"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/testdata/long"
)

// Whatever a form would send untouched must be the stored value of the record that it edits, or stand in
// testdata/proposals.txt. deploy/guide/development/pages.md has the rule. The same walk through all forms serves proseCheck.
func TestNoFormProposesAFact(t *testing.T) {
	long.Test(t)
	t.Parallel()
	var s *formSweep
	var check *proposalCheck
	virtual.Run(t, "the story", func(t *testing.T) {
		w := newWorld(t)
		check = w.newProposalCheck()
		s = w.newFormSweep(check.look)
		s.sweepStay(check.readCases)
		s.sweepOpenWork()
		s.sweepTransfers()
		w.cluster.Check()
	})
	if t.Failed() {
		return
	}
	for _, state := range rareStates {
		virtual.Run(t, state.name, func(t *testing.T) { state.sweep(scene{t: t, forms: s, check: check}) })
	}
	report(t, check.faults(), check.stale(), s.unreached(), s.excused.stale(), s.faults, s.prose.faults)
	t.Logf("of the boxes for prose, %d keep a draft and %d ask", s.prose.kept, s.prose.asking)
	noticesPlantedBoxes(t, s)
	t.Logf("%d forms of %d on %d pages", len(s.reached), len(s.posts), s.pages)
	noticesPlantedDefaults(t, s, check)
	noticesStaleLines(t, s, check)
}

// tell takes a person through chapters of the story, and opens the pages of each step before it is taken.
func (s *formSweep) tell(p *person, titles string) {
	for _, title := range chapters(titles) {
		for _, next := range s.w.story[title] {
			s.before(p, next)
			s.w.take(p, next)
		}
		s.w.stopIfFailed()
	}
}

// sweepStay opens every page for an empty file and for a full one. An empty file shows the defaults that a full one hides.
func (s *formSweep) sweepStay(whenFull func()) {
	stays := s.w.newPerson(ordinaryEpisode, "stays", true)
	s.tell(stays, "beds, arrival")
	s.sweepAll(stays, s.users()...)
	s.sweepSecondSteps(stays)
	s.tell(stays, "care, office, abroad, side doors, tracing, open work")
	whenFull()
	s.sweepAll(stays, s.users()...)
	s.sweepAll(stays, s.w.writers["partner"])
	s.tell(stays, "ending, after the ending, second thoughts, a new episode")
}

// sweepOpenWork stops at the steps that the long story passes in one go.
func (s *formSweep) sweepOpenWork() {
	waits := s.w.newPerson(ordinaryEpisode, "waits", false)
	waits.knows["born"] = s.w.begun.AddDate(-15, 0, 0).Format(time.DateOnly)
	s.tell(waits, "arrival")
	var photo bytes.Buffer
	if err := png.Encode(&photo, image.NewGray(image.Rect(0, 0, 8, 8))); err != nil {
		s.w.t.Fatal(err)
	}
	s.w.cluster.Of(home).Document(domain.CaseID(waits.knows["cases"]), "photo", "Pasfoto", photo.String())
	s.tell(waits, "first steps, waiting for others, a partner's work, settings")
}

func (s *formSweep) sweepTransfers() {
	moves := s.w.newPerson(ordinaryEpisode, "moves", false)
	s.tell(moves, "arrival")
	for _, title := range []string{"offer", "acceptance", "journey", "receipt"} {
		s.tell(moves, title)
		s.sweepHandoff(moves)
	}
	s.tell(moves, "requests from the next balai")
	s.tell(s.w.newPerson(ordinaryEpisode, "is expected", false), "beds, arrival, a service elsewhere, offer, acceptance, an early arrival")
}

// noticesPlantedDefaults is the control: a check that never fails may not be looking.
func noticesPlantedDefaults(t *testing.T, s *formSweep, check *proposalCheck) {
	unreached := len(s.unreached())
	s.posts = append(s.posts, web.Route{Method: http.MethodPost, Path: "/baru"})
	if len(s.unreached()) != unreached+1 {
		t.Error("a new form that no page shows is not noticed")
	}
	aCase := "/kasus/" + s.w.cases[home][1] // that of the person who stays, and whose service has ended
	for action, field := range map[string]string{
		aCase + "/persetujuan": `<input type="radio" name="answer" value="agrees" checked>`,
		aCase + "/dokumen":     `<input type="hidden" name="kind" value="ktp">`,
		aCase + "/ubah":        `<textarea name="need">Baik, tanpa keluhan</textarea>`,
		"/kasus/baru":          `<input type="radio" name="urgency" value="normal" checked>`,
		aCase + "/terminasi":   `<select name="outcome"><option value="">Tercapai</option></select>`,
		aCase + "/terminasi?":  `<input type="radio" name="outcome" value="tercapai" checked>`,
		aCase + "/obat/alergi": `<input type="radio" name="has" value="" checked>`,
		"/sesi-kelompok":       `<input type="checkbox" name="present" value="` + s.w.cases[home][0] + `" checked>`,
		"/baru":                `<select name="result"><option value="lulus"></option></select>`,
	} {
		check.sent = map[proposal]bool{}
		page := `<form method="post" action="` + action + `">` + field + `</form>`
		s.read(&account{t: t}, "/", answer{status: http.StatusOK, header: http.Header{"Content-Type": {"text/html"}}, body: []byte(page)})
		if len(check.faults()) != 1 {
			t.Errorf("%s in %s is not noticed", field, action)
		}
	}
}

// noticesStaleLines adds to each list a line that nothing needs.
func noticesStaleLines(t *testing.T, s *formSweep, check *proposalCheck) {
	stale := len(check.stale()) + len(s.excused.stale())
	check.allowed = append(check.allowed, allowedProposal{forms: patternsOf("/kasus/{}/persetujuan"), fields: patternsOf("answer=agrees")})
	s.excused = append(s.excused, listed{names: patternsOf("/kasus/{}/persetujuan")})
	s.unreached() // notes the lines that it needs
	if len(check.stale())+len(s.excused.stale()) != stale+2 {
		t.Error("a line that nothing needs is not noticed")
	}
}

// sweepHandoff opens the pages of p's transfer at both ends.
func (s *formSweep) sweepHandoff(p *person) {
	page := "/rujukan/" + p.knows["handoffs"]
	for _, by := range []*account{s.w.writers["head"], s.w.writers["head@"+away]} {
		by.openBrowser()
		s.known, s.queue = map[string]bool{}, nil
		maps.DeleteFunc(s.opened, func(shape string, _ bool) bool { return strings.HasPrefix(shape, "/rujukan/") })
		for _, step := range []string{"jawab", "berangkat", "tiba"} {
			s.addLink("/rujukan/kelompok/" + p.knows["handoffs"] + "/" + step)
		}
		s.addLink(page)
		s.follow(by)
	}
}

// sweepSecondSteps opens the topics of an intake, the searches for namesakes, and the forms of a batch.
func (s *formSweep) sweepSecondSteps(p *person) {
	for _, topic := range []string{"1", "identitas", "kedatangan", "keluarga", "berkas", "kategori"} {
		s.submit(s.w.writers["lead"], "/kasus/baru", url.Values{"lengkap": {topic}})
	}
	for _, form := range []string{"/loket", "/kasus/baru"} {
		s.submit(s.w.writers["lead"], form, url.Values{"name": {p.knows["name"]}, "cari": {"1"}})
	}
	for _, action := range batch.Actions {
		by := s.w.writers["lead"]
		if action.Permission == domain.Assign {
			by = s.w.writers["head"]
		}
		s.submit(by, "/kasus/bersama", url.Values{"aksi": {action.Name}, "kasus": {p.knows["cases"]}})
	}
}

// A proposalCheck collects what forms would send untouched.
type proposalCheck struct {
	w       *world
	allowed []allowedProposal
	stored  map[string]bool // "ID FIELD=VALUE", for each record in an answer of REST, and again for the case in its address
	staff   map[string]bool // the ids and names of accounts
	prompts map[string]bool // the texts of prompts
	sent    map[proposal]bool
}

// A proposal is one value that a form would send untouched.
type proposal struct {
	form, text string // the path of its route, and FIELD=VALUE
	isHidden   bool
	stored     string // its key in proposalCheck.stored, if the form edits a record
	inCase     string // its key there among all records of the case that the form is about
}

// An allowedProposal is a line of testdata/proposals.txt.
type allowedProposal struct {
	at            string
	forms, fields patterns
}

func (w *world) newProposalCheck() *proposalCheck {
	c := &proposalCheck{w: w, stored: map[string]bool{}, staff: map[string]bool{}, sent: map[proposal]bool{}}
	c.prompts = map[string]bool{"": true}
	for _, id := range prompts {
		c.prompts[i18n.T(w.t.Context(), id)] = true
	}
	for _, l := range linesOf(w.t, "proposals.txt") {
		columns := l.columns(w.t, 3)
		c.allowed = append(c.allowed, allowedProposal{l.at, patternsOf(columns[0]), patternsOf(columns[1])})
	}
	for _, by := range slices.Concat(slices.Collect(maps.Values(w.writers)), w.readers[home], w.readers[away]) {
		if by.token != "" {
			c.staff[by.id], c.staff[by.get(rest+"/me").text("name")] = true, true
		}
	}
	for _, by := range w.writers {
		by.program.Transport = recordReader{by.program.Transport, c}
	}
	return c
}

// A recordReader notes the records that the story stores.
type recordReader struct {
	http.RoundTripper
	check *proposalCheck
}

func (r recordReader) RoundTrip(req *http.Request) (*http.Response, error) {
	resp, err := r.RoundTripper.RoundTrip(req)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err != nil {
		return nil, err
	}
	var answer any
	if json.Unmarshal(body, &answer) == nil {
		r.check.noteStored(editedID(req), "", answer)
		r.check.noteInCase(caseKey(req.URL.Path), "", answer)
	}
	copied := *resp
	copied.Body = io.NopCloser(bytes.NewReader(body))
	return &copied, nil
}

// editedID returns the id of the record that a request edits, for an answer that does not repeat it.
func editedID(req *http.Request) string {
	if req.Method != http.MethodPut && req.Method != http.MethodPatch {
		return ""
	}
	return lastID(req.URL.Path)
}

func lastID(address string) string {
	path, _, _ := strings.Cut(address, "?")
	ids := append([]string{""}, anID.FindAllString(path, -1)...)
	return ids[len(ids)-1]
}

// readCases notes the records that no step has made itself, such as the service of a session.
func (c *proposalCheck) readCases() {
	for _, call := range c.w.document.calls {
		below, isBelow := strings.CutPrefix(call.path, rest+"/cases/{id}/")
		if !isBelow || call.writes() || strings.Contains(below, "{") {
			continue
		}
		for _, id := range c.w.cases[home] {
			c.w.writers["lead"].get(rest + "/cases/" + id + "/" + below)
		}
	}
}

// noteStored files each value under the nearest record around it that has an id.
func (c *proposalCheck) noteStored(id, field string, value any) {
	switch value := value.(type) {
	case map[string]any:
		if own, _ := value["id"].(string); own != "" {
			id = own
		}
		for name, inner := range value {
			c.noteStored(id, name, inner)
		}
	case []any:
		for _, item := range value {
			c.noteStored(id, field, item)
		}
	case bool:
		if value {
			c.stored[id+" "+field+"=1"] = true
		}
	default:
		c.stored[fmt.Sprintf("%s %s=%v", id, field, value)] = true
	}
}

// caseKey begins the keys of all that is stored under the first id of an address.
func caseKey(address string) string { return "case " + anID.FindString(address) }

// noteInCase files each text of an answer under its case, whatever record it is in.
func (c *proposalCheck) noteInCase(key, field string, value any) {
	switch value := value.(type) {
	case map[string]any:
		for name, inner := range value {
			c.noteInCase(key, name, inner)
		}
	case []any:
		for _, item := range value {
			c.noteInCase(key, field, item)
		}
	case string:
		c.stored[key+" "+field+"="+value] = true
	}
}

// editedRecord returns the id of the record that a form edits, or "" if it makes a new one.
func (c *proposalCheck) editedRecord(route web.Route, action string) string {
	edits := slices.ContainsFunc(strings.Fields(route.Calls), func(name string) bool {
		call := c.w.document.call(name)
		return call != nil && (call.method == http.MethodPut || call.method == http.MethodPatch)
	})
	if !edits {
		return ""
	}
	return lastID(action)
}

var (
	frameField = patternsOf("_nomor, _versi, _draf, _kasus, _kotak, _tugas, _dibaca, _listed.*")
	datePart   = patternsOf("*.d, *.m, *.y")
	aTime      = regexp.MustCompile(`^(\d{4}-\d\d(-\d\d(T[\d:.Z+-]+)?)?|\d\d[:.]\d\d)$`)
	aReference = regexp.MustCompile(`^([0-9a-f]{32,}( [0-9a-f]{32})*|/.*)$`)
	rowNumber  = regexp.MustCompile(`[0-9a-f]{32}|\b\d+\b`)
)

// needsNoEntry is true for times, tokens, hidden ids and the names of staff. A tick is always a statement.
func (c *proposalCheck) needsNoEntry(control *html.Node, name, value string) bool {
	switch {
	case frameField.match(name) || datePart.match(name):
		return true
	case value == "":
		return !c.isAnswerWithoutValue(control)
	case control == nil && aReference.MatchString(value):
		return true
	case control != nil && dom.Attr(control, "type") == "checkbox":
		return false
	}
	return aTime.MatchString(value) || c.staff[value]
}

// prompts are the texts of a list's first line that only asks for a choice.
var prompts = []string{
	"care.choose", "casefile.notsaid", "handoff.balai.choose", "import.word.unknown", "letter.account.none", "outside.choose", "team.choose",
}

// isAnswerWithoutValue is true for a choice that sends "" and yet reads as an answer, such as "No, somebody else".
func (c *proposalCheck) isAnswerWithoutValue(control *html.Node) bool {
	if control == nil {
		return false
	}
	blank, found := domain.First(dom.Elements(control, "option"), func(n *html.Node) bool { return dom.Attr(n, "value") == "" })
	if found {
		return !c.prompts[dom.Text(blank)]
	}
	return dom.Attr(control, "type") == "radio"
}

func (c *proposalCheck) look(route web.Route, action string, form *html.Node) {
	if !saves(route) {
		return
	}
	record := c.editedRecord(route, action)
	for name, values := range dom.Values(form) {
		control := controlOf(form, name)
		for _, value := range values {
			if name == "" || c.needsNoEntry(control, name, value) {
				continue
			}
			sent := proposal{form: web.FormPath(route.Path), text: rowNumber.ReplaceAllString(name, "N") + "=" + c.spell(value)}
			sent.isHidden, sent.inCase = control == nil, caseKey(action)+" "+name+"="+value
			if record != "" {
				sent.stored = record + " " + name[strings.LastIndex(name, ".")+1:] + "=" + value
			}
			c.sent[sent] = true
		}
	}
}

// controlOf is nil for a hidden field.
func controlOf(form *html.Node, name string) *html.Node {
	control, _ := domain.First(dom.Controls(form), func(n *html.Node) bool { return dom.Attr(n, "name") == name })
	return control
}

// spell writes a value as testdata/proposals.txt does. Only a text that somebody has typed holds a marker.
func (c *proposalCheck) spell(value string) string {
	if len(c.w.markers.in([]byte(value))) > 0 {
		return "TYPED"
	}
	return anID.ReplaceAllString(strings.Join(strings.Fields(value), " "), "ID")
}

// isAllowed notes what was needed of the first line that allows a value.
func (c *proposalCheck) isAllowed(sent proposal) bool {
	return c.stored[sent.stored] || slices.ContainsFunc(c.allowed, func(a allowedProposal) bool {
		if !a.forms.match(sent.form) {
			return false
		}
		isListedAsHidden := sent.isHidden && a.fields.use("hidden "+sent.text)
		isListedAsStored := c.stored[sent.inCase] && a.fields.use("stored "+sent.text)
		isListed := a.fields.use(sent.text) || isListedAsHidden || isListedAsStored
		return isListed && a.forms.use(sent.form)
	})
}

// stale names the forms and fields of testdata/proposals.txt that faults has not needed. They would let a default come back unseen.
func (c *proposalCheck) stale() []string {
	var lines list
	for _, a := range c.allowed {
		lines = append(lines, listed{at: a.at, names: slices.Concat(a.forms, a.fields)})
	}
	return lines.stale()
}

func (c *proposalCheck) faults() (faults []string) {
	for sent := range c.sent {
		if c.isAllowed(sent) {
			continue
		}
		if sent.isHidden {
			sent.text = "hidden " + sent.text
		}
		faults = append(faults, fmt.Sprintf("sent untouched, and not in testdata/proposals.txt: %s | %.200s", sent.form, sent.text))
	}
	return slices.Compact(slices.Sorted(slices.Values(faults)))
}
