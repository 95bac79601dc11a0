package medicines

import (
	"context"
	"slices"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
)

// SetAllergies writes what the person does not bear; "" says that there is nothing. step is what the caller saw, 0 if
// nobody had asked. It replaces the list in all cases that the caller saw it from. What a warning or a form names still
// counts, unless its mention is struck out. The errors are those of Change.
func (s Service) SetAllergies(
	ctx context.Context, by domain.Actor, id domain.CaseID, step uint64, to string, struckOut ...care.ID,
) (r care.Record[care.Allergies], err error) {
	next := care.Allergies{To: strings.TrimSpace(to), Step: step + 1}
	err = s.write(ctx, by, id, scope{what: ofMedicines}, func(c *change) error {
		if err := domain.JoinFieldErrors(next.Check()...); err != nil {
			return err
		}
		r = c.Person.Allergies.List
		replaces := slices.Clone(c.Person.Allergies.Current)
		if r.ID != "" && !slices.Contains(replaces, r.ID) { // under this id a transfer has sent the merged list
			replaces = append(replaces, r.ID)
		}
		for _, m := range c.UnlistedAllergies(c.may) {
			if slices.Contains(struckOut, m.ID) {
				replaces = append(replaces, m.ID)
			}
		}
		if r.Data.To == next.To && slices.Equal(replaces, []care.ID{r.ID}) {
			return nil
		}
		if step != r.Data.Step {
			return domain.Stale(r.Data, next)
		}
		r = caseload.NewRecord(c.writer, next)
		row := r
		row.Data.Replaces = replaces
		return caseload.PutRecords(c.writer, care.AllergiesTable, row)
	})
	return stored.ZeroOnError(r, err)
}
