package web

import (
	"context"
	"errors"
	"io"
	"net/http/httptest"
	"testing"

	"serasi/node/domain"
)

// An auditDisk is a store and a trail that count.
type auditDisk struct {
	domain.Store
	domain.AuditTrail
	commits, lines int
	fault          error
}

func (d *auditDisk) Update(_ context.Context, f func(domain.Tx) error) error {
	d.commits++
	return errors.Join(f(nil), d.fault)
}

func (d *auditDisk) Record(domain.Tx, domain.AuditEntry) error {
	d.lines++
	return nil
}

func TestAPageLeavesOnlyAfterItsOneAuditCommit(t *testing.T) {
	for shown, fault := range map[string]error{"Paimin": nil, "": errors.New("the disk is full")} {
		disk, response := &auditDisk{fault: fault}, httptest.NewRecorder()
		guard := domain.Guard{Store: disk, Trail: disk}
		v := &PageRequest{Ctx: t.Context(), Response: response}
		err := withOneAuditCommit(func(v *PageRequest) error {
			v.Subject = "Paimin"
			v.Response.Header().Set("Location", v.Subject)
			_, err := io.WriteString(v.Response, v.Subject)
			return errors.Join(err, guard.RecordApart(v.Ctx, domain.AuditEntry{}), guard.RecordApart(v.Ctx, domain.AuditEntry{}))
		})(v)
		if !errors.Is(err, fault) || disk.commits != 1 || disk.lines != 2 {
			t.Errorf("%d lines in %d commits: %v", disk.lines, disk.commits, err)
		}
		if response.Body.String() != shown || response.Header().Get("Location") != shown || v.Subject != shown {
			t.Errorf("with the fault %v: body %q, header %v, subject %q", fault, response.Body, response.Header(), v.Subject)
		}
		if err := guard.RecordApart(v.Ctx, domain.AuditEntry{}); !errors.Is(err, fault) || disk.commits != 2 {
			t.Errorf("a read after the page was not recorded at once: %v", err)
		}
	}
}
