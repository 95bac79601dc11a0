package integration_test

import (
	"encoding/json"
	"fmt"
	"math"
	"net/http"
	"runtime"
	"strings"
	"testing"

	"serasi/node/care/medicines"
	"serasi/node/client"
	"serasi/node/domain/input/inputlimit"
	"serasi/node/office/formedit"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func repeated(entry string, n int) string { return "[" + strings.Repeat(entry+",", n-1) + entry + "]" }

// It is not parallel, because it counts the allocations of the whole process.
func TestARefusedBodyCostsLittleMemory(t *testing.T) {
	b := nodetest.Start(t, nil, "TMG").Of("TMG")
	sections := func(fields string, n int) string { return `{"sections":` + repeated(`{"fields":`+fields+`}`, n) + `}` }
	for name, call := range map[string]struct{ path, body string }{
		"300,000 claims":   {"/cases", `{"claims":` + repeated("{}", 300_000) + `}`},
		"5,000 claims":     {"/cases", `{"claims":` + repeated("{}", 5000) + `}`},
		"300,000 sections": {"/forms", `{"sections":` + repeated("{}", 300_000) + `}`},
		"9,900 fields":     {"/forms", sections(repeated("{}", 4950), 2)},
		"19,900 numbers":   {"/forms", sections(repeated("0", 4975), 4)},
		"a pasted law":     {"/form-drafts", `{"title":"Uji","questions":"1. Pasal\n` + strings.Repeat(`dan seterusnya\n`, 55_000) + `"}`},
		"a paste that fits": {"/form-drafts",
			`{"title":"Uji","readings":{},"questions":"1. Pasal\n` + strings.Repeat(strings.Repeat("dan ", 15)+`\n`, 999) + `"}`},
	} {
		var err error
		allocated := uint64(math.MaxUint64)
		for range 3 { // the first call of a route builds its schemas, and other nodes may be running
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			err = b.Do("head", http.MethodPost, call.path, json.RawMessage(call.body), nil)
			runtime.ReadMemStats(&after)
			allocated = min(allocated, (after.TotalAlloc-before.TotalAlloc)>>20)
		}
		t.Logf("%s: %d MiB", name, allocated)
		if !client.IsStatus(err, http.StatusUnprocessableEntity) || strings.Count(err.Error(), "body") > inputlimit.MaxFaults || allocated > 30 {
			t.Errorf("%s took %d MiB, and was answered: %.300v", name, allocated, err)
		}
	}
}

func TestAFarEndMeansNoEnd(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		b := nodetest.Start(t, nil, "TMG").Of("TMG")
		path := "/cases/" + string(b.Open("Paimin", nil).ID) + "/medicines"
		order := func(field, value string) error {
			in := map[string]any{"name": field + " " + value, "dose": "tempel 2 x 2 cm", "prescriber": "dokter", field: value}
			return b.Do("worker", http.MethodPost, path, in, nil)
		}
		for field, value := range map[string]string{"until": "2207-01-01", "from": "0227-01-01", "endsAt": "9000-01-01T00:00:00Z"} {
			if err := order(field, value); !client.IsStatus(err, http.StatusUnprocessableEntity) || !strings.Contains(err.Error(), "body."+field) {
				t.Errorf("%s %s: %v", field, value, err)
			}
		}
		if err := order("until", "9999-12-31"); err != nil {
			t.Fatal(err)
		}
		var chart medicines.MedicineChart
		b.Must("worker", http.MethodGet, path, nil, &chart)
		if is := chart.Status.Lines[0].Orders[0].Prescription; is.Until != "" || !is.EndsAt.IsZero() {
			t.Errorf("the order is %+v", is)
		}
	})
}

func TestAPlainListIsReadAsByRelease05(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		b := nodetest.Start(t, nil, "TMG").Of("TMG")
		for text, want := range map[string]string{
			"Nomor KK\nNIK\nAlamat":                          "[Nomor KK:0 NIK:0 Alamat:0]",
			"1. Nama\nCatatan petugas\n2. Umur\nJumlah":      "[Nama:0 Catatan petugas:0 Umur:0 Jumlah:0]",
			"Tinggal dengan siapa\na. Sendiri?\nb. Keluarga": "[Tinggal dengan siapa:2]",
			"Merokok\tYa\tTidak\nSetuju\tYa":                 "[Merokok:2 Setuju:1]",
		} {
			var draft formedit.FormDraft
			b.Must("head", http.MethodPost, "/form-drafts", map[string]any{"title": "Uji", "questions": text}, &draft)
			var questions []string
			for _, field := range draft.Form.Sections[0].Fields {
				questions = append(questions, fmt.Sprint(field.Label.ID, ":", len(field.Options)))
			}
			if fmt.Sprint(questions) != want {
				t.Errorf("%q is read as %v", text, questions)
			}
		}
		asking := map[string]any{"title": "Uji", "questions": "Nomor KK\nNIK\nAlamat", "readings": map[string]string{}}
		if err := b.Do("head", http.MethodPost, "/form-drafts", asking, nil); err == nil || !strings.Contains(err.Error(), "readings.line2") {
			t.Errorf("a caller who asks for questions gets: %v", err)
		}
	})
}

// BenchmarkLargestForm measures the slowest request that is allowed. Nearly all of it holds the store's only writer.
func BenchmarkLargestForm(b *testing.B) {
	choices, questions := "", ""
	for i := range 200 {
		choices += fmt.Sprintf("Pilihan %d\n", i)
	}
	for i := range 80 {
		questions += fmt.Sprintf("Pertanyaan %d\n", i)
	}
	for b.Loop() {
		b.StopTimer()
		balai := nodetest.Start(b, nil, "TMG").Of("TMG") // all drafts are one row, which has room for a dozen of this size
		b.StartTimer()
		balai.Must("head", http.MethodPost, "/form-drafts", map[string]any{"title": "Uji", "questions": questions, "choices": choices}, nil)
	}
}
