package web

import (
	"bytes"
	"context"
	"maps"
	"net/http"

	"serasi/node/domain"
	"serasi/node/domain/data/auditbatch"
)

// oneCommitPages are the pages that staff open most, and that make several audited reads. A page belongs
// here only if what it reads goes nowhere but into its response.
var oneCommitPages = map[string]bool{"GET /{$}": true, "GET /kasus": true, "GET /kasus/{id}": true, "GET /kotak": true}

// withOneAuditCommit holds the response of a page back until the audit lines of all its reads are durable.
func withOneAuditCommit(page func(*PageRequest) error) func(*PageRequest) error {
	return func(v *PageRequest) error {
		before, recorded := *v, false
		defer func() {
			if !recorded { // also after a panic: the error page must show nothing that was read
				*v = before
			}
		}()
		ctx, lines := auditbatch.Begin[domain.Tx](v.Ctx)
		held := &heldResponse{header: v.Response.Header().Clone()}
		v.Ctx, v.Response = ctx, held
		pageErr := page(v)
		if err := lines.Commit(ctx); err != nil {
			return err
		}
		v.Response, recorded = before.Response, true
		held.sendTo(v.Response)
		return pageErr
	}
}

// ReadTogether lets the audited reads of read share one commit, for a page that reads something of each of many people.
// Nothing that was read may be shown unless it returns nil.
func (v *PageRequest) ReadTogether(read func() error) error {
	outer := v.Ctx
	defer func() { v.Ctx = outer }()
	return auditbatch.Run[domain.Tx](outer, func(ctx context.Context) error {
		v.Ctx = ctx
		return read()
	})
}

type heldResponse struct {
	header http.Header
	status int // 0: nothing was written
	body   bytes.Buffer
}

func (h *heldResponse) Header() http.Header { return h.header }

func (h *heldResponse) WriteHeader(status int) {
	if h.status == 0 {
		h.status = status
	}
}

func (h *heldResponse) Write(p []byte) (int, error) {
	h.WriteHeader(http.StatusOK)
	return h.body.Write(p)
}

func (h *heldResponse) sendTo(w http.ResponseWriter) {
	clear(w.Header())
	maps.Copy(w.Header(), h.header)
	if h.status != 0 {
		w.WriteHeader(h.status)
		_, _ = h.body.WriteTo(w) // the reader has left
	}
}
