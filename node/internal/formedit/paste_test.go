package formedit_test

import (
	"fmt"
	"strings"
	"testing"

	"serasi/node/internal/formedit"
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

func TestQuestionsAsPeoplePasteThem(t *testing.T) {
	const plain, withChoices = "Sulit tidur?[]Nafsu makan[]", "Sulit tidur?[Ya:1|Tidak:0]Nafsu makan[Baik]"
	for text, want := range map[string]string{
		"Sulit tidur?\nNafsu makan":                                             plain,
		"\ufeff1.\tSulit\u00a0tidur?\r\n\r\n2)  Nafsu  makan\r\n":               plain,
		"\uf0b7\tSulit tidur?\r•\tNafsu\vmakan":                                 plain,
		"a. Sulit tidur?\nb. Nafsu makan":                                       plain,
		"SKRINING\t\n\t\nNO\tUraian\n1\t\"Sulit\ntidur?\"\t☐\n2\tNafsu makan\t": plain,
		"1. Sulit tidur?\na. Ya (1)\nb.\tTidak = 0\n2. Nafsu makan\n- Baik":     withChoices,
		"Pertanyaan\tPilihan\nSulit tidur?\tYa=1\t0 = Tidak\nNafsu makan\tBaik": withChoices,
		"No. HP\n3 hari terakhir\n\"Sakit\" apa?":                               `No. HP[]3 hari terakhir[]"Sakit" apa?[]`,
	} {
		var got strings.Builder
		for _, q := range formedit.ParseQuestions(text) {
			got.WriteString(q.Text + "[" + choicesText(q.Choices) + "]")
		}
		if got.String() != want {
			t.Errorf("%q gives %s, want %s", text, &got, want)
		}
	}
}

func TestChoicesAsPeoplePasteThem(t *testing.T) {
	for text, want := range map[string]string{
		"Jawaban\tNilai\nJarang\t0\nSering\t1,5": "Jarang:0|Sering:1.5",
		"Sumur\tPipa\tSungai":                    "Sumur|Pipa|Sungai",
		"1-2 kali\n1.5 kg\n>= 3\n4":              "1-2 kali|1.5 kg|>= 3|4",
	} {
		if got := choicesText(formedit.ParseChoices(text)); got != want {
			t.Errorf("%q gives %s, want %s", text, got, want)
		}
	}
}

func FuzzPaste(f *testing.F) {
	f.Add("No\tPertanyaan\n1\t\"a\nb\"\tYa = 1\na. Tidak (0)")
	f.Fuzz(func(t *testing.T, text string) {
		choices := formedit.ParseChoices(text)
		for _, q := range formedit.ParseQuestions(text) {
			choices = append(append(choices, q.Choices...), formedit.Choice{Text: q.Text})
		}
		for _, c := range choices {
			if c.Text == "" || strings.ContainsAny(c.Text, "\t\n") {
				t.Errorf("%q gives %q", text, c.Text)
			}
		}
	})
}
