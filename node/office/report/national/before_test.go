package national_test

import (
	"strings"
	"testing"

	"serasi/node/domain"
)

func TestOnlyWhatABalaiSaysPutsAMonthBeforeSERASI(t *testing.T) {
	w := newWorld(t, 4, 1)
	w.listed[1].Profile.Began, w.listed[2].Profile.Began = "2026-12-01", "2026-11-01" // B04 runs an earlier release
	reader := w.members[0]
	for _, line := range reader.country().Balai {
		if line.Before != (line.ID == "B02") {
			t.Errorf("%+v", line)
		}
	}
	file, err := reader.Download(t.Context(), ministry, month, "csv", domain.English)
	w.must(err)
	for row := range strings.Lines(string(file.Content)) {
		if strings.Contains(row, "Sentra Rekaan") && strings.Contains(row, "before") != strings.Contains(row, "Sentra Rekaan 2") {
			t.Errorf("the table has %s", row)
		}
	}
	if !strings.Contains(string(file.Content), "Sentra Rekaan 2") {
		t.Error("the table lacks the balai")
	}
}
