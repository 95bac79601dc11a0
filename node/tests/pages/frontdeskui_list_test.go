package pages_test

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"html"
	"io/fs"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/office/caselist"
	"serasi/node/platform/access"
	"serasi/node/tests/webtest"
)

type villagers struct {
	*webtest.World
	cases []domain.Case
}

// newVillagers has three people from Karangmangu, however that was typed, and one from elsewhere. Today is 22 November 2026.
func newVillagers(t *testing.T) villagers {
	w := villagers{World: webtest.NewStrict(t, webtest.Ani)}
	for _, p := range [][4]string{
		{"Darmi", "P", "1958-03-01", "RT 2, Desa Karangmangu, Kec. Kroya"},
		{"Jumadi", "L", "1951-07-09", "ds. KARANGMANGU rt 01"},
		{"Asih", "P", "2012-01-30", "Kel.Karangmangu"},
		{"=Lasmi", "P", "1990-05-05", "Jl. Melati 4"},
	} {
		c := w.OpenCase(domain.NotUrgent, webtest.Named(p[0]),
			webtest.Stated(domain.DetailSex, p[1]), webtest.Stated(domain.DetailBorn, p[2]), webtest.Stated(domain.DetailAddress, p[3]))
		w.cases = append(w.cases, w.Advance(c, domain.Assessment))
	}
	w.give(0, "2026-11-22", "Kursi roda", 1_500_000)
	w.give(0, "2026-09-02", "Sembako", 200_000)
	w.give(1, "2026-09-02", "kursi  RODA", 1_700_000)
	w.give(1, "2026-11-22", "Sembako", 250_000)
	return w
}

func (w villagers) give(to int, day domain.Day, item string, rupiah int64) {
	id, c := w.NewID(), w.cases[to].ID
	service := care.Service{Day: day, Component: "K6", Activity: "bantuan barang", Base: "keluarga", Item: item, Amount: 1, Value: rupiah}
	w.Put(table.Services, string(c), id, care.Record[care.Service]{ID: care.ID(id), Case: c, Balai: "SRK", Data: service})
}

func (w villagers) query(filter string) caselist.Query {
	q, err := caselist.Parse(filter)
	w.OK(err)
	return q
}

var villagerName = regexp.MustCompile(`>=?(Darmi|Jumadi|Asih|Lasmi)<`)

func namesOn(a webtest.Answer) string {
	var names []string
	for _, found := range villagerName.FindAllStringSubmatch(a.HTML, -1) {
		names = append(names, found[1])
	}
	return strings.Join(names, " ")
}

func (w villagers) follow(a webtest.Answer, label string) webtest.Answer {
	w.T.Helper()
	link := regexp.MustCompile(`href="([^"]*)"[^>]*>\s*` + regexp.QuoteMeta(label) + `\s*<`).FindStringSubmatch(a.HTML)
	if link == nil {
		w.T.Fatalf("no link %q in %s", label, webtest.Between(a.HTML, "<main", "</main>"))
	}
	return w.Get(html.UnescapeString(link[1]))
}

func TestFiltersCombine(t *testing.T) {
	const dateBoxes = "dari.service-day.d=&dari.service-day.m=&dari.service-day.y=&" +
		"sampai.service-day.d=2&sampai.service-day.m=9&sampai.service-day.y=2026"
	w := newVillagers(t)
	for filter, want := range map[string]string{
		"village=Desa+Karangmangu":                 "Asih Darmi Jumadi",
		"village=-":                                "Lasmi",
		"village=karangmangu&sex=Perempuan":        "Asih Darmi",
		"dari.age=60&sampai.age=":                  "Darmi Jumadi",
		"age=..17&age=70..":                        "Asih Jumadi",
		"item=kursi+roda":                          "Darmi Jumadi",
		"item=kursi+roda&service-day=this-quarter": "Darmi",
		"item=kursi+roda&service-day=2/9/2026":     "Jumadi",
		"item=kursi+roda&" + dateBoxes:             "Jumadi",
		"item=kursi+roda&served=2026-q4":           "Darmi",
		"service=-&served=this-month":              "Lasmi Asih",
		"rupiah=1900000..":                         "Jumadi",
		"saring=elderly&sex=L&utm=x":               "Jumadi",
		"served=last-year":                         "",
	} {
		if got := namesOn(w.Get("/kasus?sort=name&" + filter)); got != want {
			t.Errorf("%s finds %q, want %q", filter, got, want)
		}
	}
	if got := namesOn(w.follow(w.Get("/kasus?sort=age&column=age"), "Umur")); got != "Jumadi Darmi Lasmi Asih" {
		t.Errorf("pressing the heading again gives %q", got)
	}
	for _, filter := range []string{"age=tua", "age=9..2", "sex=X", "served=2026-13", "sort=colour", "answer.F9.a.b=1"} {
		w.See(w.Get("/kasus?"+filter), "Ada yang perlu diperbaiki")
	}
}

func TestTheSearchFindsAVillage(t *testing.T) {
	w := newVillagers(t)
	list := w.follow(w.Post("/kasus", "text", "karang mangu"), "Desa Karangmangu")
	w.See(list, "Desa: Karangmangu", "Pilih semua 3 kasus")
	if address := list.Request.URL.String(); strings.Contains(strings.ToLower(address), "karang") {
		t.Errorf("the address %s has typed text", address)
	}
}

func TestEachNumberOpensItsPeople(t *testing.T) {
	w := newVillagers(t)
	count := w.Get("/kasus/rekap?baris=item&kolom=service-day&measure=rupiah&sort=name")
	for figure, want := range map[string]string{"3.200.000": "Darmi Jumadi", "1.700.000": "Jumadi", "200.000": "Darmi"} {
		if got := namesOn(w.follow(count, figure)); got != want {
			t.Errorf("%s opens %q, want %q", figure, got, want)
		}
	}
	w.See(count, "3.650.000")
}

func TestASavedListStaysRelativeAndShowsEachUserTheirOwn(t *testing.T) {
	w := newVillagers(t)
	const save = "/kasus/tersimpan?item=kursi+roda&service-day=last-quarter"
	w.See(w.Post(save, "name", " "), "Ada yang perlu diperbaiki")
	w.See(w.Post(save, "name", "Alat", "shared", "1"), "Tidak diizinkan")
	w.Post(save, "name", "Pribadi")
	w.Become(webtest.Supervisor)
	w.Post("/kasus/tersimpan?sex=L", "name", "alat", "shared", "1")
	w.Post(save, "name", "Alat", "shared", "1")
	saved, err := w.Lists.Saved(t.Context(), webtest.Supervisor)
	if err != nil || len(saved) != 1 || strings.Contains(saved[0].Filter, "kursi") {
		t.Fatalf("the supervisor has %v, %v", saved, err)
	}
	w.Become(webtest.CounterClerk)
	w.SeeNone(w.follow(w.Get("/kasus"), "Alat"), "SRK-2026", "Kursi")
	for _, want := range []string{"Jumadi", "Darmi"} {
		w.Become(webtest.Ani)
		if got := namesOn(w.follow(w.Get("/kasus"), "Alat")); got != want {
			t.Errorf("in %s the list has %q, want %q", w.Now.Month(), got, want)
		}
		w.Now = w.Now.AddDate(0, 3, 0)
	}
	w.See(w.Post("/kasus/tersimpan", "hapus", saved[0].ID), "Tidak diizinkan")
	w.Become(webtest.Supervisor)
	w.SeeNone(w.Post("/kasus/tersimpan", "hapus", saved[0].ID), ">Alat<")
}

// answerAll fills in the chosen sections of every built-in form for the first case.
func (w villagers) answerAll(chosen func(forms.Section) bool) {
	c := w.cases[0].ID
	for _, form := range forms.BuiltIn() {
		sheet := forms.FormInstance{ID: forms.InstanceID(w.NewID()), Case: c, Form: form.Ref(), At: w.Now, Balai: "SRK"}
		w.Put(table.FormSheets, string(c), string(sheet.ID), sheet)
		for _, section := range form.Sections {
			if chosen(section) {
				answer := forms.SavedSection{Sheet: sheet.ID, Case: c, Section: section.Key, Version: 1, Values: firstChoices(form, section)}
				w.Put(table.FormAnswers, string(c), w.NewID(), answer)
			}
		}
	}
}

func firstChoices(form forms.Form, section forms.Section) forms.Values {
	values := forms.Values{}
	for _, field := range section.Fields {
		values[field.Key] = []string{"1"}
		if options := slices.Concat(field.Options, form.Lists[field.List]); len(options) > 0 {
			values[field.Key] = []string{options[0].Code}
		} else if field.Kind == forms.FieldYesNo {
			values[field.Key] = []string{forms.Yes}
		}
	}
	return values
}

// everyAnswer counts, filters and sorts by each attribute. Of a form section, whose questions are closed together, it takes one.
func (w villagers) everyAnswer(by domain.Actor) (answers []string) {
	ctx := w.T.Context()
	all, err := w.Lists.Attributes(ctx, by, domain.English)
	w.OK(err)
	all = slices.CompactFunc(all, func(a, b caselist.CaseAttribute) bool { return a.Section != "" && a.Section == b.Section })
	for _, a := range all {
		count, err1 := w.Lists.Count(ctx, by, caselist.Query{By: []string{a.Name}}, domain.English)
		ids, err2 := w.Lists.Matches(ctx, by, url.Values{"sort": {a.Name}, a.Name: {caselist.Any, caselist.Hidden}}.Encode(), len(w.cases))
		w.OK(errors.Join(err1, err2))
		answers = append(answers, fmt.Sprint(count, ids))
	}
	return answers
}

func TestNoQuestionDependsOnWhatIsClosedToItsAsker(t *testing.T) {
	w := newVillagers(t)
	c, colleague := w.cases[0], webtest.Actor(0xa5, "Budi", domain.Worker)
	w.Put(table.Teams, string(c.ID), string(colleague.User), access.TeamMember{User: colleague.User, As: "pendamping"})
	w.Put(table.TeamsByUser, domain.NodeOwner, string(colleague.User)+" "+string(c.ID), c.ID)
	for _, step := range []struct {
		class            domain.Class
		closedTo, openTo domain.Actor
	}{
		{domain.Secret, webtest.Head, webtest.Ani},
		{domain.Specific, colleague, webtest.Head},
		{"", webtest.CounterClerk, colleague},
	} {
		closed, open := w.everyAnswer(step.closedTo), w.everyAnswer(step.openTo)
		w.answerAll(func(s forms.Section) bool {
			return s.Class == step.class && (s.Class != domain.Secret || s.Confidentiality != "")
		})
		if step.class == "" {
			w.give(2, "2026-11-22", "Tongkat", 90_000)
			w.Rewrite(c, func(c *domain.Case) { c.Ragam, c.PPKS, c.Cluster = []string{"mental"}, []string{"09"}, "disabilitas" })
		}
		if !slices.Equal(closed, w.everyAnswer(step.closedTo)) {
			t.Errorf("data of the class %q changes the answers of %s", step.class, step.closedTo.Name)
		}
		if slices.Equal(open, w.everyAnswer(step.openTo)) {
			t.Errorf("data of the class %q does not count for %s", step.class, step.openTo.Name)
		}
	}
}

func TestTheExportHasNumbersDatesAndText(t *testing.T) {
	w := newVillagers(t)
	w.answerAll(func(forms.Section) bool { return true })
	q, head := w.query("served=this-quarter"), webtest.Head
	head.StepUp = false
	for _, by := range []domain.Actor{webtest.Ani, webtest.Supervisor, head} {
		_, err := w.Lists.Export(t.Context(), by, q, nil, caselist.PeopleOnly, domain.Indonesian)
		if !errors.Is(err, domain.Forbidden) {
			t.Errorf("%s exports: %v", by.Name, err)
		}
	}
	head.StepUp = true
	chosen := []domain.CaseID{w.cases[0].ID, w.cases[3].ID}
	file, err := w.Lists.Export(t.Context(), head, q, chosen, caselist.WithServicesAndAnswers, domain.Indonesian)
	w.OK(err)
	book, err := zip.NewReader(bytes.NewReader(file.Content), int64(len(file.Content)))
	w.OK(err)
	var all []byte
	for _, part := range book.File {
		content, err := fs.ReadFile(book, part.Name)
		w.OK(err)
		all = append(all, content...)
	}
	const november22 = "<v>46348</v>"
	for text, want := range map[string]bool{
		"=Lasmi": true, "<v>1500000</v>": true, november22: true, "Karangmangu": true, "Keberfungsian": true,
		"<f>": false, "<v>200000</v>": false, "Jumadi": false, "ARV": false,
	} {
		if bytes.Contains(all, []byte(text)) != want {
			t.Errorf("%q in the workbook: want %v", text, want)
		}
	}
}
