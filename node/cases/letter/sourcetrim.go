package letter

import (
	"slices"
	"strings"

	"serasi/node/domain/copyrules"
)

// A signed letter keeps its source for a later correction. That source no longer follows the case, so it
// must not hold what the letter itself does not say: no retraction would reach it.

// leftOut stands in a trimmed source for what the writer left out of the letter.
const leftOut = "\n…"

// trimSource returns the parts of a source without what the written parts do not use.
func trimSource(source, written []Part) []Part {
	source = slices.Clone(source)
	for i, part := range source {
		kept := partOf(written, part.Key)
		if used, unused := copyrules.Partition(part.Text, kept.Text); unused != "" {
			source[i].Text = used + leftOut
		}
		source[i].Rows = slices.Clone(part.Rows)
		for j, row := range part.Rows {
			if row.Value != "" && !slices.Contains(kept.Rows, row) {
				source[i].Rows[j].Value = leftOut
			}
		}
	}
	return source
}

// untrim fills the gaps of a trimmed source from the case as it is now, so that what was left out stays out.
func untrim(source, written, current Part) Part {
	if used, isTrimmed := strings.CutSuffix(source.Text, leftOut); isTrimmed {
		_, unused := copyrules.Partition(current.Text, written.Text)
		source.Text = strings.TrimSpace(used + "\n" + unused)
	}
	var rows []Row
	for _, row := range source.Rows {
		if row.Value != leftOut {
			rows = append(rows, row)
			continue
		}
		rows = append(rows, slices.DeleteFunc(slices.Clone(current.Rows), func(r Row) bool { return r.Name != row.Name })...)
	}
	source.Rows = rows
	return source
}
