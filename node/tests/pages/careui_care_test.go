package pages_test

import (
	"cmp"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/webtest"
)

func goalFields(version string) []string {
	return []string{
		"_versi", version, "problem", "belum bisa berjalan", "aim", "berjalan 10 meter", "component", "K4a", "activity", "fisioterapi", "base", "residensial",
		"from.d", "22", "from.m", "11", "from.y", "2026", "until.d", "22", "until.m", "12", "until.y", "2026", "cost", "1.500.000",
	}
}

func TestAPlanOnPages(t *testing.T) {
	w := webtest.NewCareWorld(t)
	a := w.Ask(w.At + "/rencana")
	if !a.Has("Asesmen dulu") || !a.Has(w.At+"/formulir/F3") {
		t.Error("without a plan the page does not lead to the assessment")
	}
	const name = "Siti &lt;b&gt;Contoh&lt;/b&gt;"
	_, shown, headsPrint := strings.Cut(a.HTML, `data-about="`+name)
	if !headsPrint || strings.Count(shown, name) != 1 {
		t.Error("a name is not shown once, as it was written")
	}
	form := w.Ask(w.At + "/rencana/tujuan")
	bad := w.Post(w.At+"/rencana/tujuan", "_versi", form.Seen(), "aim", "berjalan 10 meter", "from.d", "31", "from.m", "2", "from.y", "2026")
	if bad.StatusCode != http.StatusUnprocessableEntity || !bad.Has("berjalan 10 meter") || !bad.Has(`href="#f-component"`) || !bad.Has("Kesalahan:") {
		t.Fatalf("a bad goal: %d\n%s", bad.StatusCode, bad.HTML)
	}
	a = w.Send(w.At+"/rencana/tujuan", w.At+"/rencana", goalFields(form.Seen())...)
	if !a.Has("Draf rencana versi 1") || !a.Has("Rp1.500.000") || !a.Has("22 Desember 2026") {
		t.Errorf("the draft is not shown: %s", a.HTML)
	}
	w.Become(webtest.Supervisor)
	refused := w.Post(w.At+"/rencana/setujui", "_versi", "1")
	if refused.StatusCode != http.StatusUnprocessableEntity || !refused.Has("harus disepakati dengan penerima manfaat") {
		t.Errorf("approved without anybody's agreement: %d", refused.StatusCode)
	}
	w.Become(webtest.Ani)
	a = w.Send(w.At+"/rencana", w.At+"/rencana", "_versi", "1", "withFamily", "1")
	w.Become(webtest.Supervisor)
	a = w.Send(w.At+"/rencana/setujui", w.At, "_versi", a.Seen())
	w.See(a, "Rencana disetujui.")
	if a = w.Ask(w.At + "/rencana"); !a.Has("Rencana yang berlaku, versi 1") {
		t.Errorf("approved, but: %s", a.HTML)
	}
	result := regexp.MustCompile(`href="(/kasus/[^"]*/hasil)"`).FindStringSubmatch(a.HTML)
	if result == nil {
		t.Fatal("no way to the result of a goal")
	}
	form = w.Ask(result[1])
	a = w.Send(result[1], w.At+"/rencana", "_versi", form.Seen(), "outcome", "tercapai", "result", "12 meter")
	if !a.Has("Tercapai") || !a.Has("12 meter") {
		t.Error("the result is not shown")
	}
	w.English()
	if a = w.Ask(w.At + "/rencana"); !a.Has("Plan in force, version 1") || a.Has("Rencana yang berlaku") {
		t.Error("the English page speaks Indonesian")
	}
}

func TestAStaleGoalShowsBothTexts(t *testing.T) {
	w := webtest.NewCareWorld(t)
	w.Send(w.At+"/rencana/tujuan", w.At+"/rencana", goalFields("0")...)
	goal := regexp.MustCompile(`href="(/kasus/[^"]*/rencana/tujuan/[0-9a-f]{32})"`).FindStringSubmatch(w.Ask(w.At + "/rencana").HTML)
	if goal == nil {
		t.Fatal("no way to change the goal")
	}
	form := w.Ask(goal[1])
	theirs := goalFields(form.Seen())
	theirs[5] = "berjalan 20 meter"
	w.Send(goal[1], w.At+"/rencana", theirs...)
	mine := goalFields(form.Seen())
	mine[5] = "berjalan 30 meter"
	a := w.Post(goal[1], mine...)
	if a.StatusCode != http.StatusConflict || !a.Has("berjalan 20 meter") || !a.Has("berjalan 30 meter") || !a.Has("Orang lain sudah mengubah ini") {
		t.Fatalf("stale: %d\n%s", a.StatusCode, a.HTML)
	}
	mine[1] = a.Seen() // sent again, on top of what was seen now
	if a = w.Send(goal[1], w.At+"/rencana", mine...); !a.Has("berjalan 30 meter") || a.Has("berjalan 20 meter") {
		t.Error("after comparing, mine does not stand")
	}
}

func TestEverySheetOnPages(t *testing.T) {
	today := []string{"d", "22", "m", "11", "y", "2026"}
	day := func(name string) (out []string) {
		for i := 0; i < len(today); i += 2 {
			out = append(out, name+"."+today[i], today[i+1])
		}
		return out
	}
	for path, row := range map[string]struct {
		fields       []string
		shown, fault string // what stands in the list, and which field is missing from an empty form
	}{
		"layanan":      {append(day("day"), "component", "K1", "activity", "nutrisi <i>pagi</i>", "base", "residensial", "amount", "2"), "nutrisi &lt;i&gt;pagi", "component"},
		"alat":         {append(day("since"), "kind", "alat bantu", "item", "kursi roda", "state", "diminta"), "kursi roda", "item"},
		"adminduk":     {append(day("since"), "kind", "nik", "state", "direkam", "office", "Dukcapil Wonosobo"), "Dukcapil Wonosobo", "kind"},
		"program":      {append(day("seen"), "code", "PKH", "state", "diusulkan", "decile", "2"), "Diusulkan", "code"},
		"pascalayanan": {append(day("day"), "way", "telepon", "condition", "sehat, sekolah"), "sehat, sekolah", "condition"},
	} {
		t.Run(path, func(t *testing.T) {
			w := webtest.NewCareWorld(t)
			if path == "pascalayanan" {
				_, err := w.Cases.Close(t.Context(), webtest.Ani, w.C.ID, w.C.Version, "reunifikasi", "")
				w.OK(err)
			}
			tab := cmp.Or(map[string]string{"adminduk": "berkas", "pascalayanan": "rencana"}[path], "layanan")
			list := w.Ask(w.At + "/" + tab)
			if !list.Has(`href="` + w.At + "/" + path + `/baru`) {
				t.Error("an empty list offers no way on")
			}
			w.Ask(w.At + "/" + path + "/baru")
			bad := w.Post(w.At + "/" + path + "/baru")
			if bad.StatusCode != http.StatusUnprocessableEntity || !bad.Has(`href="#f-`+row.fault+`"`) {
				t.Fatalf("an empty form: %d\n%s", bad.StatusCode, bad.HTML)
			}
			a := w.Send(w.At+"/"+path+"/baru", list.Request.URL.Path, row.fields...)
			if !a.Has(row.shown) {
				t.Fatalf("%q is not in the list: %s", row.shown, a.HTML)
			}
			edit := regexp.MustCompile(`href="(` + w.At + `/` + path + `/[0-9a-f]{32})"`).FindStringSubmatch(a.HTML)
			if edit == nil {
				t.Fatal("no way to correct it")
			}
			form := w.Ask(edit[1])
			for i := 1; i < len(row.fields); i += 2 {
				if v := row.fields[i]; !form.Has(`value="`+v+`"`) && !form.Has(">"+strings.ReplaceAll(v, "<", "&lt;")) && !form.Has("nutrisi &lt;i&gt;") {
					t.Errorf("%s is not in the form: %q", row.fields[i-1], v)
				}
			}
			again := append([]string{"_versi", form.Seen()}, row.fields...)
			w.Send(edit[1], list.Request.URL.Path, again...)
			stale := w.Post(edit[1], again...)
			if stale.StatusCode != http.StatusConflict {
				t.Errorf("a stale correction: %d", stale.StatusCode)
			}
			w.English()
			if a := w.Ask(w.At + "/" + tab); a.Has("care.") {
				t.Error("a word is missing in English")
			}
			w.Authorizer.AllowOnly(func(act domain.Action) bool { return act == domain.ReadCase || act == domain.Find })
			if a := w.Ask(w.At + "/" + tab); a.Has("/baru\"") || a.Has(edit[1]) {
				t.Error("a page offers what its reader may not do")
			}
			if a := w.Post(w.At+"/"+path+"/baru", row.fields...); a.StatusCode != http.StatusForbidden {
				t.Errorf("a forbidden record: %d", a.StatusCode)
			}
		})
	}
}

func TestTasksOnPages(t *testing.T) {
	w := webtest.NewCareWorld(t)
	moved := webtest.Ani
	moved.Unit = "lansia" // the case stays in her former unit
	w.Become(moved)
	w.Ask(w.At + "/tugas")
	if a := w.Post(w.At+"/tugas", "what", "", "due.d", "1"); a.StatusCode != http.StatusUnprocessableEntity || !a.Has(`href="#f-what"`) {
		t.Fatalf("an empty task: %d", a.StatusCode)
	}
	w.Now = webtest.Noon.AddDate(0, 0, -3)
	w.Send(w.At+"/tugas", w.At, "what", "telepon dinsos", "due.d", "20", "due.m", "11", "due.y", "2026",
		"at", "9.30", "place", "Kantor")
	w.Now = webtest.Noon
	a := w.Ask(w.At + "/tugas")
	if !a.Has("telepon dinsos") || !a.Has("Lewat 2 hari") || !a.Has("09.30 WIB, Kantor") {
		t.Fatalf("a late task: %s", a.HTML)
	}
	for query, want := range map[string]bool{"": true, "?terlambat=1": true, "?jenis=task": true, "?jenis=consent": false, "?milik=balai": true, "?milik=unit": false} {
		if a := w.Ask("/tugas" + query); a.Has("telepon dinsos") != want {
			t.Errorf("/tugas%s shows it: %t", query, !want)
		}
	}
	if a := w.Get("/tugas?milik=siapa"); a.StatusCode != http.StatusUnprocessableEntity {
		t.Errorf("tasks of whoever: %d", a.StatusCode)
	}
	finish := regexp.MustCompile(`action="(/kasus/[^"]*/selesai)"`).FindAllStringSubmatch(a.HTML, -1)
	if len(finish) != 1 {
		t.Fatalf("%d tasks can be finished, want the written one: a stage ends by its work", len(finish))
	}
	a = w.Send(finish[0][1], w.At+"/rencana")
	if a.Has(finish[0][1]) || !a.Has("Sudah selesai") {
		t.Error("what is done is not where it belongs")
	}
}

func TestPlacesOnPages(t *testing.T) {
	w := webtest.NewCareWorld(t)
	w.MayEver(domain.SetUp)
	w.Become(webtest.Supervisor)
	if a := w.Ask("/hunian"); !a.Has("Belum ada asrama") {
		t.Error("no houses, and no word about it")
	}
	if a := w.Post("/hunian/asrama", "name", "Melati", "beds", "A / 1\nA / 1"); a.StatusCode != http.StatusUnprocessableEntity || !a.Has(`href="#f-beds"`) {
		t.Fatalf("two beds of one name: %d", a.StatusCode)
	}
	a := w.Send("/hunian/asrama", "/hunian", "name", "Melati", "site", "Manahan", "ageMin", "6", "beds", "A / 1\nA / 2 *\nB / 1")
	if !a.Has("Manahan, Melati") || !a.Has("0 terisi, 2 kosong") || !a.Has("Tidak dipakai") {
		t.Fatalf("the board: %s", a.HTML)
	}
	if a := w.Ask(w.At + "/layanan"); !a.Has("tidak tinggal di balai") || !a.Has("/hunian/masuk") || a.Has("/hunian/keluar") {
		t.Error("who has no bed is offered the wrong steps")
	}
	form := w.Ask(w.At + "/hunian/masuk")
	bed := regexp.MustCompile(`<option value="([0-9a-f]{32})"`).FindAllStringSubmatch(form.HTML, -1)
	if len(bed) != 2 {
		t.Fatalf("%d beds to choose from", len(bed))
	}
	date := []string{"from.d", "22", "from.m", "11", "from.y", "2026"}
	a = w.Send(w.At+"/hunian/masuk", w.At+"/layanan", append(date, "bed", bed[0][1], "companion", "1")...)
	if !a.Has("Manahan, Melati, A, 1") || !a.Has("/hunian/pergi") || a.Has("/hunian/kembali") {
		t.Fatalf("after admission: %s", a.HTML)
	}
	away := w.Ask(w.At + "/hunian/pergi")
	a = w.Send(w.At+"/hunian/pergi", w.At+"/layanan", append(date, "_versi", away.Seen(), "kind", "rumah sakit", "where", "RSUD")...)
	if !a.Has("Rumah sakit (RSUD)") || !a.Has("/hunian/kembali") {
		t.Errorf("in hospital: %s", a.HTML)
	}
	if a := w.Ask("/hunian"); !a.Has("1 terisi, 1 kosong") || !a.Has("Rumah sakit") || !a.Has("Siti &lt;b&gt;") {
		t.Errorf("the board shows more or less than it should: %s", a.HTML)
	}
	back := w.Ask(w.At + "/hunian/kembali")
	w.Send(w.At+"/hunian/kembali", w.At+"/layanan", "_versi", back.Seen(), "day.d", "22", "day.m", "11", "day.y", "2026")
	move := w.Ask(w.At + "/hunian/pindah")
	a = w.Send(w.At+"/hunian/pindah", w.At+"/layanan", append(date, "_versi", move.Seen(), "bed", bed[1][1])...)
	if !a.Has("Manahan, Melati, B, 1") || !a.Has("Pindah kamar") {
		t.Errorf("after the move: %s", a.HTML)
	}
	stale := w.Post(w.At+"/hunian/pindah", append(date, "_versi", move.Seen(), "bed", bed[0][1])...)
	if stale.StatusCode != http.StatusConflict || !stale.Has("Manahan, Melati, B, 1") || !stale.Has("Manahan, Melati, A, 1") || stale.Seen() == move.Seen() {
		t.Errorf("a move by somebody who saw another bed: %d\n%s", stale.StatusCode, stale.HTML)
	}
	house := regexp.MustCompile(`href="(/hunian/asrama/[0-9a-f]{32})"`).FindStringSubmatch(w.Ask("/hunian").HTML)
	edit := w.Ask(house[1])
	if !edit.Has("A / 2 *") {
		t.Error("the form does not hold the beds")
	}
	if a := w.Post(house[1], "_versi", edit.Seen(), "name", "Melati", "beds", "A / 1"); a.StatusCode != http.StatusConflict || !a.Has("sudah terisi") {
		t.Errorf("a bed in use was taken away: %d", a.StatusCode)
	}
	leave := w.Ask(w.At + "/hunian/keluar")
	w.Send(w.At+"/hunian/keluar", w.At+"/layanan", "_versi", leave.Seen(), "left", "keluarga", "day.d", "22", "day.m", "11", "day.y", "2026")
	w.Send(house[1], "/hunian", "_versi", edit.Seen(), "name", "Melati", "beds", "A / 1")
}

func TestACaseEndsOnPages(t *testing.T) {
	w := webtest.NewCareWorld(t)
	form := w.Ask(w.At + "/terminasi")
	bad := w.Post(w.At+"/terminasi", "_versi", form.Seen(), "reason", "reunifikasi", "outcome", "sebagian", "functioning", "lima")
	if bad.StatusCode != http.StatusUnprocessableEntity || !bad.Has(`href="#f-functioning"`) {
		t.Fatalf("a bad record: %d", bad.StatusCode)
	}
	bad = w.Post(w.At+"/terminasi", "_versi", form.Seen(), "reason", "reunifikasi", "outcome", "sebagian", "functioning", "3")
	if bad.StatusCode != http.StatusUnprocessableEntity || !bad.Has(`href="#f-destination"`) || !bad.Has(`href="#f-after"`) {
		t.Fatalf("an incomplete record: %d\n%s", bad.StatusCode, bad.HTML)
	}
	a := w.Send(w.At+"/terminasi", w.At+"/rencana", "_versi", form.Seen(), "reason", "reunifikasi", "outcome", "sebagian", "functioning", "3",
		"destination", "rumah nenek", "papers", "akta\nKIA", "after", "kunjungan TKSK")
	if !a.Has("rumah nenek") || !a.Has("akta, KIA") || strings.Count(a.HTML, `action="/kasus`) != strings.Count(a.HTML, `action="`+w.At+"/tugas") { // only tasks go on
		t.Errorf("afterwards: %s", a.HTML)
	}
	if a := w.Ask(w.At + "/tugas"); !a.Has("kunjungan pascalayanan bulan ke-3") || !a.Has("22 Februari 2027") {
		t.Errorf("no visit is due: %s", a.HTML)
	}
	if a := w.Get(w.At + "/rencana/tujuan"); a.StatusCode != http.StatusConflict {
		t.Errorf("a closed case takes a goal: %d", a.StatusCode)
	}
}

func TestTheCalendarOnAPage(t *testing.T) {
	w := webtest.NewCareWorld(t)
	w.MayEver(domain.SetUp)
	w.Become(webtest.Supervisor)
	a := w.Ask("/kalender")
	if !a.Has("2026-08-17; libur nasional; Proklamasi Kemerdekaan") || !a.Has("Hari libur 2027 belum diisi") {
		t.Fatalf("the calendar: %s", a.HTML)
	}
	fields := func(holidays string) []string {
		return []string{
			"_versi", a.Seen(), "holidays", holidays, "deadlines.access", "2", "deadlines.agreement", "3", "deadlines.assessment", "14",
			"deadlines.planning", "7", "deadlines.review", "90", "deadlines.reviewIntensive", "30", "deadlines.consent", "3",
		}
	}
	bad := w.Post("/kalender", fields("2027-01-01; libur nasional; Tahun Baru\n2027-02-30; libur nasional; Bukan hari")...)
	if bad.StatusCode != http.StatusUnprocessableEntity || !bad.Has("baris 2") {
		t.Fatalf("a day that does not exist: %d\n%s", bad.StatusCode, bad.HTML)
	}
	w.Send("/kalender", "/kalender", fields("2027-01-01; libur nasional; Tahun Baru")...)
	if stale := w.Post("/kalender", fields("2027-01-01; libur nasional; Tahun Baru")...); stale.StatusCode != http.StatusConflict {
		t.Errorf("a stale calendar: %d", stale.StatusCode)
	}
	w.MayEver()
	if a := w.Ask("/kalender"); a.Has("<textarea") || !a.Has("Tahun Baru") {
		t.Error("who may not set up the balai is shown a form, or no calendar")
	}
}

// TestNothingOfAPersonInAddressesAndTitles looks at every page of a case.
func TestNothingOfAPersonInAddressesAndTitles(t *testing.T) {
	w := webtest.NewCareWorld(t)
	title := regexp.MustCompile(`<title>[^<]*</title>`)
	pages := []string{"rencana", "rencana/tujuan", "layanan", "layanan/baru", "konferensi/baru", "hunian/masuk", "berkas", "terminasi"}
	for _, path := range pages {
		a := w.Ask(w.At + "/" + path)
		if strings.Contains(title.FindString(a.HTML), "Siti") || !strings.Contains(title.FindString(a.HTML), w.C.Number) {
			t.Errorf("%s: the title has the name, or lacks the case number", path)
		}
		for _, href := range regexp.MustCompile(`(?:href|action)="([^"]*)"`).FindAllStringSubmatch(a.HTML, -1) {
			if u, err := url.QueryUnescape(href[1]); err != nil || strings.Contains(u, "Siti") {
				t.Errorf("%s: an address tells who it is about: %s", path, href[1])
			}
		}
		if strings.Contains(a.HTML, "care.") || strings.Contains(a.HTML, "&lt;no value&gt;") {
			t.Errorf("%s: a word is missing", path)
		}
	}
}

func TestNoVisitIsDueAfterADeath(t *testing.T) {
	w := webtest.NewCareWorld(t)
	w.See(w.Ask(w.At+"/rencana"), "bulan ke-3")
	_, err := w.Cases.Close(t.Context(), webtest.Ani, w.C.ID, w.C.Version, "meninggal dunia", "")
	w.OK(err)
	if w.Ask(w.At + "/rencana").Has("bulan ke-3") {
		t.Error("the page asks for visits")
	}
}
