package api_test

import (
	"context"
	"strings"

	"serasi/node/api"
	"serasi/node/casework"
	"serasi/node/membership"
)

var provenCase = strings.Repeat("c", 32)

// oneCustody knows one case, which never left.
type oneCustody struct{}

func (oneCustody) Sheet(_ context.Context, _ casework.Actor, id casework.CaseID) (membership.CustodySheet, error) {
	if string(id) != provenCase {
		return membership.CustodySheet{}, casework.NotFound.Because("there is no such case")
	}
	return membership.CustodySheet{Issuer: "SRK", Periods: []membership.CustodyPeriod{{Balai: "SRK", How: membership.Opened}}}, nil
}

func (c oneCustody) File(ctx context.Context, by casework.Actor, id casework.CaseID) (string, []byte, error) {
	_, err := c.Sheet(ctx, by, id)
	return "proof.serasi", []byte("SERASI custody 1\n"), err
}

var _ = addRoom("custody", func(w *world) api.Calls { return api.CustodyCalls(oneCustody{}) }, everyCustodyCall)

func everyCustodyCall(w *world, do doer) {
	for _, part := range []string{"/custody/sheet", "/custody/file"} {
		do(w, "budi", "GET", base+"/cases/"+provenCase+part, "", 200)
		do(w, "budi", "GET", base+"/cases/"+strings.Repeat("d", 32)+part, "", 404)
	}
}
