package pages_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain/forms"
	"serasi/node/office/importexport"
	"serasi/node/tests/webtest"
)

func TestTheListsDownloadHasAnswersOnlyIfTheyAreTicked(t *testing.T) {
	w := newVillagers(t)
	w.answerAll(func(forms.Section) bool { return true })
	head := webtest.Head
	head.StepUp = true
	w.Become(head)
	w.See(w.Get("/kasus"), `name="jawaban"`)
	for _, tt := range []struct {
		name       string
		fields     []string
		hasAnswers bool
	}{
		{"as the page sends it", nil, false},
		{"with the tick", []string{"jawaban", "1"}, true},
	} {
		sheets, err := importexport.ReadSheets([]byte(w.Post("/kasus/unduh", append(tt.fields, "saring", "column=score.F3.fungsi")...).HTML))
		w.OK(err)
		all := fmt.Sprint(sheets)
		if !strings.Contains(all, "Lasmi") || strings.Contains(all, "Keberfungsian") != tt.hasAnswers {
			t.Errorf("%s: the workbook has %.600s", tt.name, all)
		}
	}
}

func TestACountIsDownloadedWithWhatItCounts(t *testing.T) {
	w := newVillagers(t)
	w.Become(webtest.Head)
	answer := w.Get("/kasus/rekap?by=sex&bentuk=xlsx")
	sheets, err := importexport.ReadSheets([]byte(answer.HTML))
	w.OK(err)
	rows := sheets[0]
	if total := rows[len(rows)-1]; rows[0][0] != "Rekap · Orang" || !slices.Equal(total, []string{"Semua", fmt.Sprint(len(w.cases))}) {
		t.Errorf("the sheet has %q", rows)
	}
}
