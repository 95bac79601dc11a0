package tasks_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"serasi/node/office/tasklist"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
	"serasi/node/tests/tasktest"
	"serasi/testdata/long"
	"serasi/testdata/sourcefiles"
)

func TestMain(m *testing.M) {
	debug.SetGCPercent(400) // many nodes in one process
	wait.Main(m)
}

// A step is a line of a story, with the indented lines below it.
type step struct {
	line  int
	text  string
	below []string
}

type story struct {
	title string
	steps []step
}

func (s story) isAboutAPerson() bool {
	return slices.ContainsFunc(s.steps, func(s step) bool { return strings.Contains(s.text, "$case") })
}

func readFile(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// parseStories returns the preparation of a file as its first story.
func parseStories(text string) []story {
	stories := []story{{title: "preparation"}}
	for i, line := range strings.Split(text, "\n") {
		last := &stories[len(stories)-1]
		switch {
		case line == "" || line[0] == '#':
		case strings.HasPrefix(line, "== "):
			stories = append(stories, story{title: line[3:]})
		case line[0] == ' ':
			above := &last.steps[len(last.steps)-1]
			above.below = append(above.below, strings.TrimSpace(line))
		default:
			last.steps = append(last.steps, step{line: i + 1, text: line})
		}
	}
	return stories
}

func TestEveryButtonEndsItsTask(t *testing.T) {
	long.Test(t)
	var names []string
	for _, path := range sourcefiles.Matching(t, "testdata/*.txt") {
		names = append(names, filepath.Base(path))
	}
	virtual.Each(t, names, func(t *testing.T, name string) {
		stories := parseStories(readFile(t, "testdata/"+name))
		w := newWorld(t)
		w.play(stories[0], firstTime)
		prepared := w.vars
		for _, s := range stories[1:] {
			w.playAll(s, prepared)
		}
		w.wake()
		if name != "erasure.txt" { // Check takes an erased case for a lost one
			w.Check()
		}
	})
}

type situation string

const (
	firstTime     situation = "the first time"
	secondTime    situation = "the second time"
	afterHandover situation = "after a handover"
	returning     situation = "for a returning person"
)

func (w *world) playAll(s story, prepared map[string]string) {
	situations := []situation{firstTime, secondTime}
	if s.isAboutAPerson() {
		situations = append(situations, afterHandover, returning)
	}
	for _, in := range situations {
		if in != secondTime {
			w.vars = maps.Clone(prepared)
		}
		w.newRound(in)
		if s.isAboutAPerson() {
			w.meetPerson(in)
		}
		w.play(s, in)
	}
}

// play goes on after a failure, and reports each line once.
func (w *world) play(s story, in situation) {
	for _, one := range s.steps {
		text, once := strings.CutPrefix(one.text, "once ")
		text, again := strings.CutPrefix(text, "again ")
		if once && in == secondTime || again && in != secondTime {
			continue
		}
		if err := w.do(text, one.below); err != nil && !w.failed[one.line] {
			w.failed[one.line] = true
			w.T.Errorf("%s, %s, line %d: %.60s: %v", s.title, in, one.line, text, err)
		}
	}
}

// covers reports whether kind is the registered name, or belongs to the family that it stands for.
func covers(name, kind string) bool {
	return kind == name || strings.HasSuffix(name, " ") && strings.HasPrefix(kind, name)
}

func TestEveryKindOfTaskHasAStory(t *testing.T) {
	var played []string
	for _, name := range sourcefiles.Matching(t, "testdata/*.txt") {
		for _, m := range regexp.MustCompile(`(?m)^[^#\n]*: task (.*)$`).FindAllStringSubmatch(readFile(t, name), -1) {
			played = append(played, m[1])
		}
	}
	for _, name := range tasktest.Kinds() {
		if !slices.ContainsFunc(played, func(kind string) bool { return covers(name, kind) }) {
			t.Errorf("no story in node/tests/tasks/testdata has the step \"task %s\"", name)
		}
	}
}

// A kind needs a constant in package tasklist or a text in the catalogue, so it cannot stay out of the registry.
func TestEveryKindOfTaskIsRegistered(t *testing.T) {
	kinds := constantsOfTasks(t)
	for _, name := range sourcefiles.Matching(t, "../../web/i18n/catalogue/*.en.json") {
		for _, m := range regexp.MustCompile(`"errand\.([^"]*)":`).FindAllStringSubmatch(readFile(t, name), -1) {
			kinds = append(kinds, m[1])
		}
	}
	notKinds := []string{"secret", tasklist.ToReview} // a label, and a released name that nothing raises
	for _, kind := range kinds {
		registered := slices.ContainsFunc(tasktest.Kinds(), func(name string) bool { return covers(name, kind) || covers(kind, name) })
		if !registered && !slices.Contains(notKinds, kind) {
			t.Errorf("the kind %q is missing from node/office/tasklist/kinds.go", kind)
		}
	}
}

// The title of a group of tasks, and the command line, have no other words for a kind.
func TestEveryKindOfTaskHasWords(t *testing.T) {
	for _, lang := range []string{"id", "en"} {
		var catalogue strings.Builder
		for _, name := range sourcefiles.Matching(t, "../../web/i18n/catalogue/*."+lang+".json") {
			catalogue.WriteString(readFile(t, name))
		}
		for _, kind := range tasktest.Kinds() {
			key := `"errand.` + kind
			if !strings.HasSuffix(kind, " ") { // else it stands for all kinds that begin with it
				key += `":`
			}
			if !strings.Contains(catalogue.String(), key) {
				t.Errorf("the catalogue %s lacks errand.%s", lang, kind)
			}
		}
	}
}

// constantsOfTasks returns the values of the exported, untyped texts in the files that raise tasks.
func constantsOfTasks(t *testing.T) (values []string) {
	const folder = "../../office/tasklist/"
	for _, name := range sourcefiles.Matching(t, folder+"of*.go", folder+"taskitem.go", folder+"news.go") {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for node := range ast.Preorder(file) {
			spec, ok := node.(*ast.ValueSpec)
			if !ok || spec.Type != nil || !spec.Names[0].IsExported() {
				continue
			}
			if text, ok := spec.Values[0].(*ast.BasicLit); ok && text.Kind == token.STRING {
				values = append(values, strings.Trim(text.Value, `"`))
			}
		}
	}
	return values
}
