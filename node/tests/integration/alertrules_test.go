package integration_test

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"serasi/node/tests/nodetest"
)

// loadAlerts are those that a busy test machine can cause.
const loadAlerts = "Serasi(SlowDisk|CommitSlow|Elections|LeaderFar)"

// checkAlertRules gives promtool the metrics of a running node, as if they stayed the same for seven hours.
// Exactly the wanted alerts of the shipped rules must then fire about that balai.
func checkAlertRules(t *testing.T, b *nodetest.Balai, want ...string) {
	t.Helper()
	promtool, err := exec.LookPath("promtool")
	if err != nil {
		t.Logf("not tried, for want of promtool: the alert rules in %s", t.Name())
		return
	}
	type object = map[string]any
	var series, firing []object
	for line := range strings.Lines(string(b.Metrics())) {
		gap := strings.LastIndexByte(line, ' ')
		value, err := strconv.ParseFloat(strings.TrimSpace(line[gap+1:]), 64)
		if strings.HasPrefix(line, "serasi_") && err == nil {
			values := strings.Repeat(" "+strconv.FormatFloat(value, 'f', -1, 64), 15)
			series = append(series, object{"series": line[:gap], "values": values[1:]})
		}
	}
	for _, name := range want {
		firing = append(firing, object{"labels": fmt.Sprintf("{alertname=%q}", name), "value": 1})
	}
	rules, err := filepath.Abs("../../../deploy/monitoring/serasi.rules.yml")
	if err != nil {
		t.Fatal(err)
	}
	own := fmt.Sprintf(`ALERTS{alertstate="firing", balai=~"|%s", alertname!~%q}`, b.Code, loadAlerts)
	query := fmt.Sprintf(`group by (alertname) (%s)`, own)
	text, err := json.Marshal(object{ // JSON is YAML
		"rule_files":          []string{rules},
		"evaluation_interval": "30m",
		"tests": []object{{
			"interval":         "30m",
			"input_series":     series,
			"promql_expr_test": []object{{"expr": query, "eval_time": "7h", "exp_samples": firing}},
		}},
	})
	file := filepath.Join(t.TempDir(), "node.test.yml")
	if err == nil {
		err = os.WriteFile(file, text, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), promtool, "test", "rules", file)
	cmd.Env = append(os.Environ(), "TMPDIR="+t.TempDir())
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("promtool: %v\n%s", err, out)
	}
}
