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

// visit is a request, with the services that these pages use.
type visit struct {
	*web.Visit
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
	r := web.NewRouter(func(v *web.Visit) *visit {
		v.MenuPath = "/kasus"
		return &visit{Visit: v, Deps: d}
	})
	orOthers := []domain.Action{domain.Assign, domain.PrepareOffer, domain.WriteCase}
	r.Page("POST /kasus/bersama", (*visit).submitForm, "previewBatch", domain.AddToCase, orOthers...)
	r.Page("GET /kasus/bersama", func(v *visit) error { return v.Redirect(listPath) }, "listBatches", domain.Find)
	r.Page("GET /bersama", (*visit).listPage, "listBatches", domain.Find)
	r.Page("GET /bersama/{batch}", (*visit).batchPage, "getBatch", domain.Find)
	r.Page("POST /bersama/{batch}", (*visit).start, "startBatch", domain.AddToCase, orOthers...)
	r.Page("POST /bersama/{batch}/batal", (*visit).undo, "undoBatch", domain.AddToCase, orOthers...)
	r.Page("GET /bersama/{batch}/tanda-terima", (*visit).receiptPage, "getBatchReceipts", domain.ReadCase)
	return r.Section()
}

func batchPath(id string) string { return listPath + "/" + id }
