package caseload_test

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
)

func TestAPhotoLosesItsPositionUnlessItsDigestIsOnRecord(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	digestOf := func(content []byte) string { return fmt.Sprintf("%x", sha256.Sum256(content)) }
	upload := func() (domain.Document, string) {
		doc := domain.Document{Kind: "photo", Title: "Rumah"}
		doc, err := d.AddDocument(ctx, worker, c.ID, doc, strings.NewReader(domaintest.PhotoHeader))
		ok(t, err)
		_, stored, err := d.OpenDocument(ctx, worker, c.ID, doc.ID)
		ok(t, err)
		content, err := io.ReadAll(stored)
		ok(t, errors.Join(err, stored.Close()))
		if doc.Digest != digestOf(content) {
			t.Error("the digest is not that of the stored content")
		}
		return doc, string(content)
	}
	first, content := upload()
	if strings.Contains(content, domaintest.Latitude) || !strings.Contains(content, domaintest.Orientation) {
		t.Errorf("stored %q", content)
	}
	for release, digest := range map[string]string{"this": first.Digest, "an earlier": digestOf([]byte(domaintest.PhotoHeader))} {
		lost := first
		lost.Digest, lost.Lost = digest, d.now()
		ok(t, d.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(table.Documents, string(c.ID), string(lost.ID), lost) }))
		if again, _ := upload(); again.ID != lost.ID || again.Digest != digest {
			t.Errorf("the original does not bring back a lost photo of %s release: %+v", release, again)
		}
	}
}
