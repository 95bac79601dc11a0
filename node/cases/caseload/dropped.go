package caseload

import (
	"slices"
	"strings"
	"unicode"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

func isPrivate(r care.Record[care.Checked]) bool {
	data, may := r.Data.(care.Private)
	return may && data.Private()
}

// droppedLead begins a text that repeats records for a node that may not know them. Earlier releases discard such a
// text only if it equals the one that they would write, so the number in it stays.
const droppedLead = "[Rincian yang tidak punya kolom di SERASI 0.1.0]"

// droppedInWords returns the records of b's further tables, in texts that fit a step. Each table has texts of its
// own, so that a node which knows only some of them keeps the words of the rest.
func (b Bundle) droppedInWords() (texts []string) {
	for kind, list := range (care.Care{More: b.Care.More}).All() {
		var lines []string
		for _, r := range slices.DeleteFunc(list, isPrivate) {
			lines = append(lines, kind.Title+": "+oneLine(r.Data.(care.Worded).InWords()))
		}
		texts = append(texts, inTexts(lines)...)
	}
	return texts
}

func inTexts(lines []string) (texts []string) {
	for _, whole := range lines {
		for line := range slices.Chunk([]rune(whole), domain.MaxText/2) {
			if texts == nil || len(texts[len(texts)-1])+len(line) >= domain.MaxText {
				texts = append(texts, droppedLead)
			}
			texts[len(texts)-1] += "\n" + string(line)
		}
	}
	return texts
}

func oneLine(words string) string {
	return strings.Join(strings.FieldsFunc(words, func(r rune) bool { return r == ' ' || !unicode.IsPrint(r) }), " ")
}

// ownSteps are the steps of b without those that only repeat what came too.
func (b Bundle) ownSteps() []domain.HistoryEntry {
	texts := b.droppedInWords()
	return slices.DeleteFunc(slices.Clone(b.Steps), func(s domain.HistoryEntry) bool {
		return slices.Contains(texts, s.Words) || b.repeatsFields(s)
	})
}

// repeatsFields reports whether s is a text that release 1.0 or 1.1 added to this transfer for the fields that 0.1
// lacked. An older text of that kind stays, because it may be all that is left of those fields.
func (b Bundle) repeatsFields(s domain.HistoryEntry) bool {
	lines, isRepetition := strings.CutPrefix(s.Words, droppedLead+"\n")
	isOfThisTransfer := s.Balai == b.Balai && !s.At.Before(b.Case.Changed)
	if !isRepetition || !isOfThisTransfer {
		return false
	}
	knownTables := 0
	for kind := range (care.Care{More: b.Care.More}).All() {
		if strings.HasPrefix(lines, kind.Title+": ") {
			return false
		}
		knownTables++
	}
	return knownTables == len(b.Care.More) // else a later release wrote it for a table that this one drops
}
