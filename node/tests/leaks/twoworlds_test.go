package leaks_test

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"serasi/node/tests/nodetest/virtual"
	"serasi/node/web"
	"serasi/testdata/long"
)

// absence is the fate, in the exceptions, of a difference between the two worlds.
const absence = "secret or absent"

// absentees are the fates after which nothing may tell that a person, or an episode, was ever here.
var absentees = []*fate{
	{name: "secret", secretAtOnce: true, before: "arrival, care, office"},
	{name: "later secret", before: "arrival, care, office, secrecy"},
	{name: "erased", before: "arrival, care, office, ending, erasure"},
	{name: "secret episode", secretAtOnce: true, ordinary: "first", before: "arrival, care"},
}

// Markers find words. A count, a gap in the numbers or another status gives a person away without
// one. So the same is done in two worlds, one of which also has the absentees, and whoever has no
// grant must get the same calls, pages, exports and searches in both, but for ids and times. So must
// the other balai, when it asks for them.
func TestASecretCaseMakesNoDifference(t *testing.T) {
	long.Test(t)
	var worlds [2]map[reading]answer
	var pages []web.Route
	var wires [2]facts
	for i, name := range []string{"without", "with"} {
		virtual.Run(t, name, func(t *testing.T) { worlds[i], pages, wires[i] = readWorld(t, name == "with") })
		if t.Failed() {
			return
		}
	}
	judge(t, differencesOf(worlds, pages), true)
	compareWires(t, wires[0], wires[1])
}

// differencesOf lets a page differ for a reader where one of the calls that it names does: that
// call is judged in its place.
func differencesOf(worlds [2]map[reading]answer, pages []web.Route) *hits {
	var all, differences hits
	differs := map[[2]string]bool{}
	for key, without := range worlds[0] {
		with := worlds[1][key]
		for _, place := range factsOf(key.route, without).differFrom(factsOf(key.route, with)) {
			if place == "frame" && with.status != without.status {
				continue
			}
			all.add(hit{absence, place, key.route, key.by})
			differs[[2]string{key.by, key.route}] = true
		}
	}
	calls := map[string]string{}
	for _, page := range pages {
		if page.Method == http.MethodGet && !page.PublicPort {
			calls[pathHole.ReplaceAllString(strings.TrimSuffix(page.Path, "{$}"), "_")] = page.Calls
		}
	}
	for one := range all.all {
		route, byID := strings.CutSuffix(one.seen, byItsID)
		asItsCall := slices.ContainsFunc(strings.Fields(calls[route]), func(call string) bool {
			return differs[[2]string{one.by, call}] && !byID || differs[[2]string{one.by, call + byItsID}] && byID
		})
		if one.written == "frame" { // it is the same on every page
			one.seen, asItsCall = "any page", false
		}
		if (!asItsCall || one.written == "danger") && !restless.match(one.seen+"."+one.written) {
			differences.add(one)
		}
	}
	return &differences
}

// byItsID follows the name of a route that is asked for an absentee.
const byItsID = " by its id"

// restless are the places that tell of the machine and its lines, and can differ between any two runs. Each world has
// keys of its own, and so other signatures and events in a proof of custody or of a month.
var restless = patternsOf("log.*, metrics.*, footprint.*, health.*, watch.*, ledger*, federation.*, membership.*, listMembers.*, directory.*, advice.*, " +
	"listHealthEvents.*, /pantau/riwayat.page, " +
	"custody.asOf, getPublicPort.address, ownProfile.version, nodeStatus.clock*, nodeStatus.codes, nodeStatus.degraded*, nodeStatus.disk*, " +
	"nodeStatus.federation*, nodeStatus.lamp*, nodeStatus.ledger*, nodeStatus.raft*, nodeStatus.reached, " +
	"getCustodySheet.code, getCustodySheet.event, getCustodySheet.federation, getCustodyFile.rows, downloadCountryStatements.keyHistory.*")

// A reading is one address as one reader gets it, by names that are the same in both worlds.
type reading struct{ by, route, address string }

// facts counts how often each value stands at each place of an answer, whatever the order of its lists.
type facts map[[2]string]int

func readWorld(t *testing.T, withAbsentees bool) (map[reading]answer, []web.Route, facts) {
	w := newWorld(t)
	ids, gone := map[string]string{"other": w.common.knows["other"]}, map[string]*person{}
	for i, f := range absentees {
		p := w.newPerson(f, f.name, true)
		p.knows["cases"] = strings.Repeat(fmt.Sprint(i), 32)
		w.tell(p, "beds")
		if f.ordinary != "" {
			twin := w.newPerson(ordinaryEpisode, "ordinary episode", true)
			w.tell(twin, "arrival")
			for _, known := range []string{"name", "nik", "nikClaim"} {
				p.knows[known] = twin.knows[known]
			}
			ids["twin"], p.knows["again"] = twin.knows["cases"], twin.knows["cases"]
		}
		if withAbsentees {
			w.tell(p, chapters(f.before)...)
		}
		ids[f.name], gone[p.knows["cases"]] = p.knows["cases"], p
	}
	w.tell(w.common, "a neighbour")
	w.stopIfFailed()

	a, names, posts := w.staffAtlas(), []string{w.common.knows["lead"], "lead"}, w.exports()
	for name, id := range ids {
		a.addCase(id, w.staffRoutes())
		names, posts = append(names, id, name), append(posts, archivesOf(id)...)
	}
	for _, p := range gone {
		for kind, value := range map[string]string{"name": p.knows["name"], "nik": p.knows["nik"]} {
			posts = append(posts, post{"searchCases", "", `{"q":"` + value + `"}`},
				post{"findDoubles", "", `{"claims":[{"kind":"` + kind + `","value":"` + value + `","standing":"stated"}]}`})
		}
	}
	all, named := map[reading]answer{}, strings.NewReplacer(names...)
	for _, by := range w.readers[home] {
		keep := func(route, address string, got answer) {
			if gone[anID.FindString(address)] != nil {
				route += byItsID
			}
			all[reading{by.name, route, named.Replace(address)}] = got
		}
		by.openBrowser()
		for _, at := range a.addresses {
			got := by.get(at.url)
			keep(at.route, at.url, got)
			if to := got.header.Get("Location"); to != "" && !strings.Contains(to, "/masuk") {
				keep(at.route, at.url+" and then", by.get("/tampilan")) // what a redirect has to say stands on the next page
			}
		}
		for _, at := range w.questionsAboutEveryAttribute(by) {
			keep(at.route, at.url, by.get(at.url))
		}
		for _, one := range posts {
			keep(one.call, one.id+one.body, w.send(by, one))
		}
	}
	wires := w.askForAbsentees(gone)
	w.cluster.Check()
	return all, w.pages, wires
}

// byChance is what differs between any two runs: ids, times, ports, the number of a refusal. It also
// has the numbers of cases, whose gaps one list is enough to show.
var byChance = regexp.MustCompile(strings.Join([]string{
	`[0-9a-f]{16,}`, `\d{4}-\d\d-\d\d[T ]\d\d:\d\d[\d:.]*(Z|[+-]\d\d:\d\d)?`, `127\.0\.0\.1:\d+`, `\b\d\d\.\d\d\b`,
	`Kode kesalahan: .*`, caseNumber.String(),
}, "|"))

var caseNumber = regexp.MustCompile(`\d{4}[-/]\d{5}\b`)

func factsOf(route string, got answer) facts {
	f := facts{{"status", fmt.Sprint(got.status)}: 1}
	if route == "listCases" {
		f[[2]string{"numbers", fmt.Sprint(slices.Sorted(slices.Values(caseNumber.FindAllString(string(got.body), -1))))}]++
	}
	for _, words := range dangersIn(got.body) { // a place of their own, so that no line about tasks excuses them
		f[[2]string{"danger", words}]++
	}
	var body any
	switch {
	case !got.ok() && !bytes.HasPrefix(got.body, []byte("<")):
		f.add("status", got.text("detail"))
	case json.Unmarshal(got.body, &body) == nil:
		f.add("", body)
	default:
		f.addFile(got.body)
	}
	return f
}

// fileSize differs by chance: a time in JSON drops its last zeros. What is in each file is compared.
var fileSize = regexp.MustCompile(`"size": ?\d+`)

var tag = regexp.MustCompile(`<[^>]*>`)

// addFile takes an archive or a workbook file by file, a page text by text, and anything else line by line.
func (f facts) addFile(content []byte) {
	if archive, err := zip.NewReader(bytes.NewReader(content), int64(len(content))); err == nil {
		for _, file := range archive.File {
			inner, _ := fs.ReadFile(archive, file.Name) // what cannot be read differs from what can
			if file.Name == "manifest.json" {
				inner = fileSize.ReplaceAll(inner, nil)
			}
			f.addFile(inner)
		}
		return
	}
	if !bytes.HasPrefix(content, []byte("<")) {
		for row := range strings.Lines(string(content)) {
			f.add("rows", row)
		}
		return
	}
	parts := map[string]string{"rows": string(content)}
	if top, rest, isPage := strings.Cut(string(content), "<main"); isPage {
		main, bottom, _ := strings.Cut(rest, "</main>")
		head, top, _ := strings.Cut(top, "</head>")
		parts = map[string]string{"frame": top + bottom, "page": head + "<main" + main}
	}
	for place, part := range parts {
		for _, text := range tag.Split(part, -1) {
			if text = strings.TrimSpace(text); text != "" {
				f.add(place, text)
			}
		}
	}
}

// add names a place by the first two keys on the way to it.
func (f facts) add(place string, value any) {
	switch v := value.(type) {
	case map[string]any:
		for key, inner := range v {
			if strings.Contains(place, ".") {
				f.add(place, inner)
			} else {
				f.add(strings.TrimPrefix(place+"."+byChance.ReplaceAllString(key, "_"), "."), inner)
			}
		}
	case []any:
		for _, inner := range v {
			f.add(place, inner)
		}
	default:
		f[[2]string{place, byChance.ReplaceAllString(fmt.Sprint(v), "_")}]++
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
