package staffapi

import (
	"serasi/node/domain"
	"serasi/node/office/batch"
)

// BatchCalls returns the calls that apply one action to many cases.
func BatchCalls(batches *batch.Service) Calls {
	return func(a *API) { batchRoutes(a.chapter("cases"), batches) }
}

func batchRoutes(r chapter, batches *batch.Service) {
	batchURL := location(func(b batch.Batch) string { return "/batches/" + b.ID })
	orOthers := or(domain.Assign, domain.PrepareOffer, domain.WriteCase)
	r.get("/batches", "listBatches", domain.Find).does("Your actions on many cases in the last 30 days",
		withParams(func(c call, q Paging) (domain.Page[batch.ListedBatch], error) {
			return batches.List(c, c.by, q.Cursor, q.Limit)
		}))
	r.post("/batches", "previewBatch", domain.AddToCase, orOthers, created, batchURL).does(
		"Freeze a selection of cases, and see who an action would leave out",
		withBody(func(c call, in batch.NewBatch) (batch.Batch, error) {
			return c.translateBatch(batches.Preview(c, c.by, in))
		}))
	r.get("/batches/{id}", "getBatch", domain.Find).does("The preview, progress or result of a batch",
		withParams(func(c call, q Paging) (batch.Batch, error) {
			return c.translateBatch(batches.Get(c, c.by, c.id(), q.Cursor, q.Limit))
		}))
	r.post("/batches/{id}/start", "startBatch", domain.AddToCase, orOthers).does("Carry out a preview once; poll getBatch while it runs",
		noInput(func(c call) (batch.Batch, error) { return c.translateBatch(batches.Start(c, c.by, c.id())) }))
	r.post("/batches/{id}/undo", "undoBatch", domain.AddToCase, orOthers).does("Stop a batch, and take back what it did",
		noInput(func(c call) (batch.Batch, error) { return c.translateBatch(batches.Undo(c, c.by, c.id())) }))
	r.get("/batches/{id}/receipts", "getBatchReceipts", domain.ReadCase).does("The receipt list of a batch of services",
		withParams(func(c call, q receiptsQuery) (batch.ReceiptList, error) {
			return batches.Receipts(c, c.by, c.id(), domain.CaseID(q.Case))
		}))
}

type receiptsQuery struct {
	Case string `query:"case" pattern:"^[0-9a-f]{32}$" doc:"Only this case, also if it is confidential"`
}

func (c call) translateBatch(b batch.Batch, err error) (batch.Batch, error) {
	for _, it := range b.Items {
		for i, reason := range it.Reasons {
			it.Reasons[i] = c.lang.Words(reason)
		}
	}
	return b, err
}
