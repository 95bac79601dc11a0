package forms_test

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/forms"
)

var formDay = time.Date(2026, 11, 22, 9, 0, 0, 0, time.UTC)

func form(t *testing.T, code string) forms.Form {
	t.Helper()
	f, ok := forms.Current(forms.BuiltIn(), code, formDay)
	if !ok {
		t.Fatalf("no form %s", code)
	}
	return f
}

// copied is a form that a test may change: it went through JSON.
func copied(t *testing.T, code string) forms.Form {
	t.Helper()
	raw, err := json.Marshal(form(t, code))
	if err != nil {
		t.Fatal(err)
	}
	f, err := forms.Read(raw)
	if err != nil {
		t.Fatalf("what is well formed does not read back: %v", err)
	}
	return f
}

func TestTheFormsOfTheProgram(t *testing.T) {
	var codes []string
	for _, f := range forms.BuiltIn() {
		codes = append(codes, f.Code)
		if faults := f.Check(); len(faults) > 0 {
			t.Errorf("%s: %v", f.Ref(), faults)
		}
		back, ok := forms.BuiltInByRef(f.Ref())
		code, version, balai, well := f.Ref().Split()
		if !ok || back.Code != f.Code || !well || code != f.Code || version != f.Version || balai != "" {
			t.Errorf("%s does not name its form", f.Ref())
		}
	}
	if want := []string{"F1", "F1", "F2", "F3", "F4", "F9", "RK"}; !slices.Equal(codes, want) {
		t.Errorf("forms %v, want %v", codes, want)
	}
}

func TestWhichSectionsAreAsked(t *testing.T) {
	f := form(t, forms.Assessment)
	keys := func(c domain.Case, claims ...domain.IdentityDetail) (out []string) {
		for _, s := range f.Asked(forms.TraitsOf(c, domain.Person{Claims: claims}, formDay)) {
			out = append(out, s.Key)
		}
		return out
	}
	born := func(v string) domain.IdentityDetail {
		return domain.IdentityDetail{Kind: domain.DetailBorn, Value: v, Standing: domain.Stated}
	}
	special := []string{"anak", "abh", "disabilitas", "wgss", "barthel", "jalanan", "tppo", "hiv", "napza", "lansia", "bencana"}
	tests := map[string]struct {
		c      domain.Case
		claims []domain.IdentityDetail
		want   []string
	}{
		"nothing known":  {domain.Case{}, nil, nil},
		"a child by age": {domain.Case{}, []domain.IdentityDetail{born("2015")}, []string{"anak"}},
		"a child with a disability": {
			domain.Case{PPKS: []string{"05"}, Ragam: []string{"fisik"}}, []domain.IdentityDetail{born("2015")},
			[]string{"anak", "disabilitas", "wgss", "barthel"},
		},
		"an older person":          {domain.Case{Cluster: "lansia"}, nil, []string{"barthel", "lansia"}},
		"perhaps sixty":            {domain.Case{}, []domain.IdentityDetail{born("1960..1970")}, []string{"barthel", "lansia"}},
		"a child before the court": {domain.Case{Confidentiality: []domain.ConfidentialityGroup{domain.SecretABH}}, []domain.IdentityDetail{born("2010")}, []string{"anak", "abh"}},
		"addiction":                {domain.Case{PPKS: []string{"17"}}, nil, []string{"napza"}},
		"HIV on the street":        {domain.Case{PPKS: []string{"11", "16"}}, nil, []string{"jalanan", "hiv"}},
		"trafficked":               {domain.Case{PPKS: []string{"18"}}, nil, []string{"jalanan", "tppo"}},
		"disaster":                 {domain.Case{Cluster: "kbk"}, nil, []string{"bencana"}},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			got := slices.DeleteFunc(keys(tt.c, tt.claims...), func(k string) bool { return !slices.Contains(special, k) })
			if !slices.Equal(got, tt.want) {
				t.Errorf("asked %v, want %v", got, tt.want)
			}
		})
	}
	for _, s := range f.Sections {
		if (s.Class == domain.Secret) != (s.Confidentiality != "") {
			t.Errorf("section %s: class %q and group %q", s.Key, s.Class, s.Confidentiality)
		}
	}
}

func TestAnswers(t *testing.T) {
	f := form(t, forms.Rapid)
	s, _ := f.Section("keselamatan")
	v := s.Clean(forms.Values{"ancaman": {" no "}, "ancaman_apa": {"tidak boleh tinggal"}, "bunuh_diri": {"tidak"}, "zat": {"", " "}})
	if v.One("ancaman") != forms.No || v["ancaman_apa"] != nil || v["zat"] != nil {
		t.Errorf("cleaned to %v", v)
	}
	if s.Completion(v) != forms.Partly || s.Completion(nil) != forms.Untouched {
		t.Error("a section with a missing answer is not partly filled in")
	}
	v["kekerasan"] = []string{domain.NotYet}
	if s.Completion(v) != forms.Filled {
		t.Errorf("not known yet is no answer: %v", s.Missing(v))
	}
	end, _ := f.Section("kesimpulan")
	if m := end.Missing(forms.Values{"simpulan": {"aman"}, "putusan": {"rujuk"}}); len(m) != 1 || m[0].Key != "alasan" {
		t.Errorf("a referral asks for %v", m)
	}
	bad := map[string]forms.Values{
		"ancaman": {"ancaman": {"maybe"}}, "bunuh_diri": {"bunuh_diri": {"hmm"}}, "nothere": {"nothere": {"1"}}, "zat": {"zat": {"yes", "no"}},
	}
	for field, v := range bad {
		if faults := f.CheckAnswer(s, v, nil, formDay); len(faults) != 1 || faults[0].Field != field {
			t.Errorf("%s: %v", field, faults)
		}
	}
	if faults := f.CheckAnswer(end, forms.Values{"batas": {"22-11-2026"}}, nil, formDay); len(faults) != 1 {
		t.Errorf("a date the wrong way round: %v", faults)
	}
}

func TestACodeThatIsNoLongerValid(t *testing.T) {
	f := copied(t, forms.Rapid)
	s := f.Sections[0]
	risk := slices.IndexFunc(s.Fields, func(f forms.Field) bool { return f.Key == "bunuh_diri" })
	s.Fields[risk].Options[0].Until = "2020-12-31"
	v := forms.Values{"bunuh_diri": {"tidak"}}
	if len(f.CheckAnswer(s, v, nil, formDay)) != 1 {
		t.Error("a code of last year is still taken")
	}
	if faults := f.CheckAnswer(s, v, v, formDay); len(faults) != 0 {
		t.Errorf("a code that was given while it was valid does not stay: %v", faults)
	}
}

func TestScores(t *testing.T) {
	f := form(t, forms.Assessment)
	barthel, _ := f.Section("barthel")
	fill := func(pick func([]forms.Option) forms.Option) forms.Values {
		v := forms.Values{}
		for _, field := range barthel.Fields {
			v[field.Key] = []string{pick(f.Choices(field, formDay)).Code}
		}
		return v
	}
	least := fill(func(o []forms.Option) forms.Option { return o[0] })
	most := fill(func(o []forms.Option) forms.Option { return o[len(o)-1] })
	some := fill(func(o []forms.Option) forms.Option { return o[len(o)-1] })
	for _, key := range []string{"makan", "mandi", "rias", "pakaian", "mobilitas", "tangga"} {
		some[key] = []string{"0"}
	}
	few := forms.Values{"makan": {"5"}}
	social := forms.Values{"peran": {"2"}, "kebutuhan": {"2"}, "masalah": {"2"}, "relasi": {"2"}, "kegiatan": {"2"}, "kembang": {"4"}}
	tests := map[string]struct {
		section string
		v       forms.Values
		known   bool
		value   float64
		meaning string
	}{
		"dependent in all":          {"barthel", least, true, 0, "Ketergantungan total"},
		"independent in all":        {"barthel", most, true, 100, "Mandiri"},
		"Dg. S. of the story":       {"barthel", some, true, 45, "Ketergantungan berat"},
		"one item only":             {"barthel", few, false, 0, ""},
		"a little difficulty":       {"wgss", forms.Values{"melihat": {"sedikit"}}, true, 2, "Bukan penyandang disabilitas menurut WG-SS"},
		"a lot in one domain":       {"wgss", forms.Values{"melihat": {"tidak"}, "berjalan": {"banyak"}}, true, 3, "Penyandang disabilitas menurut WG-SS"},
		"nothing known":             {"wgss", forms.Values{"melihat": {domain.NotYet}}, false, 0, ""},
		"social functioning, 14/24": {"keberfungsian", social, true, 58, "Sedang"},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			r := f.ScoresOf(tt.section, tt.v)
			if len(r) != 1 || r[0].Known != tt.known || r[0].Value != tt.value || r[0].Meaning.ID != tt.meaning {
				t.Errorf("scored %+v", r)
			}
		})
	}
}

func TestAFormOfABalai(t *testing.T) {
	all := forms.BuiltIn()
	own := form(t, forms.Rapid)
	own.Balai, own.Version, own.From = "MGL", 1, "2026-12-01"
	all = append(all, own)
	if f, _ := forms.Current(all, "F2", formDay); f.Balai != "" {
		t.Error("a form is used before its first day")
	}
	if f, _ := forms.Current(all, "F2", formDay.AddDate(0, 1, 0)); f.Ref() != "F2/1@MGL" {
		t.Errorf("the balai's own form does not replace the other: %s", f.Ref())
	}
	for _, ref := range []forms.Ref{"", "F2", "F2/0", "F2/x", "f2/1", "F2/1@", "F2/1@mgl", "/1"} {
		if _, _, _, ok := ref.Split(); ok {
			t.Errorf("%q names a form", ref)
		}
	}
}

func TestBrokenForms(t *testing.T) {
	tests := map[string]struct {
		field string
		spoil func(*forms.Form)
	}{
		"no title in English":      {"title.en", func(f *forms.Form) { f.Title.EN = "" }},
		"a key that is none":       {"sections.0.key", func(f *forms.Form) { f.Sections[0].Key = "A b" }},
		"a section twice":          {"sections.1.key", func(f *forms.Form) { f.Sections[1].Key = f.Sections[0].Key }},
		"secret without a group":   {"sections.0.secrecy", func(f *forms.Form) { f.Sections[0].Class = domain.Secret }},
		"a list that is not there": {"sections.2.fields.0.list", func(f *forms.Form) { f.Sections[2].Fields[0].List = "nope" }},
		"a condition that looks ahead": {"sections.0.fields.0.when.field", func(f *forms.Form) {
			f.Sections[0].Fields[0].When = &forms.When{Field: "zat", Is: []string{"yes"}}
		}},
		"a score of nothing":    {"scores.0.section", func(f *forms.Form) { f.Scores[0].Section = "nope" }},
		"ends before it begins": {"until", func(f *forms.Form) { f.Until = "2019-01-01" }},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			f := copied(t, forms.Rapid)
			tt.spoil(&f)
			if !slices.ContainsFunc(f.Check(), func(x domain.FieldError) bool { return x.Field == tt.field }) {
				t.Errorf("faults %v", f.Check())
			}
		})
	}
	for _, raw := range []string{"", "[]", `{"code":"F2","nonsense":1}`, `{}{}`} {
		if _, err := forms.Read([]byte(raw)); err == nil {
			t.Errorf("%q is a form", raw)
		}
	}
}

func TestWhatAStageNeeds(t *testing.T) {
	c := domain.Case{Stage: domain.Access, Number: "SRK-2026-00001"}
	none := func(domain.Milestone) bool { return false }
	all := func(domain.Milestone) bool { return true }
	tests := map[string]struct {
		from, to domain.Stage
		reached  func(domain.Milestone) bool
		want     int
	}{
		"from akses with nothing":       {domain.Access, domain.Agreement, none, 2},
		"from akses with all":           {domain.Access, domain.Agreement, all, 0},
		"without agreement":             {domain.Agreement, domain.Assessment, none, 1},
		"an assessment that is not one": {domain.Assessment, domain.Planning, none, 4},
		"back asks nothing":             {domain.Assessment, domain.Access, none, 0},
		"again after the end":           {domain.Termination, domain.Assessment, none, 1},
		"an unapproved plan":            {domain.Planning, domain.Implementation, none, 2},
		"to the end from everywhere":    {domain.Access, domain.Termination, none, 0},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			c.Stage = tt.from
			if got := domain.Missing(c, tt.to, tt.reached); len(got) != tt.want {
				t.Errorf("missing %v", got)
			}
		})
	}
	c.Stage = domain.Assessment
	err := forms.Unready(domain.Missing(c, domain.Planning, none), "tim belum ada")
	kind, _ := domain.Explain(err)
	if kind != domain.Conflict || len(domain.FieldErrors(err)) != 2 || len(forms.LacksOf(err)) != 4 {
		t.Errorf("a reason stands in for a signature: %v, %v", err, domain.FieldErrors(err))
	}
	if err := forms.Unready(nil, ""); err != nil {
		t.Error(err)
	}
}

func FuzzReadForm(f *testing.F) {
	for _, one := range forms.BuiltIn() {
		raw, err := json.Marshal(one)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(raw)
	}
	f.Add([]byte(`{"code":"F2","sections":[{"fields":[{}]}]}`))
	f.Fuzz(func(t *testing.T, raw []byte) {
		form, err := forms.Read(raw)
		if err != nil {
			return
		}
		for _, s := range form.Asked(forms.Traits{}) {
			v := forms.Values{}
			for _, field := range s.Fields {
				v[field.Key] = []string{"1"}
			}
			form.CheckAnswer(s, s.Clean(v), nil, formDay)
			form.ScoresOf(s.Key, v)
		}
	})
}
