package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/tests/nodetest/release"
	"serasi/node/tests/nodetest/wait"
	"serasi/testdata/long"
)

// newRelease names a program whose folder is to be kept, as make golden does for a new
// release. Those of older ones are never written anew: they must open for ever.
var newRelease = flag.String("release", "", "keep a folder that this program wrote, as RELEASE=PROGRAM")

// Each release left a folder: the five balai of the demo with eleven weeks of work,
// all written by its own program, and what that program said about it. Today's
// program opens it whole, says the same, hands one more case on, and restores the
// backup.
func TestFolderOfEachRelease(t *testing.T) {
	t.Parallel()
	if name, program, ok := strings.Cut(*newRelease, "="); ok {
		keepFolder(t, release.Kept(t, name, ".tar.zst"), program)
	}
	for _, name := range release.All(t) {
		t.Run(name, func(t *testing.T) {
			if name != release.Previous(t) {
				long.Test(t)
			}
			dir := t.TempDir()
			unpack(t, release.Folder(t, name), dir)
			var was testimony
			b, err := os.ReadFile(filepath.Join(dir, "answers.json"))
			if err = errors.Join(err, json.Unmarshal(b, &was)); err != nil {
				t.Fatal(err)
			}
			written, err := time.Parse(time.RFC3339, fmt.Sprint(was["now"]))
			if err != nil {
				t.Fatal(err)
			}
			delete(was, "now")
			was.forgetLeft()
			was.forgetPrograms()
			was.forgetPlaceOfDrafts()
			was.countReplayedCase(written)
			_, stop := playDemo(t, replayOptions(t, dir, written))
			is := inquire(t, readDemo(t, dir))
			is.addCharts(t, readDemo(t, dir), was)
			stop()
			for question, answer := range was {
				for _, lost := range missing(answer, is[question], "") {
					t.Errorf("%s: %s", question, lost)
				}
			}
			backups, err := filepath.Glob(filepath.Join(dir, "*", "backups", "*[0-9]Z.age"))
			if err != nil || len(backups) == 0 {
				t.Fatalf("no backup: %v", err)
			}
			recovery := filepath.Dir(filepath.Dir(backups[0])) + ".recovery"
			var said screen
			if code := run(t.Context(), []string{"--dir", filepath.Join(dir, "back"), "restore", backups[0], "--recovery", recovery, "--dry-run"}, strings.NewReader(""), &said, &said); code != 0 {
				t.Errorf("restore: code %d, %s", code, &said)
			}
		})
	}
}

// replayOptions keep the clocks at the day of writing, because terms that ran out since are no loss.
func replayOptions(t *testing.T, dir string, written time.Time) demo.Options {
	options := demo.Options{Dir: dir, Again: true, Day: written}
	today, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile(filepath.Join(dir, "state.json"))
	if err != nil {
		t.Fatal(err)
	}
	var state demo.State
	if err := json.Unmarshal(text, &state); err != nil {
		t.Fatal(err)
	}
	if state.Nodes[0].Tokens["perawat"] != "" {
		// Unless its program is named, the demo lets this nurse record past doses, which changes the compared cases.
		options.Program = func(string) string { return today }
	}
	return options
}

// Balai upgrade one after another, and cases go on between them, both ways: what the
// first of these nodes run is today's program, and the others still run the previous release.
func TestReleasesSideBySide(t *testing.T) {
	long.Test(t)
	parallelFederation(t)
	today, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	commit, dir := release.Previous(t), t.TempDir()
	before := releases.Program(t, commit)
	unpack(t, release.Folder(t, commit), dir)
	for _, upgraded := range []string{"SRK BKS", "SRK BKS GWA BTR"} {
		_, stop := playDemo(t, demo.Options{Dir: dir, Once: true, Keep: true, Again: true, Program: func(balai string) string {
			if strings.Contains(upgraded, balai) {
				return today
			}
			return before
		}})
		if strings.Contains(upgraded, "BTR") {
			t.Run("all features", func(t *testing.T) { exchangeEverything(t, dir, "SRK", "MGL") })
		}
		stop()
	}
}

// forgetLeft drops what was said about cases that a balai had handed over, and about
// their handoffs and letters: it tells no more than where they are now.
func (t testimony) forgetLeft() {
	left := map[string]bool{} // balai and id of the case
	for question, answer := range t {
		if refusal, _ := answer.(string); strings.HasPrefix(refusal, "this case was handed over to ") { // it names no balai any more
			t[question] = "this case was handed over to another balai"
		}
		file, _ := answer.(map[string]any)
		if c, _ := file["case"].(map[string]any); c["state"] == "handed over" {
			left[question] = true
		}
	}
	for question, answer := range t { // an answer has no case but that of its handoff
		balai, _, _ := strings.Cut(question, " ")
		view, _ := answer.(map[string]any)
		if l, ok := view["letter"].(map[string]any); ok && strings.Contains(question, " /letters/") {
			h, _ := t[fmt.Sprint(balai, " /handoffs/", l["handoff"])].(map[string]any)
			left[question] = left[fmt.Sprint(balai, " /cases/", l["case"])] || left[fmt.Sprint(balai, " /cases/", h["case"])]
		}
	}
	for question, answer := range t {
		balai, at, _ := strings.Cut(question, " ")
		file := at
		if parts := strings.Split(at, "/"); len(parts) > 3 {
			file = strings.Join(parts[:3], "/")
		}
		about := func(v any) bool {
			x, _ := v.(map[string]any)
			return left[fmt.Sprint(balai, " /cases/", x["id"])] || left[fmt.Sprint(balai, " /cases/", x["case"])] ||
				left[fmt.Sprint(balai, " /letters/", x["id"])]
		}
		if list, ok := answer.([]any); ok {
			t[question] = slices.DeleteFunc(list, about)
		} else if left[balai+" "+file] || about(answer) {
			delete(t, question)
		}
	}
}

// forgetPrograms drops which program each member ran, and whether it was heard at that moment.
func (t testimony) forgetPrograms() {
	for question, answer := range t {
		if members, _ := answer.([]any); strings.HasSuffix(question, " /members") {
			for _, m := range members {
				delete(m.(map[string]any), "version")
				delete(m.(map[string]any), "reachable")
			}
		}
	}
}

// forgetPlaceOfDrafts drops the default place before a draft's date, which follows the balai until the letter is signed.
func (t testimony) forgetPlaceOfDrafts() {
	for _, answer := range t {
		view, _ := answer.(map[string]any)
		if letter, _ := view["letter"].(map[string]any); letter["state"] == "draft" {
			head, _ := letter["head"].(map[string]any)
			delete(head, "place")
		}
	}
}

// countReplayedCase adds the case that the demo opens at MGL when it plays again. That case is dated two weeks back,
// so in a folder from the first days of a month it belongs to the month's opening figure.
func (t testimony) countReplayedCase(written time.Time) {
	if written.In(format.WIB).Day() > 14 {
		return
	}
	reports, _ := t["MGL /reports"].([]any)
	for _, report := range reports {
		if month, _ := report.(map[string]any); month["over"] == false {
			month["opening"] = month["opening"].(float64) + 1
		}
	}
}

// missing says what of an old answer is not in today's. Today's may say more.
func missing(was, is any, at string) (lost []string) {
	if changes[at] {
		return nil
	}
	switch was := was.(type) {
	case map[string]any:
		if is, ok := is.(map[string]any); ok {
			for field, v := range was {
				lost = append(lost, missing(v, is[field], at+"."+field)...)
			}
			return lost
		}
	case []any:
		if is, ok := is.([]any); ok {
			for i, v := range was {
				lost = append(lost, missing(v, counterpart(v, i, is), at+"[]")...)
			}
			return lost
		}
	}
	if !reflect.DeepEqual(was, is) {
		lost = append(lost, fmt.Sprintf("%s was %.200v and is %.200v", at, was, is))
	}
	return lost
}

// counterpart is the item of a newer list that is the same thing as v, which was at
// place i.
func counterpart(v any, i int, list []any) any {
	if v, ok := v.(map[string]any); ok {
		for _, key := range []string{"id", "code", "index", "month"} {
			for _, other := range list {
				if other, ok := other.(map[string]any); ok && v[key] != nil && reflect.DeepEqual(v[key], other[key]) {
					return other
				}
			}
		}
	}
	if i < len(list) {
		return list[i]
	}
	return nil
}

// changes are the fields that say how things are at this moment.
var changes = map[string]bool{
	".asOf": true, "[].applied": true, "[].leader": true, "[].heard": true, "[].in": true, "[].out": true, "[].closing": true, ".dues": true,
	".packet": true, "[].packet": true, // a start tidies packets that are no longer needed
	".copy.asOf": true, "[].copy.asOf": true, // the destination asks the sender for changes after each start
	"[].corrections": true, // figures of a signed month that differ by now
	"[].appliedAt":   true, // when a member last said how far it is
}

// playDemo goes on with the demo in a folder until stop is called.
func playDemo(t *testing.T, w demo.Options) (out *screen, stop func()) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	out = &screen{}
	a := newApp(nil, strings.NewReader(""), out, out)
	a.Lang = "en"
	ended := make(chan error, 1)
	go func() { ended <- demo.New(a).Run(ctx, w) }()
	// Each of its many steps has a time limit of its own. Together they take over a minute on a slow machine.
	for patience := wait.Patience(10 * time.Minute); !strings.Contains(out.String(), "Ctrl-C stops the demo"); {
		select {
		case err := <-ended:
			t.Fatalf("ended: %v\n%s", err, out)
		default:
		}
		if !patience.Rest(0, 100*time.Millisecond) {
			t.Fatalf("gave up waiting for the demo:\n%s", out)
		}
	}
	return out, func() {
		cancel()
		if err := <-ended; err != nil && !errors.Is(err, context.Canceled) {
			t.Errorf("%v\n%s", err, out)
		}
	}
}

// testimony is what the nodes of a demo say about what they hold, by balai, role
// and path.
type testimony map[string]any

// asked are the lists that show what people stored, and beneath them what is asked
// about each item.
var asked = []struct {
	role, list string
	each       []string
}{
	{demo.Head, "/cases", []string{"", "/civil-papers", "/conferences", "/consents", "/custody", "/documents", "/forms", "/incidents", "/notes", "/plan",
		"/programmes", "/provisions", "/services", "/stays", "/tasks", "/team", "/visits"}},
	{demo.Head, "/handoffs", []string{""}},
	{demo.Head, "/letters", []string{""}},
	{demo.Head, "/partners", nil},
	{demo.Head, "/complaints", []string{""}},
	{demo.Head, "/reports", nil},
	{demo.Head, "/grants", nil},
	{demo.Head, "/houses", nil},
	{demo.Head, "/outside", nil},
	{demo.Head, "/staff", nil},
	{demo.Head, "/ledger/events", nil},
	{demo.Admin, "/users", nil},
	{demo.Admin, "/members", nil},
	{"ppdp", "/requests", nil},
}

// inquire asks all of it.
func inquire(t *testing.T, d demoFile) testimony {
	t.Helper()
	all := testimony{"now": time.Now().UTC().Format(time.RFC3339)}
	for _, n := range d.Nodes {
		for _, q := range asked {
			c := cli.Silent().NewClient(n.URL, demo.KeptConnections)
			c.Token = n.Tokens[q.role]
			defer c.HTTP.CloseIdleConnections()
			get := func(path string, query url.Values) (said any) {
				if err := c.Do(t.Context(), client.Request{Path: client.Prefix + path, Query: query}, &said); err != nil {
					said = err.Error()
				}
				return said
			}
			items := []any{}
			for query := (url.Values{}); ; {
				page, ok := get(q.list, query).(map[string]any)
				if !ok {
					t.Fatalf("%s %s: %v", n.Balai, q.list, page)
				}
				more, _ := page["items"].([]any)
				items = append(items, more...)
				next := fmt.Sprint(page["next"])
				if next == "" || next == "<nil>" || next == "0" {
					break
				}
				query = url.Values{"cursor": {next}}
				if q.list == "/ledger/events" {
					query = url.Values{"from": {next}}
				}
			}
			all[n.Balai+" "+q.list] = items
			for _, item := range items {
				id, _ := item.(map[string]any)["id"].(string)
				for _, part := range q.each {
					at := q.list + "/" + id + part
					all[n.Balai+" "+at] = get(at, nil)
				}
			}
		}
	}
	return all
}
