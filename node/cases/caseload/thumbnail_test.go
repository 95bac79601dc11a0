package caseload_test

import (
	"bytes"
	"image"
	"image/jpeg"
	"image/png"
	"slices"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
)

func TestThumbnails(t *testing.T) {
	var photo, line, huge bytes.Buffer
	ok(t, jpeg.Encode(&photo, image.NewGray(image.Rect(0, 0, 480, 40)), nil))
	ok(t, png.Encode(&line, image.NewGray(image.Rect(0, 0, 1, 960))))
	quick := png.Encoder{CompressionLevel: png.NoCompression}
	ok(t, quick.Encode(&huge, image.NewGray(image.Rect(0, 0, 3001, 3000))))
	const onItsSide = "\xff\xe1\x00\x1eExif\x00\x00MM\x00*\x00\x00\x00\x08\x00\x01" +
		"\x01\x12\x00\x03\x00\x00\x00\x01\x00\x06\x00\x00"
	for name, row := range map[string]struct {
		content []byte
		want    image.Point
	}{
		"photo":           {photo.Bytes(), image.Pt(240, 20)},
		"upright photo":   {slices.Concat(photo.Bytes()[:2], []byte(onItsSide), photo.Bytes()[2:]), image.Pt(20, 240)},
		"one pixel wide":  {line.Bytes(), image.Pt(1, 240)},
		"too many pixels": {content: huge.Bytes()},
		"cut off":         {content: line.Bytes()[:45]},
		"text":            {content: []byte("surat")},
	} {
		d := newDesk(t, "SRK", wib)
		c := opened(t, d)
		doc := domain.Document{Kind: "photo", Title: name}
		doc, err := d.AddDocument(ctx, worker, c.ID, doc, bytes.NewReader(row.content))
		ok(t, err)
		small, err := d.Thumbnail(ctx, worker, c.ID, doc.ID)
		ok(t, err)
		if got, _ := jpeg.DecodeConfig(bytes.NewReader(small)); image.Pt(got.Width, got.Height) != row.want {
			t.Errorf("%s: %d by %d, want %v", name, got.Width, got.Height, row.want)
		}
		d.allow(func(_ domain.Actor, act domain.Action, _ *domain.Case) bool { return act != domain.ReadCase })
		_, err = d.Thumbnail(ctx, worker, c.ID, doc.ID)
		kind(t, err, domain.Forbidden)
	}
}

func TestADocumentIsSavedUnderItsTitle(t *testing.T) {
	for title, want := range map[string]string{
		"Surat 12/2026":  "Surat 12 2026.pdf",
		`..\..\akta.pdf`: "akta.pdf",
		"???":            "d1.pdf",
	} {
		if got := caseload.FileName(domain.Document{ID: "d1", Title: title, Media: "application/pdf"}); got != want {
			t.Errorf("%q is saved as %q, want %q", title, got, want)
		}
	}
}
