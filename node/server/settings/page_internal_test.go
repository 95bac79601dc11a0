package settings

import (
	"flag"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"text/template"

	"serasi/node/tests/nodetest/guidepage"
)

var update = flag.Bool("update", false, "rewrite deploy/guide/reference/settings.md")

// The template orders the settings and adds notes to their help texts. It must list each exactly once.
func TestSettingsPageIsCurrent(t *testing.T) {
	unlisted := map[string]Key{}
	for _, key := range keys {
		unlisted[key.Name] = key
	}
	row := func(name string, notes ...string) (string, error) {
		key, ok := unlisted[name]
		if !ok {
			return "", fmt.Errorf("%s is not a setting, or is listed twice", name)
		}
		delete(unlisted, name)
		return pageRow(key, notes), nil
	}
	guidepage.Check(t, "reference/settings.md", template.FuncMap{"setting": row}, nil, *update)
	if len(unlisted) > 0 {
		t.Errorf("add to testdata/settings.md.tmpl: %v", slices.Sorted(maps.Keys(unlisted)))
	}
}

func pageRow(key Key, notes []string) string {
	initial := "–"
	if key.Default() != "" {
		initial = "`" + key.Default() + "`"
	}
	needs := "restart"
	if key.Live {
		needs = "reload"
	}
	meaning := strings.ToUpper(key.EN[:1]) + key.EN[1:]
	switch value := key.at(&Settings{}).(type) {
	case choice:
		meaning = "One of `" + strings.Join(value.all, "`, `") + "`"
	case count:
		meaning += fmt.Sprintf(". From 1 to %d", value.most)
	case countOrOff:
		meaning += fmt.Sprintf(". At most %d", value.most)
	}
	sentences := append([]string{meaning + "."}, notes...)
	return fmt.Sprintf("| `%s` | %s | %s | %s |", key.Name, initial, needs, strings.Join(sentences, " "))
}
