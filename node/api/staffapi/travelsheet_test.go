package staffapi_test

import (
	"serasi/node/api/staffapi"
	"serasi/node/referrals/directory"
)

var _ = addFeature("travel sheet",
	func(w *world) staffapi.Calls { return staffapi.TravelSheetCalls(w.cases, new(directory.Names)) }, everySheetCall)

func everySheetCall(w *world, do doer) {
	at := w.open()
	do(w, "budi", "GET", at+"/travel-sheet", "", 409)
	w.do("head", "POST", at+"/transfers", offerBody).want(202)
	do(w, "budi", "GET", at+"/travel-sheet", "", 200)
	do(w, "desk", "GET", at+"/travel-sheet", "", 403)
}
