package staffapi

import (
	"serasi/node/cases/datarights"
	"serasi/node/domain"
)

// NoticeCalls returns the calls about the wishes and corrections that travel.
func NoticeCalls(service *datarights.Service) Calls {
	return func(a *API) { noticeRoutes(a.chapter("privacy"), service) }
}

func noticeRoutes(r chapter, service *datarights.Service) {
	holder := func(c call) domain.BalaiCode { return domain.BalaiCode(c.param("holder")) }
	r.get("/cases/{id}/holders", "listHolders", domain.KeepPrivacy).does("Which balai and partners hold something of a case, and what they were told",
		noInput(func(c call) (datarights.CaseHolders, error) { return service.Holders(c, c.by, c.caseID()) }))
	r.get("/wishes", "listWishes", domain.Oversee).does("Withdrawals, restrictions, corrections, deaths and erasures that travel, open ones first",
		withParams(func(c call, q wishesQuery) (datarights.NoticeList, error) {
			return service.List(c, c.by, into[datarights.Query](q))
		}))
	r.get("/wishes/{id}", "getWish", domain.Oversee).does("One data subject request, and what each holder has done", passID(service.Get))
	r.get("/wishes/{id}/sheet", "getWishSheet", domain.Oversee).does(
		"The sheet for the person: all their requests, and who has done what", passID(service.Sheet))
	r.post("/wishes/{id}/decision", "decideWish", domain.KeepPrivacy).does(
		"Carry out what another balai has told of, or refuse it; a second person confirms the erasure of a case", passIDBody(service.Decide))
	r.get("/wishes/{id}/letters/{holder}", "getWishLetter", domain.KeepPrivacy).does("The letter to a holder that no program can tell",
		noInput(func(c call) (datarights.NoticeLetter, error) { return service.Letter(c, c.by, c.id(), holder(c)) }))
	r.post("/wishes/{id}/letters/{holder}", "noteWishReply", domain.KeepPrivacy).does("Say that this letter has left, or what the holder has answered",
		withBody(func(c call, b datarights.NoticeReply) (datarights.NoticeView, error) {
			return service.NoteReply(c, c.by, c.id(), holder(c), b)
		}))
}

type wishesQuery struct {
	View string `query:"view" enum:"open,overdue,ended"`
	Paging
}
