package tests_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"
)

type ruleFile struct {
	Groups []struct {
		Name  string
		Rules []map[string]any
	}
}

type ruleTestFile struct {
	RuleFiles []string `yaml:"rule_files"`
	Interval  string   `yaml:"evaluation_interval"`
	Tests     []yaml.Node
}

// promtool evaluates every rule at every step of every test. So each test gets a rule file with only the
// alerts that it asks about.
func TestPromtool(t *testing.T) {
	if _, there := tool(t, "monitoring", "promtool", "check", "rules", "serasi.rules.yml"); !there {
		return
	}
	all := parse[ruleFile](t, read(t, "monitoring/serasi.rules.yml"))
	dir := t.TempDir()
	write := func(name string, content any) {
		text, err := yaml.Marshal(content)
		must(t, err)
		must(t, os.WriteFile(filepath.Join(dir, name), text, 0o600))
	}
	args := []string{"test", "rules"}
	for _, source := range []string{"serasi.test.yml", "serasi.days.test.yml"} {
		file := parse[ruleTestFile](t, read(t, "monitoring/"+source))
		for i, test := range file.Tests {
			name := fmt.Sprintf("%d.%s", i, source)
			write("rules."+name, all.only(alertsOf(t, test)))
			write(name, ruleTestFile{RuleFiles: []string{"rules." + name}, Interval: file.Interval, Tests: []yaml.Node{test}})
			args = append(args, name)
		}
	}
	tool(t, dir, "promtool", args...)
}

func alertsOf(t *testing.T, test yaml.Node) (names []string) {
	t.Helper()
	var parsed struct {
		Checks []struct{ Alertname string } `yaml:"alert_rule_test"`
	}
	must(t, test.Decode(&parsed))
	for _, check := range parsed.Checks {
		names = append(names, check.Alertname)
	}
	return names
}

// only returns the named alerts, and the recording rules that they use.
func (f ruleFile) only(alerts []string) (kept ruleFile) {
	var expressions string
	for _, group := range f.Groups {
		for _, rule := range group.Rules {
			if name, _ := rule["alert"].(string); slices.Contains(alerts, name) {
				expressions += fmt.Sprintln(rule["expr"])
			}
		}
	}
	for _, group := range f.Groups {
		group.Rules = slices.DeleteFunc(slices.Clone(group.Rules), func(rule map[string]any) bool {
			if name, isAlert := rule["alert"].(string); isAlert {
				return !slices.Contains(alerts, name)
			}
			return !strings.Contains(expressions, fmt.Sprint(rule["record"]))
		})
		kept.Groups = append(kept.Groups, group)
	}
	return kept
}
