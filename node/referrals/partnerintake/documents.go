package partnerintake

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/input/photo"
	"serasi/node/platform/access"
	"serasi/node/referrals/partner"
)

// What the documents of one referral may be together.
const (
	MaxDocuments     = 10
	MaxDocumentBytes = 10 << 20
)

// A NewDocument comes with a referral. Its content says what medium it is.
type NewDocument struct {
	Kind    string // one of domain.DocumentKinds; empty: other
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
	Lost   bool      `json:"lost,omitempty" doc:"Its content is not on this node any more"`
}

func (n NewDocument) medium() (domain.Medium, bool) {
	return domain.Sniff(n.Content[:min(len(n.Content), 32<<10)])
}

func checkDocuments(list []NewDocument, earlier []ReferralDocument) (f domain.Checker) {
	if n := len(list) + len(earlier); n > MaxDocuments {
		f.Addf("documents", "has %d entries; at most %d are possible", n, MaxDocuments)
		return f
	}
	var size int64
	for _, d := range earlier {
		size += d.Size
	}
	for i, d := range list {
		at := domain.IndexedFieldName("documents", i)
		f.OneOfOrEmpty(at+".kind", d.Kind, domain.DocumentKinds...)
		f.Need(at+".title", d.Title, domain.MaxValue)
		if size += int64(len(d.Content)); len(d.Content) == 0 {
			f.Addf(at+".content", "is empty")
		} else if _, known := d.medium(); !known {
			f.Addf(at+".content", "is of a kind that cannot be kept; use PDF, DOCX, JPEG, PNG, WebP, GIF, BMP, HEIC, a recording or plain text")
		}
	}
	if size > MaxDocumentBytes {
		f.Addf("documents", "must be 0 to %d bytes", int64(MaxDocumentBytes))
	}
	return f
}

// storeDocuments keeps the contents. Housekeeping removes those that no referral comes to name.
func (c *core) storeDocuments(ctx context.Context, id ID, list []NewDocument) (stored []ReferralDocument, err error) {
	for _, n := range list {
		medium, _ := n.medium()
		d := ReferralDocument{Kind: cmp.Or(n.Kind, "other"), Title: n.Title, Media: medium.Type, At: c.now()}
		content := bytes.NewReader(photo.WithoutPosition(n.Content))
		if d.Blob, d.Size, d.Digest, err = c.cfg.Blobs.PutBlob(ctx, string(id), content); err != nil {
			return nil, err
		}
		stored = append(stored, d)
	}
	return stored, nil
}

func keepDocuments(tx domain.Tx, keep func(name string)) error {
	return partnerReferralsTable.All(tx, func(_, _ string, file ReferralFile) error {
		for _, d := range file.Documents {
			keep(d.Blob)
		}
		return nil
	})
}

// Document opens a document of a referral for whoever may read cases like it. The caller closes the content.
func (svc *StaffService) Document(ctx context.Context, by domain.Actor, id ID, blob string) (domain.Document, io.ReadCloser, error) {
	var d ReferralDocument
	err := svc.cfg.ForReading().Read(ctx, by, access.AnswerRequests, "document of a referral", func(tx *domain.GuardedTx) error {
		rec, err := svc.load(tx, id)
		if err != nil {
			return err
		}
		tx.Line.Case, tx.Line.Why = rec.Case, string(id)
		shown, err := svc.shownTo(tx, by, rec)
		if shown.Withheld {
			return errWithheld
		}
		if d, _ = domain.First(shown.Documents, func(d ReferralDocument) bool { return d.Blob == blob }); d.Blob == "" {
			return cmp.Or(err, errNoReferral)
		}
		return readsCases(tx, by)
	})
	if err != nil {
		return domain.Document{}, nil, err
	}
	content, err := partner.OpenFile(svc.cfg.Blobs, string(id), d.Blob)
	return d.inCase(""), content, err
}

func (d ReferralDocument) inCase(id domain.CaseID) domain.Document {
	return domain.Document{ID: domain.DocumentID(d.Blob), Case: id, Kind: d.Kind, Title: d.Title, Media: d.Media, Size: d.Size, Digest: d.Digest}
}

// hasUnfiled reports whether a referral has documents that its case lacks.
func (k Card) hasUnfiled() bool { return k.Case != "" && !k.Shredded && k.Filed < k.Documents }

// fileDocuments copies the documents of a referral into its case, so that they travel and end with it. Content
// is stored outside a transaction, so this follows the answer; what fails is left to fileLeftovers.
func (c *core) fileDocuments(ctx context.Context, id ID) {
	var rec *record
	err := c.cfg.Store.View(func(tx domain.Tx) (err error) {
		rec, err = c.load(tx, id)
		return err
	})
	for ; err == nil && rec.hasUnfiled(); rec.Filed++ {
		err = c.fileDocument(context.WithoutCancel(ctx), rec)
	}
	if kind, _ := domain.Explain(err); err != nil && (kind == domain.Internal || kind == domain.Unavailable) {
		c.cfg.Log.Warn("a document of a partner is not in its case yet", "referral", id, "err", err)
	}
}

// copyToCase copies the content of a document. One that a restore has lost is filed as lost, or else it
// would keep all later ones out of the case.
func (c *core) copyToCase(ctx context.Context, rec *record, from ReferralDocument) (domain.Document, error) {
	d := from.inCase(rec.Case)
	content, err := c.cfg.Blobs.OpenBlob(string(rec.ID), from.Blob)
	if errors.Is(err, domain.NotFound) {
		d.Lost = c.cfg.Now().UTC()
		return d, nil
	}
	if err != nil {
		return d, err
	}
	defer func() { _ = content.Close() }() // it was only read
	d.Blob, _, _, err = c.cfg.Blobs.PutBlob(ctx, string(rec.Case), content)
	return d, err
}

func (c *core) fileDocument(ctx context.Context, rec *record) error {
	d, err := c.copyToCase(ctx, rec, rec.file.Documents[rec.Filed])
	if err != nil {
		return err
	}
	err = c.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		cards, err := cardsByID(tx, []string{string(rec.ID)})
		if len(cards) == 0 || !cards[0].hasUnfiled() || cards[0].Filed != rec.Filed {
			return cmp.Or(err, errMoved)
		}
		cards[0].Filed++
		if err := c.cfg.Cases.AddSenderDocument(tx, d); err != nil {
			return err
		}
		return putCard(tx, cards[0])
	})
	if err != nil {
		_ = c.cfg.Blobs.DropBlob(d.Blob) // else housekeeping does
	}
	return err
}

// fileLeftovers files what a crash or a full disk has kept out of the cases.
func (c *core) fileLeftovers(ctx context.Context) error {
	var cards []Card
	err := c.cfg.ViewImpersonal(func(tx domain.Tx) (err error) {
		cards, err = allCards(tx)
		return err
	})
	for _, k := range cards {
		if k.hasUnfiled() {
			c.fileDocuments(ctx, k.ID)
		}
	}
	return err
}
