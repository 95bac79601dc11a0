package careui

import (
	"errors"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web/parts/careparts"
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
	r.Page("GET /kalender", (*pageRequest).calendarPage, "getCalendar", domain.ReadStatus)
	r.Page("POST /kalender", (*pageRequest).saveCalendar, "setCalendar listBooked", domain.SetUp)
	r.Setting("/kalender", (*pageRequest).calendarState)
}

// readOnly says why a part cannot be changed now, or "".
func (v *pageRequest) readOnly(f care.File) string {
	if f.Write == nil {
		return ""
	}
	if errors.Is(f.Write, domain.Forbidden) || errors.Is(f.Write, domain.Frozen) || errors.Is(f.Write, domain.Conflict) {
		return v.ErrorText(f.Write)
	}
	return v.T("care.readonly")
}
