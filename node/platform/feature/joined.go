package feature

import (
	"slices"

	"serasi/node/domain"
)

// Doubles picks, among the things of one person, those that give way to another of the same kind. The
// list has the better claim first. A thing gives way only to one that its case may know of, so a secret
// case gives way to an ordinary one and never the reverse. f gets each double and what stays instead.
func Doubles[T any](tx domain.Tx, list []T, caseOf func(T) domain.Case, alike func(a, b T) bool, f func(double, kept T) error) error {
	list = slices.Clone(list)
	slices.SortStableFunc(list, func(a, b T) int { return len(caseOf(a).Groups()) - len(caseOf(b).Groups()) })
	var kept []T
	for _, thing := range list {
		known, err := caseOf(thing).OwnCases(tx)
		if err != nil {
			return err
		}
		first, double := domain.First(kept, func(k T) bool { return alike(k, thing) && caseOf(k).Among(known) })
		if !double {
			kept = append(kept, thing)
		} else if err := f(thing, first); err != nil {
			return err
		}
	}
	return nil
}
