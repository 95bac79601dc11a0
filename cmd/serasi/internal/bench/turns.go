package bench

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// takeTurns runs rounds with this program, and with another one unless that is "".
func (o *benchOffice) takeTurns(
	ctx context.Context, rounds int, other string, round func(*benchOffice) ([]finding, error),
) ([]finding, error) {
	// Every round begins after a crash of a node that has run before.
	if err := o.startUntilReady(ctx); err != nil {
		return nil, err
	}
	if err := o.crash(); err != nil {
		return nil, err
	}
	var ours, theirs []finding
	for range rounds {
		some, err := round(o)
		if err != nil {
			return nil, err
		}
		o.note(&ours, some...)
		if other == "" {
			continue
		}
		if some, err = o.roundWith(other, round); err != nil {
			return nil, fmt.Errorf("%s: %w", other, err)
		}
		o.note(&theirs, some...)
	}
	return medians(ours, theirs), nil
}

// roundWith runs another program on the same folder. Each program would discard the other's checkpoint, so
// the one that is not in use lies outside.
func (o *benchOffice) roundWith(program string, round func(*benchOffice) ([]finding, error)) ([]finding, error) {
	inUse := filepath.Join(o.Folder(o.only.Code), "aside")
	ours, theirs := filepath.Join(o.Dir, "our-checkpoint"), filepath.Join(o.Dir, "their-checkpoint")
	if err := moveIfThere(inUse, ours); err != nil {
		return nil, err
	}
	if err := moveIfThere(theirs, inUse); err != nil {
		return nil, err
	}
	o.UseProgram(func(string) string { return program })
	defer o.UseProgram(nil)
	some, err := round(o)
	// Both are moved back, also after a round that failed.
	theirsErr := moveIfThere(inUse, theirs)
	oursErr := moveIfThere(ours, inUse)
	return some, errors.Join(err, theirsErr, oursErr)
}

func moveIfThere(from, to string) error {
	if err := os.Rename(from, to); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// medians returns the median of each of our figures. Its note has the median of the rounds' ratios to theirs.
func medians(ours, theirs []finding) (all []finding) {
	for _, f := range ours {
		if len(valuesOf(all, f.Name)) > 0 {
			continue
		}
		own, other := valuesOf(ours, f.Name), valuesOf(theirs, f.Name)
		f = ours[slices.IndexFunc(ours, func(g finding) bool { return g.Name == f.Name && g.N == middle(own) })]
		if len(own) > 1 {
			f.Note += fmt.Sprintf("; %.2f to %.2f", slices.Min(own), slices.Max(own))
		}
		if len(other) == len(own) && slices.Min(other) > 0 {
			for i := range own {
				own[i] /= other[i]
			}
			f.Note += fmt.Sprintf("; the other program %.2f, ratio %.2f", middle(other), middle(own))
		}
		f.Note = strings.TrimPrefix(f.Note, "; ")
		all = append(all, f)
	}
	return all
}

func valuesOf(all []finding, name string) (values []float64) {
	for _, f := range all {
		if f.Name == name {
			values = append(values, f.N)
		}
	}
	return values
}

func middle(values []float64) float64 { return slices.Sorted(slices.Values(values))[len(values)/2] }
