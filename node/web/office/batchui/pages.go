// Package batchui serves the actions on a selection of cases: their forms, the preview, the result and the receipt list.
package batchui

import (
	"serasi/node/care/workshop"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/office/batch"
	"serasi/node/office/registers"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/programme"
	"serasi/node/web"
)

const (
	formPath = "/kasus/bersama"
	listPath = "/bersama" // not below /kasus, where a batch's id would clash with the pages of a case
)

// pageRequest is a request, with the services that these pages use.
type pageRequest struct {
	*web.PageRequest
	Deps
}

// Deps are what these pages need.
type Deps struct {
	Batches    *batch.Service
	Care       *caseload.Care
	Partners   *partner.Register
	Programmes *programme.Service
	Workshop   *workshop.Service
	Registers  *registers.Service
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest {
		v.MenuPath = "/kasus"
		return &pageRequest{PageRequest: v, Deps: d}
	})
	orOthers := []domain.Action{domain.Assign, domain.PrepareOffer, domain.WriteCase}
	r.Page("POST /kasus/bersama", (*pageRequest).submitForm, "previewBatch", domain.AddToCase, orOthers...)
	r.Page("GET /kasus/bersama", func(v *pageRequest) error { return v.Redirect(listPath) }, "listBatches", domain.Find)
	r.Page("GET /bersama", (*pageRequest).listPage, "listBatches", domain.Find)
	r.Page("GET /bersama/{batch}", (*pageRequest).batchPage, "getBatch", domain.Find)
	r.Page("POST /bersama/{batch}", (*pageRequest).start, "startBatch", domain.AddToCase, orOthers...)
	r.Page("POST /bersama/{batch}/batal", (*pageRequest).undo, "undoBatch", domain.AddToCase, orOthers...)
	r.Page("GET /bersama/{batch}/tanda-terima", (*pageRequest).receiptPage, "getBatchReceipts", domain.ReadCase)
	return r.Section()
}

func batchPath(id string) string { return listPath + "/" + id }
