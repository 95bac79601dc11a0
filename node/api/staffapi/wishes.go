package staffapi

import (
	"serasi/node/cases/datarights"
	"serasi/node/domain"
)

// WishCalls returns the calls about the wishes and corrections that travel.
func WishCalls(room *datarights.Service) Calls {
	return func(a *API) { wishRoutes(a.chapter("privacy"), room) }
}

func wishRoutes(r chapter, room *datarights.Service) {
	holder := func(c call) domain.BalaiCode { return domain.BalaiCode(c.param("holder")) }
	r.get("/cases/{id}/holders", "listHolders", domain.KeepPrivacy).does("Which balai and partners hold something of a case, and what they were told",
		noInput(func(c call) (datarights.CaseHolders, error) { return room.Holders(c, c.by, c.caseID()) }))
	r.get("/wishes", "listWishes", domain.Oversee).does("Withdrawals, restrictions, corrections, deaths and erasures that travel, open ones first",
		withParams(func(c call, q wishesQuery) (datarights.WishList, error) {
			return room.List(c, c.by, into[datarights.Query](q))
		}))
	r.get("/wishes/{id}", "getWish", domain.Oversee).does("One data subject request, and what each holder has done", passID(room.Get))
	r.get("/wishes/{id}/sheet", "getWishSheet", domain.Oversee).does(
		"The sheet for the person: all their requests, and who has done what", passID(room.Sheet))
	r.post("/wishes/{id}/decision", "decideWish", domain.KeepPrivacy).does(
		"Carry out what another balai has told of, or refuse it; a second person confirms the erasure of a case", passIDBody(room.Decide))
	r.get("/wishes/{id}/letters/{holder}", "getWishLetter", domain.KeepPrivacy).does("The letter to a holder that no program can tell",
		noInput(func(c call) (datarights.WishLetter, error) { return room.Letter(c, c.by, c.id(), holder(c)) }))
	r.post("/wishes/{id}/letters/{holder}", "noteWishReply", domain.KeepPrivacy).does("Say that this letter has left, or what the holder has answered",
		withBody(func(c call, b datarights.WishReply) (datarights.WishView, error) {
			return room.NoteReply(c, c.by, c.id(), holder(c), b)
		}))
}

type wishesQuery struct {
	View string `query:"view" enum:"open,overdue,ended"`
	Paging
}
