package parts

import (
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/web"
	"serasi/node/web/i18n"
)

// EntryKind names a kind of entry of a case file, or a kind of identity detail.
func EntryKind(v *web.PageRequest, kind table.Name, claim domain.DetailKind) string {
	switch {
	case claim != "":
		return v.Code("claim", string(claim))
	case i18n.Has(v.Ctx, "retract.kind."+string(kind)):
		return v.Code("retract.kind", string(kind))
	}
	return caseload.EntryTitle(kind)
}
