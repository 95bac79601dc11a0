// Package namematch finds the social workers and the regions that a register names in its own spelling.
package namematch

import (
	"slices"
	"strings"
	"unicode"

	"serasi/node/domain"
)

var (
	titles  = strings.Fields("bu ibu pak bapak bpk mbak mas sdr sdri dr drs dra ir h hj")
	degrees = strings.Fields("ssos sst strsos spsi spd sag skep skesos aks msi mpssp mkesos spsa")

	workerHeadings = strings.Fields(`pekerjasosial peksos peksospendamping pekerjasosialpendamping peksospenanggungjawab
		pjkasus penanggungjawabkasus manajerkasus socialworker caseworker casemanager`)
	companionHeadings = strings.Fields("pendamping pendampingsosial pembimbing petugas pj penanggungjawab")
)

func wordsOf(s string) []string {
	return strings.FieldsFunc(strings.ToLower(s), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}

// WorkerHeading reports whether a column may name the person's social worker, and whether it can mean nobody else.
func WorkerHeading(heading string) (may, sure bool) {
	key := strings.TrimPrefix(strings.Join(wordsOf(heading), ""), "nama")
	sure = slices.Contains(workerHeadings, key)
	return sure || slices.Contains(companionHeadings, key), sure
}

// nameWords returns a name without titles and degrees. An unknown word after a comma stays: it may be a second person.
func nameWords(name string) []string {
	words := wordsOf(name)
	for len(words) > 1 && slices.Contains(titles, words[0]) {
		words = words[1:]
	}
	for from := len(words) - 1; from > 0 && len(words)-from <= 3; from-- {
		if slices.Contains(degrees, strings.Join(words[from:], "")) {
			words = words[:from]
		}
	}
	return words
}

// Worker returns the one colleague who has exactly this name. The lead reads the whole file, so a similar name is no match.
func Worker(staff []domain.Colleague, name string) (domain.Colleague, bool) {
	want := nameWords(name)
	var found []domain.Colleague
	for _, c := range staff {
		if len(want) > 0 && slices.Equal(nameWords(c.Name), want) {
			found = append(found, c)
		}
	}
	if len(found) != 1 {
		return domain.Colleague{}, false
	}
	return found[0], true
}

// ByLikeness returns all colleagues, first those who share most with a name.
func ByLikeness(staff []domain.Colleague, name string) []domain.Colleague {
	want, shared := nameWords(name), map[domain.UserID]int{}
	for _, c := range staff {
		for _, word := range want {
			if len(domain.Nearest(word, nameWords(c.Name))) > 0 {
				shared[c.ID]++
			}
		}
	}
	return slices.SortedStableFunc(slices.Values(staff), func(a, b domain.Colleague) int { return shared[b.ID] - shared[a.ID] })
}

// WorkerInNote finds the worker in a note with lines such as "Pekerja sosial: Sri Rahayu".
func WorkerInNote(staff []domain.Colleague, note string) (domain.Colleague, bool) {
	for line := range strings.Lines(note) {
		heading, name, _ := strings.Cut(line, ": ")
		if _, sure := WorkerHeading(heading); sure {
			return Worker(staff, name)
		}
	}
	return domain.Colleague{}, false
}
