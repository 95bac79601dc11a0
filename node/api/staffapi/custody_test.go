package staffapi_test

import (
	"context"
	"strings"

	"serasi/node/api/staffapi"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
)

var provenCase = strings.Repeat("c", 32)

// oneCustody knows one case, which never left.
type oneCustody struct{}

func (oneCustody) Sheet(_ context.Context, _ domain.Actor, id domain.CaseID) (membership.CustodySheet, error) {
	if string(id) != provenCase {
		return membership.CustodySheet{}, domain.NotFound.Because("there is no such case")
	}
	return membership.CustodySheet{Issuer: "SRK", Periods: []membership.CustodyPeriod{{Balai: "SRK", How: membership.Opened}}}, nil
}

func (c oneCustody) File(ctx context.Context, by domain.Actor, id domain.CaseID) (string, []byte, error) {
	_, err := c.Sheet(ctx, by, id)
	return "proof.serasi", []byte("SERASI custody 1\n"), err
}

var _ = addFeature("custody", func(w *world) staffapi.Calls { return staffapi.CustodyCalls(oneCustody{}) }, everyCustodyCall)

func everyCustodyCall(w *world, do doer) {
	for _, part := range []string{"/custody/sheet", "/custody/file"} {
		do(w, "budi", "GET", base+"/cases/"+provenCase+part, "", 200)
		do(w, "budi", "GET", base+"/cases/"+strings.Repeat("d", 32)+part, "", 404)
	}
}
