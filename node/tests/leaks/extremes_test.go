package leaks_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"net/http"
	"path"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// An acceptedCall is a request of the story that has succeeded, so that a change of one field reaches its use case.
type acceptedCall struct {
	*call
	by      *account
	address string
	body    []byte
}

func (w *world) noteAccepted(c acceptedCall) {
	if !slices.ContainsFunc(w.accepted, func(other acceptedCall) bool { return other.call == c.call }) {
		w.accepted = append(w.accepted, c)
	}
}

// A field is one place of a body, whether or not the story has filled it.
type field struct {
	name   string
	schema *schema
	in     map[string]any
}

func (w *world) fieldsOf(s *schema, value any) (all []field) {
	s = w.document.resolve(s)
	if list, isList := value.([]any); isList && len(list) > 0 && s.Items != nil {
		return w.fieldsOf(s.Items, list[0])
	}
	object, _ := value.(map[string]any)
	if object == nil {
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(s.Properties)) {
		all = append(all, field{name, w.document.resolve(s.Properties[name]), object})
		all = append(all, w.fieldsOf(s.Properties[name], object[name])...)
	}
	return all
}

var dayName = regexp.MustCompile(`(?i)(day|from|until|due|since|by|on|died)$`)

// extremes returns the values to try. Of sizes, the largest comes first, and the first that is accepted ends the row.
func (f field) extremes() (values []any, areSizes bool) {
	text, _ := f.in[f.name].(string)
	list, _ := f.in[f.name].([]any)
	days := []string{"9999-12-31", "0001-01-02", "2099-12-31", "1900-01-01"}
	switch {
	case f.schema.Format == "date-time":
		for _, day := range days {
			values = append(values, day+"T23:59:59-12:00")
		}
	case f.schema.kind() == "integer" || f.schema.kind() == "number":
		values = []any{math.MaxInt64, math.MinInt64, math.MaxInt32, -1, 1_000_000}
	case f.schema.isText() && (aDay.MatchString(text) || text == "" && dayName.MatchString(f.name)):
		for _, day := range days {
			values = append(values, day)
		}
	case f.schema.isText():
		for _, n := range []int{900_000, 64_000, 20_000, 4000, 500} {
			values = append(values, strings.Repeat("kata panjang ", n/10)[:n])
		}
		return values, true
	case len(list) > 0:
		for _, n := range []int{5000, 2000, 500, 200, 30} {
			values = append(values, slices.Repeat(list[:1], n))
		}
		return values, true
	}
	return values, false
}

// An extremeRun sends the calls again, each time with one extreme field.
type extremeRun struct {
	sent, accepted int
	longest        map[string]time.Duration // by call and field, in real time
	versions       map[string]int           // by address
}

// realClock goes on while the node computes, which virtual time does not.
func realClock() time.Time {
	var now syscall.Timeval
	_ = syscall.Gettimeofday(&now) // never fails
	return time.Unix(now.Unix())
}

func (r *extremeRun) send(c acceptedCall, name string, body any) (got answer) {
	text, _ := json.Marshal(body) // it was JSON before
	for tries := 0; tries == 0 || got.status == http.StatusConflict && c.needsVersion() && tries < 3; tries++ {
		header := http.Header{"Content-Type": {"application/json"}, "If-Match": {fmt.Sprintf(`"%d"`, r.versions[c.address])}}
		began := realClock()
		got = c.by.send(c.method, c.address, header, text)
		r.longest[c.Name+"."+name] = max(r.longest[c.Name+"."+name], realClock().Sub(began))
		if version, isTold := got.value("current.version").(float64); isTold {
			r.versions[c.address] = int(version)
		} else if got.status == http.StatusConflict {
			r.versions[c.address] = (r.versions[c.address] + 1) % 40
		}
	}
	r.sent++
	if got.ok() {
		r.accepted++
	}
	if got.status == http.StatusInternalServerError {
		c.by.t.Errorf("%s.%s: %.300s", c.Name, name, text)
	}
	return got
}

func (r *extremeRun) try(w *world, c acceptedCall) {
	s, isUpload := c.call.body()
	var body any
	if s == nil || isUpload || json.Unmarshal(c.body, &body) != nil {
		return
	}
	for _, f := range w.fieldsOf(s, body) {
		was, had := f.in[f.name]
		values, areSizes := f.extremes()
		if areSizes && !long.InSample(c.Name+"."+f.name, 10) { // the largest size costs ten times as much as all others
			values = values[1:]
		}
		for _, f.in[f.name] = range values {
			if r.send(c, f.name, body).ok() && areSizes {
				break
			}
		}
		if f.in[f.name] = was; !had {
			delete(f.in, f.name)
		}
	}
}

// otherCalls are those with a JSON body that the story does not make. Their bodies only fit the schema, so most are refused.
func (w *world) otherCalls() (all []acceptedCall) {
	p := w.people[0]
	for _, c := range w.document.calls {
		s, isUpload := c.body()
		if s == nil || isUpload || slices.ContainsFunc(w.accepted, func(told acceptedCall) bool { return told.call == c }) {
			continue
		}
		address := c.path
		for _, hole := range pathHole.FindAllStringIndex(c.path, -1) {
			id := cmp.Or(p.knows[path.Base(c.path[:hole[0]])], strings.Repeat("a", 32))
			address = strings.Replace(address, c.path[hole[0]:hole[1]], id, 1)
		}
		by := w.writers["head"]
		if !slices.ContainsFunc(c.Rights, func(act domain.Action) bool {
			return access.Authorizer{}.Ever(domain.Actor{User: "u", Roles: by.is.Roles}, act)
		}) {
			by = w.writers["admin"]
		}
		body := (&filling{w: w, of: p, call: c, label: c.Name, marked: map[string]spot{}}).encode(http.Header{}, nil)
		all = append(all, acceptedCall{c, by, address, body})
	}
	return all
}

// No call may fail inside the node, and no page or call that reads what was accepted. With -v it prints the longest
// requests, which bound how long any of them has held the store's only writer.
func TestNoExtremeValueFailsInsideTheNode(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testExtremeValues)
}

func testExtremeValues(t *testing.T) {
	w := newWorld(t)
	w.bring(&fate{name: "open", before: wholeStory + ", tracing"}, true)
	w.bring(&fate{name: "handed over", before: "beds, arrival, offer, acceptance, journey, receipt"}, false)
	w.bring(&fate{name: "closed", before: "beds, arrival, care, ending, second thoughts"}, false)
	w.stopIfFailed()
	r := &extremeRun{longest: map[string]time.Duration{}, versions: map[string]int{}}
	for _, c := range w.accepted {
		r.try(w, c)
	}
	w.explore(w.cluster.Of(home), w.staffAtlas())
	others := w.otherCalls()
	for _, c := range others {
		r.try(w, c)
	}

	t.Logf("%d calls of the story and %d others, %d requests, %d accepted", len(w.accepted), len(others), r.sent, r.accepted)
	for _, name := range slices.SortedFunc(maps.Keys(r.longest),
		func(a, b string) int { return cmp.Compare(r.longest[b], r.longest[a]) })[:6] {
		t.Log(name, r.longest[name])
	}
	if r.accepted < len(w.accepted) {
		t.Error("hardly any value has reached a use case")
	}
}
