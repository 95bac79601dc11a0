package ui

import (
	"context"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"serasi/node/web/i18n"
)

// Most faults are a predicate whose subject is the field, such as "is missing". REST gives them so, and a page adds the subject.
var (
	englishPredicate = regexp.MustCompile(`^(is|was|has|must|may|can|cannot|does|would|and|or|answers|begins|contains|counts|differs|` +
		`ends|gets|gives|goes|holds|lacks|leaves|lies|names|needs|opens|points|refers|says|signs|stands|takes|tells) `)
	pluralPredicate     = regexp.MustCompile(`^(are|have|need) `)
	indonesianPredicate = regexp.MustCompile(`^(adalah|belum|berada|berisi|berjumlah|berupa|bukan|diperlukan|hanya (boleh|untuk|dapat)|` +
		`harus|jatuh|kurang|lebih|masih|melebihi|melewati|memuat|paling|perlu|sama|sudah|tercantum|terdiri|terlalu|tidak|wajib) `)
	// "Tidak ada kasus itu" is a sentence, and "tidak ada di daftar" a predicate. Both read well without a subject.
	indonesianExistential = regexp.MustCompile(`^(tidak|belum|sudah|masih) ada `)
)

func lacksSubject(fault string) bool {
	if indonesianExistential.MatchString(fault) {
		return false
	}
	return englishPredicate.MatchString(fault) || indonesianPredicate.MatchString(fault)
}

// labelledFault is a sentence that names the field, for the summary above a page.
func labelledFault(ctx context.Context, label, fault string) string {
	id := "ui.fault.check"
	switch {
	case pluralPredicate.MatchString(fault):
		id = "ui.fault.entries"
	case lacksSubject(fault) && strings.HasSuffix(label, "?"):
		id = "ui.fault.answer"
	case lacksSubject(fault):
		id = "ui.fault.field"
	}
	values := []any{"label", label, "fault", fault}
	return i18n.Sentences(i18n.T(ctx, id, values...))
}

// unlabelledFault may begin with a small letter.
func unlabelledFault(ctx context.Context, fault string) string {
	switch {
	case pluralPredicate.MatchString(fault):
		return i18n.Sentences(i18n.T(ctx, "ui.fault.these", "fault", fault))
	case lacksSubject(fault):
		return i18n.Sentences(i18n.T(ctx, "ui.fault.this", "fault", fault))
	}
	return i18n.Sentences(fault)
}

// FaultSentence is Fault as a whole sentence, to stand beside the field.
func (f *Form) FaultSentence(ctx context.Context, name string) string {
	sentence := unlabelledFault(ctx, f.Fault(name))
	if sentence == "" {
		return ""
	}
	first, size := utf8.DecodeRuneInString(sentence)
	return string(unicode.ToUpper(first)) + sentence[size:]
}
