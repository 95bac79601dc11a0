package staffapi

import (
	"serasi/node/cluster/upgrade"
	"serasi/node/domain"
)

// ReleaseCalls returns the calls about new versions of the program.
func ReleaseCalls(releases *upgrade.Service) Calls {
	return func(a *API) {
		r := a.chapter("releases")
		r.get("/releases", "listReleases", domain.ReadStatus, folderToken).does(
			"New versions of the program: who has signed each, who has fetched it and who runs it", passActor(releases.Releases))
		r.post("/releases/signatures", "signRelease", domain.ManageNode, forRoot).does(
			"Hand in an officer's signature on a release, or on its withdrawal; it goes to all members", passBody(releases.Sign))
		r.post("/releases/pieces", "handInPackage", domain.ManageNode, forRoot).does(
			"Hand in the next piece of a package that an officer has signed",
			withBody(func(c call, p upgrade.PackagePiece) (noContent, error) { return done(releases.HandIn(c, c.by, p)) }))
	}
}
