// Package batches serves the actions on a selection of cases: their forms, the preview, the result and the receipt list.
package batches

import (
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/internal/batch"
	"serasi/node/partner"
	"serasi/node/programme"
	"serasi/node/report"
	"serasi/node/web"
	"serasi/node/workshop"
)

const (
	formPath = "/kasus/bersama"
	listPath = "/bersama" // not below /kasus, where a batch's id would clash with the pages of a case
)

// visit is a request, with the services that these pages use.
type visit struct {
	*web.Visit
	batches   *batch.Service
	care      *caseload.Care
	partners  *partner.Register
	proposals *programme.Service
	workshop  *workshop.Service
	reports   *report.Service
}

// Pages returns the pages of this package.
func Pages(
	batches *batch.Service,
	care *caseload.Care,
	partners *partner.Register,
	proposals *programme.Service,
	workshop *workshop.Service,
	reports *report.Service,
) web.Section {
	r := web.NewRouter(func(v *web.Visit) *visit {
		v.MenuPath = "/kasus"
		return &visit{v, batches, care, partners, proposals, workshop, reports}
	})
	orOthers := []casework.Action{casework.Assign, casework.PrepareOffer, casework.WriteCase}
	r.Page("POST /kasus/bersama", (*visit).submitForm, "previewBatch", casework.AddToCase, orOthers...)
	r.Page("GET /kasus/bersama", func(v *visit) error { return v.Redirect(listPath) }, "listBatches", casework.Find)
	r.Page("GET /bersama", (*visit).listPage, "listBatches", casework.Find)
	r.Page("GET /bersama/{batch}", (*visit).batchPage, "getBatch", casework.Find)
	r.Page("POST /bersama/{batch}", (*visit).start, "startBatch", casework.AddToCase, orOthers...)
	r.Page("POST /bersama/{batch}/batal", (*visit).undo, "undoBatch", casework.AddToCase, orOthers...)
	r.Page("GET /bersama/{batch}/tanda-terima", (*visit).receiptPage, "getBatchReceipts", casework.ReadCase)
	return r.Section()
}

func batchPath(id string) string { return listPath + "/" + id }
