// Package sliceutil has the generic functions on slices that the standard library lacks.
package sliceutil

import (
	"cmp"
	"slices"

	"serasi/node/domain"
)

// Reversed is a list the other way round.
func Reversed[T any](list []T) []T {
	out := slices.Clone(list)
	slices.Reverse(out)
	return out
}

// Filter returns the wanted items, and leaves the list as it is.
func Filter[T any](list []T, wanted func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(list), func(item T) bool { return !wanted(item) })
}

// Take returns the first n items, or all if there are fewer.
func Take[T any](list []T, n int) []T { return list[:min(n, len(list))] }

// Strings converts a list of codes.
func Strings[T ~string](list []T) []string {
	return Map(list, func(s T) string { return string(s) })
}

// Find picks from a list that a feature gave, with err, the one that an address names.
func Find[T any](all []T, err, missing error, named func(T) bool) (T, error) {
	one, found := domain.First(all, named)
	if !found {
		err = cmp.Or(err, missing)
	}
	return one, err
}

// Map is what one makes of each item of a list: its option, its fact, its name.
func Map[T, U any](list []T, one func(T) U) (all []U) {
	for _, item := range list {
		all = append(all, one(item))
	}
	return all
}

// Count returns how many items satisfy counts.
func Count[T any](list []T, counts func(T) bool) (n int) {
	for _, item := range list {
		if counts(item) {
			n++
		}
	}
	return n
}
