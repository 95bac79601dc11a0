package forms

import (
	"slices"
	"strings"

	"serasi/node/domain"
)

// healthSentences say what whoever takes a person over must know of their health. The answer replaces "…".
var healthSentences = []struct{ form, section, field, sentence string }{
	{Rapid, "kesehatan", "sadar", "Saat asesmen cepat, kesadaran PM tercatat …."},
	{Rapid, "kesehatan", "gejala", "Gejala yang ditemukan adalah …."},
	{Rapid, "kesehatan", "hamil", "Saat asesmen, PM sedang hamil."},
	{Rapid, "kesehatan", "menular", "Ada dugaan penyakit menular."},
	{Assessment, "biologis", "riwayat", "Tentang riwayat penyakit, asesmen mencatat “…”."},
	{Assessment, "biologis", "gizi", "Status gizi PM …."},
	{Assessment, "biologis", "alat", "Alat bantu yang dipakai adalah …."},
	{Assessment, "biologis", "adl", "Dalam kegiatan sehari-hari, PM …."},
}

// Health is what the newest assessments say of the health of a person, in sentences for a letter. It
// leaves out medicines, confidential sections, and what was answered with "no" or is not known.
func (f FilledForms) Health() string {
	var sentences []string
	for _, q := range healthSentences {
		a := f.newest(q.form, q.section)
		field, _ := a.section.Field(q.field)
		text := strings.TrimSuffix(a.text(q.field, domain.Indonesian), ".")
		none := field.Kind == FieldMulti && slices.Equal(a.Values[q.field], []string{"tidak"})
		if text == "" || none || a.Values.One(q.field) == No {
			continue
		}
		if len(a.form.options(field)) > 0 {
			text = strings.ToLower(text)
		}
		sentences = append(sentences, strings.Replace(q.sentence, "…", text, 1))
	}
	return strings.Join(sentences, " ")
}
