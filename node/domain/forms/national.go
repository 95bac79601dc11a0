package forms

import (
	"errors"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// arrivalsRow is the row of table.Settings that says when each published form reached this balai. The name is stored.
var arrivalsRow = stored.Setting[map[Ref]time.Time]{ID: "published forms"}

// Publish keeps a form that the officers have published. A version that is here stays as it is, because
// answers are read with the questions that they were given to.
func Publish(tx domain.Tx, f Form, now time.Time) error {
	if there, err := FormsTable.Get(tx, domain.NodeOwner, f.Ref(), new(Form)); there || err != nil {
		return err
	}
	arrived := map[Ref]time.Time{}
	if _, err := arrivalsRow.Get(tx, &arrived); err != nil {
		return err
	}
	arrived[f.Ref()] = now
	if err := PutVersion(tx, f, false); err != nil {
		return err
	}
	return arrivalsRow.Put(tx, arrived)
}

// KeptBy returns those forms of all among which Current chooses for a case. Of what the officers published these
// are the versions that were in use when the case began, at whichever balai, and those of its sheets; they do not
// expire for it. A later version counts only for a form that the case would otherwise lack.
func KeptBy(tx domain.Tx, c domain.Case, all []Form, now time.Time) ([]Form, error) {
	if !slices.ContainsFunc(all, func(f Form) bool { return f.Balai == National }) {
		return all, nil
	}
	var arrived map[Ref]time.Time
	_, err1 := arrivalsRow.Get(tx, &arrived)
	sheets, err2 := FormSheetsTable.Rows(tx, c.ID)
	began, err3 := beginningOf(tx, c, sheets)
	var kept, later []Form
	for _, f := range all {
		used := slices.ContainsFunc(sheets, func(s FormInstance) bool { return s.Form == f.Ref() })
		switch {
		case f.Balai != National:
			kept = append(kept, f)
		case used || !began.Before(arrived[f.Ref()]) && f.InForce(began.In(now.Location())):
			f.Until = ""
			kept = append(kept, f)
		default:
			later = append(later, f)
		}
	}
	later = slices.DeleteFunc(later, func(f Form) bool {
		_, has := Current(kept, f.Code, now)
		return has
	})
	return append(kept, later...), errors.Join(err1, err2, err3)
}

// beginningOf returns when the work on a case began. One that was handed over is opened anew here, but its steps and sheets come with it.
func beginningOf(tx domain.Tx, c domain.Case, sheets []FormInstance) (time.Time, error) {
	steps, err := domain.StepsTable.Rows(tx, c.ID)
	moments := []time.Time{c.Opened}
	for _, s := range steps {
		moments = append(moments, s.At)
	}
	for _, s := range sheets {
		moments = append(moments, s.At)
	}
	return slices.MinFunc(moments, time.Time.Compare), err
}
