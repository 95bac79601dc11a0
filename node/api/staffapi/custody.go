package staffapi

import (
	"io"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
)

// CustodyCalls returns the calls that prove who had a case.
func CustodyCalls(custodies membership.Custodies) Calls {
	return func(a *API) {
		r := a.chapter("handoffs")
		r.get("/cases/{id}/custody/sheet", "getCustodySheet", domain.ReadCase, or(domain.FollowUp)).does(
			"Which balai was responsible from when to when, with the signatures; it names nobody", passID(custodies.Sheet))
		r.get("/cases/{id}/custody/file", "getCustodyFile", domain.ReadCase, or(domain.FollowUp), streams).does(
			"The file that proves the sheet, which serasi custody verify checks without a node",
			noInput(func(c call) (download, error) {
				name, content, err := custodies.File(c, c.by, c.caseID())
				return attachment("application/octet-stream", name, func(w io.Writer) error {
					_, err := w.Write(content)
					return err
				}), err
			}))
	}
}
