package pages_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/referrals/partner"
	"serasi/node/tests/webtest"
)

func TestAFarDateOfAnEarlierReleaseBlocksNoEdit(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Head)
	agreement := partner.Memo{Number: "1", From: "2020-01-01", Until: "2999-12-31"}
	details := partner.Details{Name: "LKS Lama", Kind: "lks", Agreements: []partner.Memo{agreement}}
	w.Put(table.Partners, domain.NodeOwner, "M00001", partner.Partner{Code: "M00001", Details: details, Version: 1})
	w.SaveUnchanged("/mitra/M00001", "kind", "lks", "name", "LKS Baru")
	w.See(w.Get("/mitra/M00001"), "LKS Baru", `value="2999"`)
}
