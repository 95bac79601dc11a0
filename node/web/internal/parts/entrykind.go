package parts

import (
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/web"
	"serasi/node/web/words"
)

// EntryKind names a kind of entry of a case file, or a kind of identity detail.
func EntryKind(v *web.Visit, kind table.Name, claim casework.ClaimKind) string {
	switch {
	case claim != "":
		return v.Code("claim", string(claim))
	case words.Has(v.Ctx, "retract.kind."+string(kind)):
		return v.Code("retract.kind", string(kind))
	}
	return caseload.EntryTitle(kind)
}
