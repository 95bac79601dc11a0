package caseload

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

const (
	askAboutDouble       = "Impor mungkin mendaftarkan orang ini dua kali. Bandingkan dengan kasus %s, lalu putuskan apakah orangnya sama."
	askAboutHiddenDouble = "Impor mungkin mendaftarkan orang ini dua kali. Minta pemegang semua izin rahasia memeriksa kemungkinan ganda."

	// askAboutOrdinaryDouble is followed by the other case's number. The task list reads these words, so they never change.
	askAboutOrdinaryDouble = "Impor mungkin mendaftarkan orang ini dua kali, dan kasus yang lain tidak dirahasiakan. " +
		"Bandingkan hari ini, dan gabungkan bila orangnya sama: "
)

// AsksAboutOrdinaryDouble reports whether the words of a task say that a confidential person may have an ordinary case
// too. That is urgent, because staff without the grant see the person's name until the two cases are joined.
func AsksAboutOrdinaryDouble(what string) bool {
	return strings.HasPrefix(what, askAboutOrdinaryDouble)
}

func importedTwice(other domain.Case) string { return "imported twice " + other.Handle }

// ReportDouble has somebody who may see both decide whether two cases are of one person. It asks once for each pair, and
// never in a case whose readers may not know of the other. It checks no permission.
func (cs *Cases) ReportDouble(tx domain.Tx, older, newer domain.CaseID) error {
	first, err := domain.CaseOf(tx, older)
	if err != nil {
		return err
	}
	second, err := domain.CaseOf(tx, newer)
	if err != nil {
		return err
	}
	if isKnown, err := isPairKnown(tx, first, second); err != nil || isKnown {
		return err
	}
	isBetterPlace := !first.Covers(second) || tasksOpen(first) != nil
	if isBetterPlace && second.Covers(first) {
		first, second = second, first
	}
	if err := tasksOpen(first); err != nil {
		return err
	}
	what := askAboutHiddenDouble
	switch {
	case first.NeedsGrant() && !second.NeedsGrant():
		what = askAboutOrdinaryDouble + second.Number
	case first.Covers(second):
		what = fmt.Sprintf(askAboutDouble, second.Number)
	}
	f := cs.caseIn(tx, first, "")
	// The page of possible duplicates lists a pair with a verdict, also if the search cannot compare its names.
	if _, err := f.judge(second, domain.Judgement{Verdict: domain.Undecided, At: f.now}); err != nil {
		return err
	}
	return casewrite.Of(f).Ask(importedTwice(second), what)
}

func isPairKnown(tx domain.Tx, a, b domain.Case) (bool, error) {
	all, err := domain.CasesIncludingConfidential(tx, a)
	if err != nil || b.Among(all) {
		return true, err
	}
	episodes, err := domain.EpisodesIncludingConfidential(tx, a)
	if err != nil {
		return false, err
	}
	decisions, err := episodes.Decisions(tx, nil)
	return slices.ContainsFunc(decisions, func(d domain.PairDecision) bool { return slices.Contains(d.Persons[:], b.Person) }), err
}

func (f *caseTx) dropAskAboutDouble(other domain.Case) error {
	if err := casewrite.Of(f).Drop(f.c, importedTwice(other)); err != nil {
		return err
	}
	return f.tx.Delete(table.Tasks, string(other.ID), casewrite.IDAbout(other, importedTwice(f.c))) // its tasks may be closed to the user
}

// withdrawDoubles is for a case whose import is undone.
func (f *caseTx) withdrawDoubles() error {
	decisions, err := domain.DecisionsTable.Rows(f.tx, f.c.ID)
	for _, d := range decisions {
		id, _ := d.Other(f.c.Person)
		other, err := domain.CaseOf(f.tx, id)
		if errors.Is(err, domain.NotFound) {
			continue
		}
		if err != nil {
			return err
		}
		if err := f.dropAskAboutDouble(other); err != nil {
			return err
		}
		if err := f.tx.Delete(table.Decisions, string(id), string(f.c.ID)); err != nil {
			return err
		}
	}
	return err
}
