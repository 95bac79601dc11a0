package leaktest_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// absence is the fate, in the exceptions, of a difference between the two worlds.
const absence = "secret or absent"

// Markers find words. A count, a gap in the numbers or another status gives a person away without
// one. So the same is done in two worlds, one of which also has a secret person, and whoever has
// no grant must get the same answers in both, but for ids and times.
func TestASecretCaseMakesNoDifference(t *testing.T) {
	if !proof() {
		t.Skip("two more federations are for PROOF=1")
	}
	var worlds [2]map[reading]facts
	for i, name := range []string{"without", "with"} {
		if !t.Run(name, func(t *testing.T) { worlds[i] = readWorld(t, name == "with") }) {
			return
		}
	}
	var differences hits
	for key, without := range worlds[0] {
		for _, place := range without.differFrom(worlds[1][key]) {
			if !restless.match(key.route + "." + place) {
				differences.add(hit{absence, place, key.route, key.by})
			}
		}
	}
	judge(t, &differences, true)
}

// restless are the places that tell of the machine and its lines, and can differ between any two runs.
var restless = patternsOf("log.*, metrics.*, footprint.*, health.*, ledger*, federation.*, membership.*, listMembers.*, directory.*, advice.*, " +
	"custody.asOf, getPublicPort.address, ownProfile.version, nodeStatus.clock*, nodeStatus.codes, nodeStatus.degraded*, nodeStatus.disk*, " +
	"nodeStatus.federation*, nodeStatus.lamp*, nodeStatus.ledger*, nodeStatus.raft*, nodeStatus.reached")

// A reading is one address as one reader gets it, by names that are the same in both worlds.
type reading struct{ by, route, address string }

// facts counts how often each value stands at each place of an answer, whatever the order of its lists.
type facts map[[2]string]int

func readWorld(t *testing.T, withPerson bool) map[reading]facts {
	w := newWorld(t)
	p := w.newPerson(&fate{secretAtOnce: true}, "secret", true)
	p.knows["cases"] = strings.Repeat("0", 32)
	w.tell(p, "beds")
	if withPerson {
		w.tell(p, "arrival", "care", "office")
	}
	w.tell(w.common, "a neighbour")
	w.stopIfFailed()

	a := w.staffAtlas()
	names := strings.NewReplacer(p.knows["cases"], "secret", w.common.knows["other"], "other", w.common.knows["lead"], "lead")
	for _, id := range []string{p.knows["cases"], w.common.knows["other"]} {
		a.addCase(id, nil)
	}
	all := map[reading]facts{}
	for _, by := range w.readers[home] {
		for _, at := range a.addresses {
			if !strings.HasPrefix(at.url, rest) {
				continue
			}
			route := at.route
			if strings.Contains(at.url, p.knows["cases"]) {
				route += " by its id"
			}
			all[reading{by.name, route, names.Replace(at.url)}] = factsOf(by.get(at.url))
		}
	}
	w.cluster.Check()
	return all
}

var idOrTime = regexp.MustCompile(`[0-9a-f]{16,}|\d{4}-\d\d-\d\d[T ]\d\d:\d\d[\d:.]*(Z|[+-]\d\d:\d\d)?`)

func factsOf(got answer) facts {
	f := facts{{"status", fmt.Sprint(got.status)}: 1}
	var body any
	switch {
	case !got.ok():
		f.add("status", got.text("detail"))
	case json.Unmarshal(got.body, &body) == nil:
		f.add("", body)
	case !strings.HasPrefix(string(got.body), "PK"): // a workbook says what the CSV beside it says
		for row := range strings.Lines(string(got.body)) {
			f.add("rows", row)
		}
	}
	return f
}

// add names a place by the first two keys on the way to it.
func (f facts) add(place string, value any) {
	switch v := value.(type) {
	case map[string]any:
		for key, inner := range v {
			if strings.Contains(place, ".") {
				f.add(place, inner)
			} else {
				f.add(strings.TrimPrefix(place+"."+idOrTime.ReplaceAllString(key, "_"), "."), inner)
			}
		}
	case []any:
		for _, inner := range v {
			f.add(place, inner)
		}
	default:
		f[[2]string{place, idOrTime.ReplaceAllString(fmt.Sprint(v), "_")}]++
	}
}

func (f facts) differFrom(other facts) (places []string) {
	for _, fact := range slices.Concat(slices.Collect(maps.Keys(f)), slices.Collect(maps.Keys(other))) {
		if f[fact] != other[fact] {
			places = append(places, fact[0])
		}
	}
	return places
}
