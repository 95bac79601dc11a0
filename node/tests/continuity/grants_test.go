package continuity

import (
	"net/http"

	"serasi/node/domain"
)

const (
	group         = "HIV"
	hiddenByGrant = "is hidden from the nurse, whose grant has ended"
)

func (w *world) grant(b *balai, to domain.UserID, ends int) {
	midnight := domain.DayOf(morningOf(ends)).In(firstMorning.Location())
	b.Must(head, http.MethodPost, "/grants", object{"user": to, "group": group, "until": midnight, "why": "merawat penghuni wisma"}, nil)
}

func (b *balai) idOf(login string) domain.UserID {
	var me struct{ User domain.UserID }
	b.Must(login, http.MethodGet, "/me", nil, &me)
	return me.User
}

func (w *world) grantToHead(b *balai) { w.grant(b, b.idOf(head), w.day+120) }

func (w *world) grantToNurse(b *balai) {
	b.grantEnds = w.inDays(31, 45, 70, 120)
	w.grant(b, b.nurse, b.grantEnds)
}

// seeToGrants plays a head who sometimes renews a grant in time, and often days after its end.
func (w *world) seeToGrants(b *balai) {
	if !w.reaches(b) {
		return
	}
	isInTime := w.day == b.grantEnds-5 && w.chance(30)
	isLate := w.day > b.grantEnds && w.chance(25)
	if isInTime || isLate {
		w.grantToNurse(b)
	}
}

func (w *world) nurseMaySee(p *person, b *balai) bool { return !p.confidential || w.day < b.grantEnds }
