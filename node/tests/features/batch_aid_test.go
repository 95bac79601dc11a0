package features_test

import (
	"net/http"
	"strings"
	"testing"

	"serasi/node/client"
	"serasi/node/office/batch"
	"serasi/node/office/report"
)

func TestThePreviewSaysWhoAlreadyGotTheItem(t *testing.T) {
	atBatchBalai(t, func(t *testing.T, b batchBalai) {
		ids := b.openMany(3)
		first, respelled := aid(ids[2]), aid(ids...)
		respelled.Service.Activity, respelled.Service.Item = "SEMBAKO", "Bantuan beras."
		early := b.preview("worker", respelled, counts{batch.Ready: 3})
		b.press("worker", "start", b.preview("worker", first, counts{batch.Ready: 1}), counts{batch.Done: 1})
		b.wantReason(b.preview("worker", respelled, counts{batch.Ready: 2, batch.LeftOut: 1}), ids[2], "already got this item")

		respelled.Service.Value++
		p := b.preview("worker", respelled, counts{batch.Ready: 3})
		if it := p.Items[0]; p.Repeats != 1 || it.Card.ID != ids[2] || len(it.Earlier) != 1 || it.Earlier[0].Day != today() {
			t.Errorf("%d repeat, and the first is %+v", p.Repeats, it)
		}
		b.press("worker", "start", early, counts{batch.Done: 2, batch.LeftOut: 1})
		b.wantServices(1, ids...)
	})
}

func TestAnUndoKeepsAidOfASignedMonth(t *testing.T) {
	atBatchBalai(t, func(t *testing.T, b batchBalai) {
		day := today().Plus(-40)
		in := aid(b.Open("Darmi", object{"at": b.Now().AddDate(0, 0, -50)}).ID)
		in.Service.Day = day
		done := b.press("worker", "start", b.preview("worker", in, counts{batch.Ready: 1}), counts{batch.Done: 1})
		b.CountFrom(string(day[:7]))
		var month report.Report
		at := "/reports/" + string(day[:7])
		b.Must("head", http.MethodGet, at, nil, &month)
		b.Must("head", http.MethodPost, at+"/sign", object{"hash": month.Hash}, nil)
		b.wantReason(b.press("worker", "undo", done, counts{batch.Kept: 1}), in.Cases[0], "signed report")

		file, err := client.ReadAll(b.As("head").DownloadReport(t.Context(), string(day[:7]), client.DownloadReportQuery{Format: "csv"}))
		if err != nil || !strings.Contains(string(file), "Balai;"+b.Name()) {
			t.Errorf("the report does not name %s: %s, %v", b.Name(), file, err)
		}
	})
}
