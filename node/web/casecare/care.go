package casecare

import (
	"errors"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/web/internal/careparts"
)

func careRoutes(r router) {
	for _, sheet := range careparts.Sheets {
		sheetRoutes(r, sheet)
	}
	conferenceRoutes(r)
	planRoutes(r)
	taskRoutes(r)
	stayRoutes(r)
	endRoutes(r)
	closureRoutes(r)
	r.Page("GET /kalender", (*visit).calendarPage, "getCalendar", casework.ReadStatus)
	r.Page("POST /kalender", (*visit).saveCalendar, "setCalendar listBooked", casework.SetUp)
	r.Setting("/kalender", (*visit).calendarState)
}

// readOnly says why a part cannot be changed now, or "".
func (v *visit) readOnly(f care.File) string {
	if f.Write == nil {
		return ""
	}
	if errors.Is(f.Write, casework.Forbidden) || errors.Is(f.Write, casework.Frozen) || errors.Is(f.Write, casework.Conflict) {
		return v.ErrorText(f.Write)
	}
	return v.T("care.readonly")
}
