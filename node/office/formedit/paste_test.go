package formedit_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/office/formedit"
)

func choicesText(list []formedit.Choice) string {
	var all []string
	for _, c := range list {
		if c.Points != nil {
			c.Text += fmt.Sprint(":", *c.Points)
		}
		all = append(all, c.Text)
	}
	return strings.Join(all, "|")
}

// decided reads "line3=skip points2=first".
func decided(text, readings string) formedit.PastedQuestions {
	in := formedit.PastedQuestions{Questions: text, Readings: map[string]string{}}
	for pair := range strings.FieldsSeq(readings) {
		id, reading, _ := strings.Cut(pair, "=")
		in.Readings[id] = reading
	}
	return in
}

func outline(read formedit.Questionnaire) string {
	var text strings.Builder
	for _, part := range read.Sections {
		if part.Title+part.Hint != "" {
			text.WriteString("<" + part.Title + "/" + part.Hint + ">")
		}
		for _, q := range part.Questions {
			text.WriteString(q.Text + "[" + choicesText(q.Choices) + "]")
		}
	}
	return text.String()
}

// A layout is a text, and the answers to exactly those doubts that it must raise.
type layout struct{ text, readings string }

func wantRead(t *testing.T, want string, layouts ...layout) {
	t.Helper()
	for _, l := range layouts {
		in := decided(l.text, l.readings)
		read := formedit.ReadQuestionnaire(in)
		if got := outline(read); got != want || read.OpenDoubts() != nil || len(read.Doubts) != len(in.Readings) {
			t.Errorf("%q\ngives %s\nwant  %s\ndoubts %+v", l.text, got, want, read.Doubts)
		}
		err := formedit.Read(formedit.PastedSection{Title: "Uji", PastedQuestions: decided(l.text, "")}).AddSection(&forms.Form{})
		if errors.Is(err, domain.Invalid) != (l.readings != "") {
			t.Errorf("%q without decisions: %v", l.text, err)
		}
	}
}

func TestQuestionsAsPeoplePasteThem(t *testing.T) {
	wantRead(t, "Sulit tidur?[]Nafsu makan[]",
		layout{text: "Sulit tidur?\nNafsu makan"},
		layout{text: "\ufeff1.\tSulit\u00a0tidur?\r\n\r\n2)  Nafsu  makan\r\n"},
		layout{text: "\uf0b7\tSulit tidur?\r•\tNafsu\vmakan"},
		layout{text: "a. Sulit tidur?\nb. Nafsu makan"},
		layout{text: "A. Sulit tidur?\nB. Nafsu makan"},
		layout{"SKRINING\t\n\t\nNO\tUraian\n1\t\"Sulit\ntidur?\"\t☐\n2\tNafsu makan\t", "line1=skip"})
	wantRead(t, "Sulit tidur?[Ya:1|Tidak:0]Nafsu makan[Baik]",
		layout{"1. Sulit tidur?\na. Ya (1)\nb.\tTidak = 0\n2. Nafsu makan\n- Baik", "single4=keep"},
		layout{"Pertanyaan\tPilihan\nSulit tidur?\tYa=1\t0 = Tidak\nNafsu makan\tBaik", "single3=keep"})
	wantRead(t, `No. HP[]3 hari terakhir[]"Sakit" apa?[]`, layout{text: "No. HP\n3 hari terakhir\n\"Sakit\" apa?"})
}

func TestSectionHeadings(t *testing.T) {
	wantRead(t, "<A. RUMAH/>Status rumah[Milik|Sewa]<B. EKONOMI/>Penghasilan[]",
		layout{text: "A. RUMAH\n1. Status rumah\na. Milik\nb. Sewa\nB. EKONOMI\n2. Penghasilan"},
		layout{text: "A.\tRUMAH\n1.\tStatus rumah\nA.\tMilik\nB.\tSewa\nB.\tEKONOMI\n1.\tPenghasilan"},
		layout{text: "A. RUMAH\nStatus rumah ☐ Milik ☐ Sewa\nB. EKONOMI\nPenghasilan"},
		layout{"A. RUMAH\n1. Status rumah\nMilik\nSewa\nB. EKONOMI\n2. Penghasilan", "line3=choice line4=choice"},
		layout{"A. RUMAH\n1. Status rumah\n1. Milik\n2. Sewa\nB. EKONOMI\n2. Penghasilan", "line3=choice line4=choice points2=none"})
	const twoScores = "Bagian 1\nTidur\tBaik = 0\tBuruk = 2\nBagian 2\nMakan\tBaik = 0\tBuruk = 1"
	wantRead(t, "<Bagian 1/>Tidur[Baik:0|Buruk:2]<Bagian 2/>Makan[Baik:0|Buruk:1]", layout{twoScores, "scores1=separate"})
	wantRead(t, "Tidur[Baik:0|Buruk:2]Makan[Baik:0|Buruk:1]", layout{twoScores, "scores1=together"})
}

// PHQ-9 has four choices in the headings, and their points in each row.
func TestTheLayoutOfPHQ9(t *testing.T) {
	const (
		columns = "Tidak pernah\tKadang\tSering\tSelalu"
		choices = "[Tidak pernah:0|Kadang:1|Sering:2|Selalu:3]"
		want    = "Malas berkebun" + choices + "Lupa makan" + choices
		points  = "1\tMalas berkebun\t0\t1\t2\t3\n2\tLupa makan\t0\t1\t2\t3\n"
		boxes   = "1.\tMalas berkebun\t☐\t☐\t☐\t☐\n2.\tLupa makan\t\t\t\t\n"
	)
	wantRead(t, want,
		layout{text: "No\tPertanyaan\t" + columns + "\n" + points},
		layout{text: "\t\t" + columns + "\n" + points},
		layout{text: "\t" + columns + "\nMalas berkebun\t0\t1\t2\t3\nLupa makan\t0\t1\t2\t3"},
		layout{text: "\t" + columns + "\na. Malas berkebun\t0\t1\t2\t3\nb. Lupa makan\t0\t1\t2\t3"},
		layout{text: "No\tPertanyaan\tJawaban\t\t\t\n\t\t" + columns + "\n" + points},
		layout{text: "No\tPertanyaan\t" + columns + "\n\t\t0\t1\t2\t3\n" + boxes},
		layout{text: "No\tPertanyaan\t\"Tidak pernah\n(0)\"\tKadang (1)\tSering (2)\tSelalu (3)\tSkor\n" + boxes},
		layout{"No\tPertanyaan\t" + columns + "\n" + boxes, "points2=from0"},
		layout{"No\tPertanyaan\t" + columns + "\n" + points + "\tTotal skor\t\t\t\t", "line4=skip"})
	wantRead(t, "</Seberapa sering pekan ini?>"+want,
		layout{text: "Seberapa sering pekan ini?\t" + columns + "\n" + points},
		layout{"Seberapa sering pekan ini?\nNo\tPertanyaan\t" + columns + "\n" + points, "line1=hint"})
	wantRead(t, "Malas berkebun[0:0|1:1|2:2|3:3]Lupa makan[0:0|1:1|2:2|3:3]", layout{points, "points1=numbers"})
	in := formedit.PastedQuestions{Questions: points, Choices: columns}
	if got := outline(formedit.ReadQuestionnaire(in)); got != want {
		t.Errorf("with the choices typed apart: %s", got)
	}
}

// SRQ-20 has the columns yes and no, and says only in its manual that yes counts.
func TestTheLayoutOfSRQ20(t *testing.T) {
	wantRead(t, "Sering pegal?[Ya:1|Tidak:0]Mudah kaget?[Ya:1|Tidak:0]",
		layout{"No\tPertanyaan\tYa\tTidak\n1\tSering pegal?\t\t\n2\tMudah kaget?\t\t", "points2=first"},
		layout{"No.\tPertanyaan\tYa\tTidak\n1.\tSering pegal?\tY\tT\n2.\tMudah kaget?\tY\tT", "points2=first"},
		layout{"1\tSering pegal?\tYa\tTidak\n2\tMudah kaget?\tYa\tTidak", "points1=first"},
		layout{"1. Sering pegal? Ya / Tidak\n2. Mudah kaget? (Ya/Tidak)", "points1=first"},
		layout{text: "No\tPertanyaan\tYa (1)\tTidak (0)\n1\tSering pegal?\t☐\t☐\n2\tMudah kaget?\t☐\t☐"})
	wantRead(t, "Sering pegal?[Ya:1|Tidak:0]Saran petugas[]",
		layout{"No\tPertanyaan\tYa\tTidak\n1\tSering pegal?\t\t\n2. Saran petugas", "cells1=cells points2=first"})
}

// In GDS-15 the answer that counts differs by question. Most copies print it in bold, which pasting loses.
func TestTheLayoutOfGDS15(t *testing.T) {
	const head = "No\tPertanyaan\tYa\tTidak\n"
	wantRead(t, "Senang di sini?[Ya:0|Tidak:1]Sering jemu?[Ya:1|Tidak:0]",
		layout{text: head + "1\tSenang di sini?\t0\t1\n2\tSering jemu?\t1\t0"},
		layout{text: "1\tSenang di sini?\tYa (0)\tTidak (1)\n2\tSering jemu?\tYa = 1, Tidak = 0"},
		layout{text: "1\tSenang di sini?\tYa\t0\tTidak\t1\n2\tSering jemu?\tYa\t1\tTidak\t0"},
		layout{head + "1\tSenang di sini?\tYa\tTidak\n2\tSering jemu?\tYa\tTidak", "points2=each scorer2=second scorer3=first"},
		layout{head + "1\tSenang di sini?\t\t1\n2\tSering jemu?\t1\t", "cells1=heading points2=each scorer2=second scorer3=first"},
		layout{"No\tPertanyaan\tYa\tTidak\tKunci\n1\tSenang di sini?\t\t\tTidak\n2\tSering jemu?\t\t\tYa", "points2=marked"})
	wantRead(t, "Senang di sini?[Ya:0|TIDAK:1]Sering jemu?[YA:1|Tidak:0]",
		layout{"1. Senang di sini? Ya / TIDAK\n2. Sering jemu? YA / Tidak", "points1=marked"},
		layout{head + "1\tSenang di sini?\tYa\tTIDAK\n2\tSering jemu?\tYA\tTidak", "points2=marked"})
}

// In the Barthel index each question has its own choices and points.
func TestTheLayoutOfTheBarthelIndex(t *testing.T) {
	const head = "No\tKegiatan\tSkor\tKeterangan\n"
	wantRead(t, "Menyapu[Tidak bisa:0|Dibantu:5|Sendiri:10]Menimba[Dibantu:0|Sendiri:5]",
		layout{text: head + "1\tMenyapu\t0\tTidak bisa\n\t\t5\tDibantu\n\t\t10\tSendiri\n2\tMenimba\t0\tDibantu\n\t\t5\tSendiri"},
		layout{text: head + "1\tMenyapu\tTidak bisa\t0\n\t\tDibantu\t5\n\t\tSendiri\t10\n2\tMenimba\tDibantu\t0\n\t\tSendiri\t5"},
		layout{text: head + "1\tMenyapu\t0 = Tidak bisa\n5 = Dibantu\n10 = Sendiri\t\n2\tMenimba\t0 = Dibantu\n5 = Sendiri\t"},
		layout{text: "Menyapu\t\"0 = Tidak bisa\n5 = Dibantu\n10 = Sendiri\"\nMenimba\t\"Dibantu (0)\nSendiri (5)\""},
		layout{text: "Menyapu\n0 = Tidak bisa\n5 = Dibantu\n10 = Sendiri\nMenimba\nDibantu\t0\nSendiri\t5"},
		layout{text: "1. Menyapu\n0\tTidak bisa\n5\tDibantu\n10\tSendiri\n2. Menimba\n0\tDibantu\n5\tSendiri"},
		layout{
			"Menyapu: 0 = Tidak bisa, 5 = Dibantu, 10 = Sendiri\nMenimba: 0 = Dibantu; 5 = Sendiri\nTotal\n15 = Mandiri",
			"line3=skip line4=skip",
		})
	wantRead(t, "Menyapu[Dibantu:5|Sendiri:10]Menimba[Dibantu:0|Sendiri:5]",
		layout{text: "No\tKegiatan\tDibantu\tSendiri\n1\tMenyapu\t5\t10\n2\tMenimba\t0\t5"})
}

func TestPastedSectionsAreScoredAsShownAndStayConfidential(t *testing.T) {
	f := forms.Form{Sections: []forms.Section{{Key: "hiv", Class: domain.Secret, Confidentiality: domain.SecretHIV}, {Key: "last"}}}
	in := decided("1. Nama klinik\nB. OBAT\n2. Lupa minum\tJarang = 1\tSering = 3\n3. Mual\tTidak = 0\tYa = 2", "")
	if err := formedit.Read(formedit.PastedSection{PastedQuestions: in}).AddQuestions(&f, "hiv"); err != nil {
		t.Fatal(err)
	}
	added := f.Sections[1]
	if added.Title.ID != "B. OBAT" || added.Confidentiality != domain.SecretHIV || len(f.Sections[0].Fields) != 1 {
		t.Fatalf("the sections are %+v", f.Sections)
	}
	least, most, _ := formedit.ReadQuestionnaire(in).Sections[1].Range()
	for choice, shown := range []float64{least, most} {
		values := forms.Values{}
		for _, q := range added.Fields {
			values[q.Key] = []string{q.Options[choice].Code}
		}
		if got := f.ScoresOf(added.Key, values)[0].Value; got != shown || least != 1 || most != 5 {
			t.Errorf("the score is %v, and was shown as %v", got, shown)
		}
	}
}

func TestChoicesAsPeoplePasteThem(t *testing.T) {
	for text, want := range map[string]string{
		"Jawaban\tNilai\nJarang\t0\nSering\t1,5": "Jarang:0|Sering:1.5",
		"0\tJarang\n1\tSering":                   "Jarang:0|Sering:1",
		"L\tP":                                   "L|P",
		"A\t15\nB\t0":                            "A:15|B:0",
		"1\t2\t3":                                "1|2|3",
		"Sumur\tPipa\tSungai":                    "Sumur|Pipa|Sungai",
		"1-2 kali\n1.5 kg\n>= 3\n4":              "1-2 kali|1.5 kg|>= 3|4",
	} {
		if got := choicesText(formedit.ParseChoices(text)); got != want {
			t.Errorf("%q gives %s, want %s", text, got, want)
		}
	}
}

// Whatever the text and the decisions, the doubts come to an end, and what is saved is what was shown.
func FuzzPaste(f *testing.F) {
	f.Add("No\tPertanyaan\n1\t\"a\nb\"\tYa = 1\na. Tidak (0)", uint8(0))
	f.Add("A. SATU\nApa?\tYa\tTidak\n\t\t0\t1\n1\tx\t\t1\n2\ty\tYA\tTidak\nTotal\nB. DUA\nz\n0\tp\n5 = q", uint8(1))
	f.Add("1. x Ya/Tidak\n2. y\n1. p\n2. q\n- r?\nBagian 2\nw ☐ a ☐ b\nv: 0 = a, 1 = b", uint8(4))
	f.Fuzz(wantSavedAsShown)
}

// Changing single bytes seldom makes a table, so this test joins the pieces of real layouts at random.
func TestRandomLayouts(t *testing.T) {
	pieces := strings.Split("\n|\n|\n|\n|\t|\t|\t| |1. |2\t|0|1|5|a. |b. |A. |B. |- |☐|\"|No|Pertanyaan|Ya|TIDAK|Ya/Tidak|"+
		"Makan|Apa?|EKONOMI|Total|Bagian 2| = |(1)|0 = ", "|")
	random := rand.New(rand.NewPCG(1, 2))
	for range 2000 {
		var text strings.Builder
		for range random.IntN(40) {
			text.WriteString(pieces[random.IntN(len(pieces))])
		}
		wantSavedAsShown(t, text.String(), uint8(random.IntN(5)))
	}
}

func wantSavedAsShown(t *testing.T, text string, pick uint8) {
	in := decided(text, "")
	read := formedit.ReadQuestionnaire(in)
	for round := 0; read.OpenDoubts() != nil; round++ {
		if round > 10*(len(text)+1) {
			t.Fatalf("%q: the doubts do not end: %+v", text, read.Doubts)
		}
		d := read.Doubts[slices.IndexFunc(read.Doubts, func(d formedit.Doubt) bool { return d.Open })]
		in.Readings[d.ID] = string(d.Readings[(int(pick)+round)%len(d.Readings)])
		read = formedit.ReadQuestionnaire(in)
	}
	var shown []string
	for _, part := range read.Sections {
		for _, q := range part.Questions {
			wantWords(t, append(slices.Clone(q.Choices), formedit.Choice{Text: q.Text}))
			shown = append(shown, q.Text+choicesText(q.Choices))
		}
	}
	wantWords(t, formedit.ParseChoices(text))
	var form forms.Form
	err := formedit.Read(formedit.PastedSection{Title: "Uji", PastedQuestions: in}).AddSection(&form)
	if saved := questionsOf(form); err == nil && !slices.Equal(saved, shown) {
		t.Errorf("%q shows %q and saves %q", text, shown, saved)
	}
}

func wantWords(t *testing.T, choices []formedit.Choice) {
	t.Helper()
	for _, c := range choices {
		if c.Text == "" || strings.ContainsAny(c.Text, "\t\n") {
			t.Errorf("a text is %q", c.Text)
		}
	}
}

func questionsOf(f forms.Form) (list []string) {
	eachQuestion(f, func(_ formedit.Place, q forms.Field) {
		var choices []formedit.Choice
		for _, o := range q.Options {
			choices = append(choices, formedit.Choice{Text: o.ID, Points: o.Points})
		}
		list = append(list, q.Label.ID+choicesText(choices))
	})
	return list
}
