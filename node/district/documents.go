package district

import (
	"bytes"
	"cmp"
	"context"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

// What the documents of one referral may be together.
const (
	MaxDocuments     = 10
	MaxDocumentBytes = 10 << 20
)

// A NewDocument comes with a referral. Its content says what medium it is.
type NewDocument struct {
	Kind    string // one of casework.DocumentKinds; empty: other
	Title   string
	Content []byte
}

// A ReferralDocument is a document that the partner sent. It lies under the key of its referral.
type ReferralDocument struct {
	Kind   string    `json:"kind"`
	Title  string    `json:"title"`
	Media  string    `json:"media"`
	Size   int64     `json:"size" doc:"Bytes"`
	Digest string    `json:"digest" doc:"SHA-256 of the content, hex"`
	Blob   string    `json:"blob" doc:"Names it within its referral"`
	At     time.Time `json:"at"`
}

func (n NewDocument) medium() (casework.Medium, bool) {
	return casework.Sniff(n.Content[:min(len(n.Content), 32<<10)])
}

func checkDocuments(list []NewDocument, earlier []ReferralDocument) (f casework.Checker) {
	if n := len(list) + len(earlier); n > MaxDocuments {
		f.Addf("documents", "has %d entries; at most %d are possible", n, MaxDocuments)
		return f
	}
	var size int64
	for _, d := range earlier {
		size += d.Size
	}
	for i, d := range list {
		at := casework.Indexed("documents", i)
		f.OneOfOrEmpty(at+".kind", d.Kind, casework.DocumentKinds...)
		f.Need(at+".title", d.Title, casework.MaxValue)
		if size += int64(len(d.Content)); len(d.Content) == 0 {
			f.Addf(at+".content", "is empty")
		} else if _, known := d.medium(); !known {
			f.Addf(at+".content", "is of a kind that cannot be kept; use PDF, DOCX, a picture, a recording or plain text")
		}
	}
	if size > MaxDocumentBytes {
		f.Addf("documents", "must be 0 to %d bytes", int64(MaxDocumentBytes))
	}
	return f
}

// storeDocuments keeps the contents. Housekeeping removes those that no referral comes to name.
func (r *room) storeDocuments(ctx context.Context, id ID, list []NewDocument) (stored []ReferralDocument, err error) {
	for _, n := range list {
		medium, _ := n.medium()
		d := ReferralDocument{Kind: cmp.Or(n.Kind, "other"), Title: n.Title, Media: medium.Type, At: r.now()}
		if d.Blob, d.Size, d.Digest, err = r.cfg.Blobs.PutBlob(ctx, string(id), bytes.NewReader(n.Content)); err != nil {
			return nil, err
		}
		stored = append(stored, d)
	}
	return stored, nil
}

func keepDocuments(tx casework.Tx, keep func(name string)) error {
	return tx.All(table.PartnerReferrals, func(_, _ string, decode func(any) error) (bool, error) {
		var file ReferralFile
		err := decode(&file)
		for _, d := range file.Documents {
			keep(d.Blob)
		}
		return true, err
	})
}
