package careui

import "serasi/node/domain/care"

// lateStartWords is for a medicine that is taken when needed, and was put on the list after its first day. Its order
// begins when it is saved, so the chart flags an earlier dose. For any other order the words are "".
func (v *pageRequest) lateStartWords(m care.Medicine) string {
	isFirstAsNeeded := m.Step == 1 && len(m.Times) == 0
	if !isFirstAsNeeded || m.StartsAt.IsZero() || v.DayOf(m.StartsAt) <= m.From {
		return ""
	}
	return v.T("medicine.latestart", "when", v.DayAndTime(m.StartsAt))
}
