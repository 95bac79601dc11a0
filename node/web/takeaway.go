package web

import (
	"github.com/a-h/templ"

	"serasi/node/casework/listing"
	"serasi/node/web/ui"
)

// takeAwayLink leads to the list of this page as a file, with the same filters.
func (v *visit) takeAwayLink() templ.Component {
	q := v.r.URL.Query()
	q.Del("dari")
	q.Set("bentuk", "csv")
	return ui.More(address(v.r.URL.Path, q), v.t("import.takeaway"))
}

// listEnd is the pager of a list, and takeAwayLink unless the list has no rows.
func (v *visit) listEnd(rows int, next string) templ.Component {
	if rows == 0 {
		return v.pager(next)
	}
	return templ.Join(v.pager(next), v.takeAwayLink())
}

// wantsTable reports whether the visitor followed takeAwayLink.
func (v *visit) wantsTable() bool { return v.query("bentuk") == "csv" }

// takeAway sends a whole list as CSV.
func (v *visit) takeAway(t listing.Table, err error) error {
	if err != nil {
		return err
	}
	return v.sendMade(v.cfg.Imports.TakeAway(v.ctx, v.by, t))
}
