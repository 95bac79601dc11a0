package staffapi

import (
	"serasi/node/domain"
	"serasi/node/office/circular"
)

// CircularCalls returns the calls about what the officers publish for all balai.
func CircularCalls(circulars *circular.Service) Calls {
	return func(a *API) {
		r := a.chapter("circulars")
		r.get("/circulars", "listCirculars", domain.ReadStatus).does(
			"Forms, laws, services and holidays that the officers have published or are signing", passActor(circulars.List))
		r.get("/circulars/{circular}", "getCircular", domain.ReadStatus).does("One circular, with its file and what that says", passID(circulars.Get))
		r.get("/circulars/{circular}/withdrawal", "proposeCircularWithdrawal", domain.ManageNode).does(
			"What officers sign to withdraw a published circular; hand each signature in with signCircular",
			passID(circulars.ProposeWithdrawal))
		r.post("/circulars/signatures", "signCircular", domain.ManageNode, forRoot).does(
			"Hand in an officer's signature on a circular; it goes to all members", passBody(circulars.Sign))
	}
}
